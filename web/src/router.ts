import { watch, type App } from 'vue'
import { createRouter, createWebHistory, type Router, type RouteRecordRaw } from 'vue-router'
import { base } from './api/base'
import { useSession } from './data/session/store'

const notes = () => import('./pages/note-list/NotesPage.vue')

const inside: RouteRecordRaw[] = [
  { path: '', name: 'home', component: () => import('./pages/home/HomePage.vue') },
  { path: 'recent', name: 'all', component: notes, meta: { view: 'all' } },
  { path: 'mine', name: 'mine', component: notes, meta: { view: 'mine' } },
  { path: 'pinned', name: 'pinned', component: notes, meta: { view: 'pinned' } },
  { path: 'shared', name: 'shared', component: notes, meta: { view: 'shared' } },
  { path: 'archive', name: 'archived', component: notes, meta: { view: 'archived' } },
  { path: 'trash/:id?', name: 'trash', component: notes, meta: { view: 'trash' } },
  { path: 'tags/:tag+', name: 'tag', component: notes, meta: { view: 'all' } },
  { path: 'n/:id', name: 'note', component: notes },
  { path: 'search', name: 'search', component: () => import('./pages/search/SearchPage.vue') },
  { path: 'inbox', name: 'inbox', component: () => import('./pages/inbox/InboxPage.vue') },
  { path: 'inbox/:id', name: 'changes', component: () => import('./pages/inbox/ChangesPage.vue') },
  { path: 'tasks', name: 'tasks', component: () => import('./pages/tasks/TasksPage.vue') },
  { path: 'settings/:area(account|workspace)?/:section?', name: 'settings', component: () => import('./pages/settings/SettingsPage.vue') },
  { path: 'move', name: 'moving', component: () => import('./pages/import/ImportPage.vue') },
  { path: 'audit', name: 'audit', component: () => import('./pages/audit/AuditPage.vue') },
  { path: 'people/:tab(invitations|groups)?', name: 'members', component: () => import('./pages/members/MembersPage.vue') },
]

const routes: RouteRecordRaw[] = [
  { path: '/sign-in', name: 'sign-in', component: () => import('./pages/sign-in/SignInPage.vue'), meta: { anonymous: true } },
  { path: '/sign-up', name: 'sign-up', component: () => import('./pages/sign-in/SignInPage.vue'), meta: { anonymous: true } },
  { path: '/reset-password', name: 'reset-password', component: () => import('./pages/sign-in/ResetPage.vue'), meta: { open: true } },
  { path: '/connect', name: 'connect', component: () => import('./pages/settings/ConnectPage.vue') },
  { path: '/', component: () => import('./pages/shell/AppShell.vue'), children: inside },
  { path: '/:path(.*)*', name: 'missing', component: () => import('./pages/shell/MissingPage.vue'), meta: { open: true } },
]

/** All routes. Pages that need a session redirect to the sign-in page, which leads back. */
export function createAppRouter(app: App): Router {
  const router = createRouter({ history: createWebHistory(base), routes })
  app.runWithContext(() => {
    const session = useSession()
    const settled = () =>
      new Promise<void>((resolve) => {
        if (session.phase !== 'starting' && session.phase !== 'unreachable') return resolve()
        const stop = watch(
          () => session.phase,
          (phase) => {
            if (phase !== 'anonymous' && phase !== 'signed-in') return
            stop()
            resolve()
          },
        )
      })
    router.beforeEach(async (to) => {
      await settled()
      if (to.meta.open) return true
      if (session.user) return to.meta.anonymous ? destination(to.query.to) : true
      return to.meta.anonymous ? true : { name: 'sign-in', query: to.fullPath === '/' ? {} : { to: to.fullPath } }
    })
    watch(
      () => session.user?.id,
      (id) => {
        const here = router.currentRoute.value
        if (id && here.meta.anonymous) void router.replace(destination(here.query.to))
        else if (!id && here.matched.length && !here.meta.anonymous && !here.meta.open) {
          const back = session.reason === 'ended' && here.fullPath !== '/' ? { to: here.fullPath } : {}
          void router.replace({ name: 'sign-in', query: back })
        }
      },
    )
    void session.start()
  })
  return router
}

/** A path inside this app; protects against redirects to other sites. */
export function destination(to: unknown): string {
  return typeof to === 'string' && /^\/(?![/\\])/.test(to) ? to : '/'
}
