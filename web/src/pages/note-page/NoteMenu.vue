<script setup lang="ts">
import {
  ArchiveX,
  BadgeCheck,
  Check,
  Copy,
  Download,
  Ellipsis,
  Eye,
  EyeOff,
  FileText,
  FolderInput,
  Link,
  LockKeyhole,
  PanelBottom,
  Pin,
  PinOff,
  Trash2,
} from '@lucide/vue'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuSeparator, DropdownMenuTrigger } from 'reka-ui'
import { defineAsyncComponent, ref } from 'vue'
import type { Note } from '@/api/gen/note'
import type { Content } from '@/lib/merging/merge'
import { usePhone } from '@/ui/media'
import LevelMenu from '@/features/inbox/LevelMenu.vue'
import { useSettings } from '@/features/layout/settings'
import { useNoteActions } from '@/features/actions/note'
import { useModes } from '@/features/layout/modes'
import { useCreating } from '@/features/tree/creating'
import { useMoving } from '@/features/tree/moving'
import { useSession } from '@/data/session/store'
import { canEdit, canPlace } from '@/features/tree/queries'
import { isTemplate, marked } from '@/features/tree/template'
import { useTrustActions } from '@/features/trust/actions'

const ExportDialog = defineAsyncComponent(() => import('@/features/export/ExportDialog.vue'))
const RetireDialog = defineAsyncComponent(() => import('@/features/trust/RetireDialog.vue'))
const VerifyDialog = defineAsyncComponent(() => import('@/features/trust/VerifyDialog.vue'))

defineProps<{ note: Note; content: Content }>()
const emit = defineEmits<{ tags: [tags: string[]] }>()
const creating = useCreating()
const session = useSession()
const moving = useMoving()
const actions = useNoteActions()
const modes = useModes()
const phone = usePhone()
const { saved } = useSettings()
/** Counts the openings, so that a dialog that failed to load is tried again; 0 while it is closed. */
const exporting = ref(0)
const trust = useTrustActions()
const asking = ref<'verify' | 'retire'>()
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger
      class="touch-square inline-flex size-8 items-center justify-center rounded-md text-muted hover:bg-hover hover:text-text"
      :aria-label="$t('note.menu')"
      :title="$t('note.menu')"
    >
      <Ellipsis class="size-5" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent align="end" :side-offset="4" class="float scroll z-60 max-h-(--reka-dropdown-menu-content-available-height) w-72 rounded-lg bg-raised p-1 shadow-float outline-none">
        <DropdownMenuItem v-if="phone" class="row menu-item" @select="modes.rightRail = 'outline'">
          <PanelBottom class="size-4.5 text-muted" aria-hidden="true" />{{ $t('note.details') }}
        </DropdownMenuItem>
        <DropdownMenuItem class="row menu-item" @select="actions.pin(note, !note.pinned)">
          <component :is="note.pinned ? PinOff : Pin" class="size-4.5 text-muted" aria-hidden="true" />
          {{ $t(note.pinned ? 'note.unpin' : 'note.pin') }}
        </DropdownMenuItem>
        <DropdownMenuItem class="row menu-item" @select="actions.archive(note, !note.archived)">
          <component :is="note.archived ? Eye : EyeOff" class="size-4.5 text-muted" aria-hidden="true" />
          {{ $t(note.archived ? 'note.unarchive' : 'note.archive') }}
        </DropdownMenuItem>
        <LevelMenu :note-id="note.id" />
        <DropdownMenuItem class="row menu-item" role="menuitemcheckbox" :aria-checked="saved.markdown" @select="saved.markdown = !saved.markdown">
          <span class="size-4.5"><Check v-if="saved.markdown" class="size-4.5" aria-hidden="true" /></span>{{ $t('note.markdown') }}
        </DropdownMenuItem>
        <DropdownMenuSeparator class="my-1 h-px bg-line" />
        <template v-if="canEdit(note)">
          <DropdownMenuItem v-if="!note.retirement" class="row menu-item" @select="asking = 'verify'">
            <BadgeCheck class="size-4.5 text-muted" aria-hidden="true" />{{ $t('trust.verify') }}…
          </DropdownMenuItem>
          <DropdownMenuItem class="row menu-item" @select="trust.lock(note.id, !note.locked)">
            <LockKeyhole class="size-4.5 text-muted" aria-hidden="true" />
            {{ $t(note.locked ? 'trust.unlock' : 'trust.lock') }}
          </DropdownMenuItem>
          <DropdownMenuItem class="row menu-item" @select="asking = 'retire'">
            <ArchiveX class="size-4.5 text-muted" aria-hidden="true" />
            {{ $t(note.retirement?.inherited === false ? 'trust.changeReplacement' : 'trust.retire') }}…
          </DropdownMenuItem>
          <DropdownMenuSeparator class="my-1 h-px bg-line" />
        </template>
        <DropdownMenuItem v-if="canPlace(note) && session.can('share')" class="row menu-item" @select="moving.choosing = [note]">
          <FolderInput class="size-4.5 text-muted" aria-hidden="true" />{{ $t('tree.moveTo') }}
        </DropdownMenuItem>
        <DropdownMenuItem class="row menu-item" @select="creating.duplicate(note, false)">
          <Copy class="size-4.5 text-muted" aria-hidden="true" />{{ $t('tree.duplicate') }}
        </DropdownMenuItem>
        <DropdownMenuItem v-if="note.hasChildren" class="row menu-item" @select="creating.duplicate(note, true)">
          <Copy class="size-4.5 text-muted" aria-hidden="true" />{{ $t('tree.duplicateAll') }}
        </DropdownMenuItem>
        <DropdownMenuItem
          v-if="canEdit(note)"
          class="row menu-item"
          role="menuitemcheckbox"
          :aria-checked="isTemplate(content.tags)"
          @select="emit('tags', marked(content.tags, !isTemplate(content.tags)))"
        >
          <span class="size-4.5"><Check v-if="isTemplate(content.tags)" class="size-4.5" aria-hidden="true" /></span>{{ $t('tree.template.mark') }}
        </DropdownMenuItem>
        <DropdownMenuSeparator class="my-1 h-px bg-line" />
        <DropdownMenuItem class="row menu-item" @select="actions.copyLink(note)">
          <Link class="size-4.5 text-muted" aria-hidden="true" />{{ $t('note.copyLink') }}
        </DropdownMenuItem>
        <DropdownMenuItem class="row menu-item" @select="actions.copyMarkdown(content)">
          <FileText class="size-4.5 text-muted" aria-hidden="true" />{{ $t('note.copyMarkdown') }}
        </DropdownMenuItem>
        <DropdownMenuItem class="row menu-item" @select="exporting++">
          <Download class="size-4.5 text-muted" aria-hidden="true" />{{ $t('export.title') }}…
        </DropdownMenuItem>
        <template v-if="canPlace(note)">
          <DropdownMenuSeparator class="my-1 h-px bg-line" />
          <DropdownMenuItem class="row menu-item text-danger" @select="actions.trash(note)">
            <Trash2 class="size-4.5" aria-hidden="true" />{{ $t('note.trash') }}
          </DropdownMenuItem>
        </template>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
  <ExportDialog v-if="exporting" :key="exporting" :note="note" :content="content" @close="exporting = 0" />
  <VerifyDialog v-if="asking === 'verify'" :note="note" @close="asking = undefined" />
  <RetireDialog v-if="asking === 'retire'" :note="note" @close="asking = undefined" />
</template>
