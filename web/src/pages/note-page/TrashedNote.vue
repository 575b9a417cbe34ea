<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import IconButton from '@/ui/IconButton.vue'
import { usePhone } from '@/ui/media'
import { useNoteActions } from '@/features/actions/note'
import NotePath from '@/features/tree/NotePath.vue'
import { withoutBlock } from '@/lib/markdown/frontMatter'
import { MarkdownView } from './parts'
import TrashedChildren from './TrashedChildren.vue'

defineProps<{ note: Note }>()
const router = useRouter()
const actions = useNoteActions()
const phone = usePhone()
const deleting = ref(false)
</script>

<template>
  <div class="scroll flex-1">
    <div class="sticky top-0 z-10 flex flex-wrap items-center gap-2 border-b border-line bg-warn-soft px-5 py-2.5">
      <IconButton v-if="phone" :label="$t('common.back')" class="-ms-3" @click="router.push({ name: 'trash' })">
        <ArrowLeft class="size-5 rtl:-scale-x-100" aria-hidden="true" />
      </IconButton>
      <p class="flex-1">{{ $t(note.hasChildren ? 'note.trashedBranch' : 'note.trashed') }}</p>
      <AppButton @click="actions.restore(note)">{{ $t('note.restore') }}</AppButton>
      <AppButton v-if="note.role === 'owner'" kind="danger" @click="deleting = true">{{ $t('note.deleteForGood') }}</AppButton>
    </div>
    <div class="mx-auto max-w-[42rem] px-6 py-12">
      <NotePath :note="note" />
      <h1 class="mb-6 text-xl font-bold" dir="auto">{{ note.title || t('common.untitled') }}</h1>
      <MarkdownView :source="withoutBlock(note.body)" :label="t('note.body')" />
      <TrashedChildren :id="note.id" />
    </div>
    <ConfirmDialog
      v-model:open="deleting"
      :title="t('note.deleteTitle')"
      :body="t('note.deleteBody', { title: note.title || t('common.untitled') })"
      :confirm="t('note.deleteForGood')"
      :action="() => actions.deleteForGood(note)"
    />
  </div>
</template>
