<script setup lang="ts">
import { defineAsyncComponent, onScopeDispose, ref, watchEffect } from 'vue'
import { RouterView, useRouter } from 'vue-router'
import { base } from '@/api/base'
import { keepFocus } from '@/ui/focus'
import { useCommentOutbox } from '@/features/comments/outbox'
import { useOpenedNotification } from '@/features/inbox/push'
import { useUnfinishedBulk } from '@/features/actions/bulk'
import { useNewNote } from '@/features/actions/newNote'
import { useLive } from '@/data/live/store'
import { useSession } from '@/data/session/store'
import { isMissing, useWorkspace } from '@/data/session/workspace'
import { useSettings } from '@/features/layout/settings'
import { useFirstFrame } from '@/features/layout/firstFrame'
import { useEditorFocus } from '@/features/layout/focus'
import MoveDialogs from '@/features/tree/MoveDialogs.vue'
import { useShell } from '@/features/layout/panels'
import { loadPartsAhead } from '../note-page/latePart'
import { useDevice } from './device'
import { useTimeZone } from './timeZone'
import WorkspaceMissing from '../sign-in/WorkspaceMissing.vue'
import { useShortcuts } from './keyboard'
import LeftRail from './LeftRail.vue'
import NetworkBanner from './NetworkBanner.vue'
import RailDrawer from './RailDrawer.vue'
import RailResizer from './RailResizer.vue'
import SignOutDialog from './SignOutDialog.vue'

const WorkspaceNotices = defineAsyncComponent(() => import('../settings/WorkspaceNotices.vue'))
const OpenDoorBanner = defineAsyncComponent(() => import('../members/OpenDoorBanner.vue'))
const SearchPalette = defineAsyncComponent(() => import('../search/SearchPalette.vue'))
const SelfJoinBanner = defineAsyncComponent(() => import('../members/SelfJoinBanner.vue'))
const ShortcutList = defineAsyncComponent(() => import('./ShortcutList.vue'))

const shell = useShell()
const firstFrame = useFirstFrame()
const settings = useSettings()
const newNote = useNewNote()
const editorFocus = useEditorFocus()
const session = useSession()
const workspace = useWorkspace()
loadPartsAhead()
useLive()
useCommentOutbox()
useDevice()
useTimeZone()
useOpenedNotification()
useUnfinishedBulk()
onScopeDispose(keepFocus())
void import('./longPaste').then(({ reportLongPaste }) => document.addEventListener('paste', reportLongPaste))

useShortcuts(() => settings.saved.singleKeys && !shell.palette && !shell.shortcuts, {
  search: () => (shell.palette = !shell.palette),
  rail: shell.toggleRail,
  write: newNote,
  edit: () => editorFocus.request(),
  help: () => (shell.shortcuts = true),
})

// Loaded at the first use, then kept.
const shortcutsAsked = ref(false)
watchEffect(() => {
  if (shell.shortcuts) shortcutsAsked.value = true
})
// Closes the drawer after every navigation, also to the current page.
const router = useRouter()
onScopeDispose(router.afterEach(() => void (shell.drawer = false)))

/** A link in a text to another note opens it here, as links of the app do. */
function follow(event: MouseEvent) {
  const link = (event.target as Element).closest(`a[href^="${base}/n/"]`)
  if (!link || event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return
  event.preventDefault()
  void router.push(link.getAttribute('href')!.slice(base.length))
}
</script>

<template>
  <WorkspaceMissing v-if="isMissing(workspace.error.value)" />
  <div v-else class="flex h-full flex-col" @click="follow">
    <a href="#note" class="skip">{{ $t('app.skip') }}</a>
    <div class="flex min-h-0 flex-1">
      <div v-if="shell.railVisible" class="relative shrink-0 border-e border-line bg-sunken" :style="{ width: `${settings.saved.railWidth}px` }">
        <template v-if="firstFrame.isOver">
          <LeftRail />
          <RailResizer />
        </template>
      </div>
      <RailDrawer v-else-if="shell.narrow" />
      <RouterView />
    </div>
    <!-- At the bottom, so that the text above does not move. -->
    <template v-if="firstFrame.isOver">
      <OpenDoorBanner v-if="session.can('manage-settings')" />
      <WorkspaceNotices v-if="session.can('manage-settings')" />
      <SelfJoinBanner v-if="session.can('share')" />
      <NetworkBanner />
      <SearchPalette v-model:open="shell.palette" />
      <ShortcutList v-if="shortcutsAsked" v-model:open="shell.shortcuts" />
      <MoveDialogs />
      <SignOutDialog />
    </template>
  </div>
</template>

<style scoped>
.skip {
  position: fixed;
  z-index: 70;
  inset-block-start: 0.5rem;
  inset-inline-start: 0.5rem;
  padding: 0.5rem 1rem;
  border-radius: 6px;
  background: var(--accent);
  color: var(--accent-text);
}
.skip:not(:focus) {
  clip-path: inset(50%);
  pointer-events: none;
}
</style>
