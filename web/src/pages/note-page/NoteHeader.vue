<script setup lang="ts">
import { ArrowLeft, BookOpen, PanelRight, Pencil, UserPlus } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import IconButton from '@/ui/IconButton.vue'
import { usePhone } from '@/ui/media'
import { useNotices } from '@/ui/notices'
import type { EditSession } from '@/data/saving/session'
import RequestCount from '@/features/sharing/RequestCount.vue'
import { useBack } from '@/features/layout/back'
import { useEditorFocus } from '@/features/layout/focus'
import { useModes } from '@/features/layout/modes'
import { useShell } from '@/features/layout/panels'
import NoteMenu from './NoteMenu.vue'
import SaveState from './SaveState.vue'
import { useSessionView } from './view'
import WhoIsHere from './WhoIsHere.vue'

const CommentsButton = defineAsyncComponent(() => import('@/features/comments/CommentsButton.vue'))
const PublicMark = defineAsyncComponent(() => import('@/features/sharing/PublicMark.vue'))
const ShareDialog = defineAsyncComponent(() => import('@/features/sharing/ShareDialog.vue'))

const props = defineProps<{ session: EditSession; note?: Note; canEdit: boolean; showsTitle?: boolean }>()
const goBack = useBack()
const modes = useModes()
const editorFocus = useEditorFocus()
const phone = usePhone()
const shell = useShell()
/** Nothing else leads to other notes. */
const isAlone = computed(() => phone.value || !(shell.railVisible || shell.listBeside))
const view = useSessionView(shallowRef(props.session))
const notices = useNotices()
const sharing = ref(false)
const sharingAsked = ref(false)

/**
 * Milliseconds to wait until a new note is saved before the share dialog opens. Later, the dialog
 * would be a surprise.
 */
const saveTimeout = 2_000

async function share() {
  const sent = props.session.flush()
  if (!props.session.id) await Promise.race([sent, new Promise((late) => setTimeout(late, saveTimeout))])
  if (props.session.id) sharing.value = sharingAsked.value = true
  else notices.show(t('share.notSent'))
}
/** The comments have their own button. */
const showsDetails = computed(() => modes.rightRail !== undefined && modes.rightRail !== 'comments')
function toggleRail() {
  modes.rightRail = showsDetails.value ? undefined : 'outline'
}

// Closing the panel returns the focus to the button that opened it; on a phone, to the menu.
const header = useTemplateRef('header')
watch(
  () => modes.rightRail,
  (open, closed) => {
    if (open || document.activeElement !== document.body) return
    const details = phone.value ? '[aria-haspopup=menu]' : '[data-details]'
    header.value?.querySelector<HTMLElement>(closed === 'comments' ? '[data-comments]' : details)?.focus()
  },
  { flush: 'post' },
)
</script>

<template>
  <header ref="header" class="flex h-14 shrink-0 items-center gap-1 border-b border-line ps-5 pe-3 max-md:ps-2 max-md:pe-1">
    <IconButton v-if="isAlone" :label="$t('common.back')" @click="goBack">
      <ArrowLeft class="size-5 rtl:-scale-x-100" aria-hidden="true" />
    </IconButton>
    <div class="flex min-w-0 flex-1 items-center gap-x-3 max-md:flex-col max-md:items-stretch">
      <bdi v-if="showsTitle" class="min-w-0 truncate font-medium max-md:text-s" data-test="header-title">
        {{ view?.mine.title || $t('common.untitled') }}
      </bdi>
      <div class="flex min-w-0 items-center gap-x-3" :class="showsTitle ? 'max-md:gap-x-1.5' : 'flex-wrap'">
        <PublicMark v-if="note && note.role !== 'viewer'" :note="note" :icon-only="phone && showsTitle" />
        <SaveState v-if="view && (canEdit || view.unsent) && (note || view.unsent)" :state="view.state" />
      </div>
    </div>
    <WhoIsHere v-if="note" :note-id="note.id" />
    <IconButton
      v-if="canEdit && phone"
      :label="$t(modes.mode === 'write' ? 'note.read' : 'note.write')"
      @click="modes.mode = modes.mode === 'write' ? 'read' : 'write'"
    >
      <component :is="modes.mode === 'write' ? BookOpen : Pencil" class="size-4.5" aria-hidden="true" />
    </IconButton>
    <div v-else-if="canEdit" role="group" :aria-label="$t('note.mode')" class="me-1 flex rounded-md bg-hover p-0.5">
      <button
        v-for="[mode, icon] in [['write', Pencil], ['read', BookOpen]] as const"
        :key="mode"
        type="button"
        class="inline-flex h-7 items-center gap-1.5 rounded-sm px-2.5 text-s text-muted aria-pressed:bg-surface aria-pressed:font-medium aria-pressed:text-text"
        :aria-pressed="modes.mode === mode"
        @click="mode === 'write' ? editorFocus.request() : (modes.mode = mode)"
      >
        <component :is="icon" class="size-4" aria-hidden="true" />
        <span class="max-lg:sr-only">{{ $t(`note.${mode}`) }}</span>
      </button>
    </div>
    <AppButton kind="quiet" :disabled="!note && !view?.unsent" class="max-md:min-w-11" @click="share">
      <UserPlus class="size-4.5" aria-hidden="true" />
      <span class="max-md:sr-only">{{ $t('note.share') }}</span>
      <RequestCount v-if="note && canEdit" :note="note" />
    </AppButton>
    <span v-if="note" class="touch-square size-8 shrink-0"><CommentsButton :note="note" data-comments /></span>
    <IconButton v-if="!phone" :label="$t('note.details')" :pressed="showsDetails" data-details @click="toggleRail">
      <PanelRight class="size-4.5 rtl:-scale-x-100" aria-hidden="true" />
    </IconButton>
    <NoteMenu v-if="note && view" :note="note" :content="view.mine" @tags="session.edit({ tags: $event })" />
    <ShareDialog v-if="sharingAsked && note" v-model:open="sharing" :note="note" />
  </header>
</template>
