<script setup lang="ts">
import { ArrowLeft, NotebookPen } from '@lucide/vue'
import { toRef, watchEffect } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import IconButton from '@/ui/IconButton.vue'
import { usePhone } from '@/ui/media'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useCurrentList } from '@/data/cache/currentList'
import { useNewNote } from '@/features/actions/newNote'
import { useBack } from '@/features/layout/back'
import QuestionDialog from '@/ui/QuestionDialog.vue'
import GoneNote from './GoneNote.vue'
import NotePane from './NotePane.vue'
import { useOpenNote } from './openNote'
import PartMissing from './PartMissing.vue'
import { TrashedNote } from './parts'

const props = defineProps<{ id: string; trashed: boolean }>()
const currentList = useCurrentList()
const goBack = useBack()
const newNote = useNewNote()
const phone = usePhone()
const { state, title } = useOpenNote(toRef(props, 'id'), toRef(props, 'trashed'))

watchEffect(() => {
  document.title = `${props.id ? title.value || t('common.untitled') : currentList.title} · ${t('app.name')}`
})
</script>

<template>
  <main id="note" tabindex="-1" class="flex min-w-0 flex-1 outline-none" :aria-label="$t('note.label')">
    <div v-if="!id" class="grid flex-1 place-items-center">
      <EmptyState :icon="NotebookPen" :text="$t('note.choose')">
        <AppButton kind="primary" @click="newNote">{{ $t('rail.new') }}</AppButton>
      </EmptyState>
    </div>
    <TrashedNote v-else-if="state.is === 'trashed'" :key="`trash-${id}`" :note="state.note" />
    <NotePane
      v-else-if="state.is === 'open' || state.is === 'draft'"
      :key="state.key"
      :session="state.session"
      :note="state.note"
    />
    <div v-else class="flex min-w-0 flex-1 flex-col">
      <header v-if="phone" class="flex h-14 shrink-0 items-center ps-2">
        <IconButton :label="$t('common.back')" @click="goBack">
          <ArrowLeft class="size-5 rtl:-scale-x-100" aria-hidden="true" />
        </IconButton>
      </header>
      <GoneNote v-if="state.is === 'lost'" :key="`gone-${state.key}`" :session="state.session" />
      <GoneNote v-else-if="state.is === 'missing'" :id="state.mayExist ? id : undefined" />
      <div v-else-if="state.is === 'failed'" class="flex-1 p-6">
        <ErrorNote
          :error="state.error"
          :title="$t('error.title.load')"
          :retry="state.retry"
          class="mx-auto w-full max-w-xl"
        />
      </div>
      <PartMissing v-else-if="state.is === 'withoutEditor'" class="m-6" @retry="state.retry()" />
      <div v-else class="mx-auto w-full max-w-[44rem] px-6 pt-20 max-md:pt-6">
        <SkeletonLines :rows="4" />
      </div>
    </div>
    <QuestionDialog :key="id" />
  </main>
</template>
