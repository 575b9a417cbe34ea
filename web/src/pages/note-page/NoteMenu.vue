<script setup lang="ts">
import {
  Archive,
  ArchiveRestore,
  Check,
  Copy,
  Download,
  Ellipsis,
  FileText,
  FolderInput,
  Link,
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

const ExportDialog = defineAsyncComponent(() => import('@/features/export/ExportDialog.vue'))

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
          <component :is="note.archived ? ArchiveRestore : Archive" class="size-4.5 text-muted" aria-hidden="true" />
          {{ $t(note.archived ? 'note.unarchive' : 'note.archive') }}
        </DropdownMenuItem>
        <LevelMenu :note-id="note.id" />
        <DropdownMenuItem class="row menu-item" role="menuitemcheckbox" :aria-checked="saved.markdown" @select="saved.markdown = !saved.markdown">
          <span class="size-4.5"><Check v-if="saved.markdown" class="size-4.5" aria-hidden="true" /></span>{{ $t('note.markdown') }}
        </DropdownMenuItem>
        <DropdownMenuSeparator class="my-1 h-px bg-line" />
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
</template>
