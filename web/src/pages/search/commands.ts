import {
  Building, Clock, EyeOff, House, Keyboard, ListTodo, LogOut, PanelLeft, Pin, ScrollText, Settings, SquarePen, SunMoon,
  Trash2, Users, UsersRound,
} from '@lucide/vue'
import { computed, type Component } from 'vue'
import { useRouter } from 'vue-router'
import { useNewNote } from '@/features/actions/newNote'
import { useSession } from '@/data/session/store'
import { useSettings } from '@/features/layout/settings'
import { useSignOut } from '@/features/actions/signOut'
import { useShell } from '@/features/layout/panels'
import { t } from '@/i18n'

export interface Command {
  id: string
  label: string
  icon: Component
  run(): unknown
}

type Page = 'home' | 'all' | 'pinned' | 'shared' | 'archived' | 'trash' | 'tasks'

/** The commands of the palette. */
export function useCommands() {
  const router = useRouter()
  const shell = useShell()
  const settings = useSettings()
  const session = useSession()
  const newNote = useNewNote()
  const signOut = useSignOut()

  const view = (name: Page, icon: Component): Command => ({
    id: name,
    label: t('commands.goTo', { view: t(`views.${name}`) }),
    icon,
    run: () => router.push({ name }),
  })
  const settingsOf = (area: 'account' | 'workspace', icon: Component): Command => ({
    id: area,
    label: t(`rail.settings.${area}`),
    icon,
    run: () => router.push(`/settings/${area}`),
  })

  return computed<Command[]>(() => [
    { id: 'new', label: t('commands.new'), icon: SquarePen, run: newNote },
    view('home', House),
    view('all', Clock),
    view('pinned', Pin),
    view('shared', Users),
    view('archived', EyeOff),
    view('trash', Trash2),
    view('tasks', ListTodo),
    { id: 'theme', label: t('commands.theme'), icon: SunMoon, run: settings.toggleTheme },
    { id: 'rail', label: t('commands.rail'), icon: PanelLeft, run: shell.toggleRail },
    { id: 'shortcuts', label: t('commands.shortcuts'), icon: Keyboard, run: () => (shell.shortcuts = true) },
    settingsOf('account', Settings),
    ...(session.can('manage-settings') ? [settingsOf('workspace', Building)] : []),
    ...(session.can('manage-people')
      ? [
          { id: 'members', label: t('commands.members'), icon: UsersRound, run: () => router.push({ name: 'members' }) },
          { id: 'audit', label: t('rail.audit'), icon: ScrollText, run: () => router.push({ name: 'audit' }) },
        ]
      : []),
    { id: 'sign-out', label: t('commands.signOut'), icon: LogOut, run: signOut },
  ])
}
