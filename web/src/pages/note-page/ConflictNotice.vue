<script setup lang="ts">
import { GitMerge, X } from '@lucide/vue'
import { computed, watch } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import IconButton from '@/ui/IconButton.vue'
import { useThreadActions } from '@/features/comments/actions'
import SuggestionCompanions from '@/features/comments/SuggestionCompanions.vue'
import { useThreads } from '@/features/comments/queries'
import { useComments } from '@/features/comments/store'
import SuggestedWords from '@/features/comments/SuggestedWords.vue'
import { isPending } from '@/features/comments/suggestions'
import type { EditSession } from '@/data/saving/session'
import { conflictText, useEditing } from '@/data/saving/store'

/** Late changes of the person that have become suggestions. It stays until they are accepted or rejected. */
const props = defineProps<{ noteId: string; session: EditSession; threads: string[]; name?: string }>()
const editing = useEditing()
const comments = useComments()
const actions = useThreadActions(() => props.noteId)
const { data } = useThreads(() => props.noteId)
const own = computed(() => data.value?.filter(({ id }) => props.threads.includes(id)) ?? [])
const open = computed(() => own.value.filter(isPending))
// Those that have not been loaded yet count, too.
const count = computed(() => props.threads.length - own.value.length + open.value.length)

const close = () => editing.conflicts.delete(props.noteId)
watch(open, ({ length }) => !length && own.value.length === props.threads.length && close())

function show(thread: string) {
  comments.open(thread)
  comments.choose(thread)
}

const accept = (thread: string) => actions.accept(thread, props.session.flush(), true)
const keepBoth = (thread: string) => actions.keepBoth(thread, props.session.flush())
</script>

<template>
  <div class="rounded-lg bg-warn-soft px-3 py-2.5" data-test="conflict">
    <div class="flex items-center gap-3">
      <GitMerge class="size-5 shrink-0 text-warn" aria-hidden="true" />
      <p role="alert" class="flex-1">{{ conflictText(count, name) }}</p>
      <IconButton :label="$t('common.close')" @click="close"><X class="size-4" aria-hidden="true" /></IconButton>
    </div>
    <ul class="scroll max-h-[40vh]">
      <li v-for="thread in open" :key="thread.id" class="mt-2 flex flex-wrap items-baseline-last gap-2">
        <SuggestedWords class="min-w-32 flex-1" :replaces="thread.replaces" :replacement="thread.replacement" />
        <AppButton @click="show(thread.id)">{{ $t('conflict.show') }}</AppButton>
        <AppButton v-if="thread.canKeepBoth" :disabled="actions.busy.value" @click="keepBoth(thread.id)">
          {{ $t('conflict.keepBoth') }}
        </AppButton>
        <AppButton v-if="!thread.outdated" kind="primary" :disabled="actions.busy.value" @click="accept(thread.id)">{{ $t('conflict.useMine') }}</AppButton>
        <SuggestionCompanions v-if="!thread.outdated" class="w-full" :note-id="noteId" :thread="thread" />
      </li>
    </ul>
    <ErrorNote v-if="actions.failure.value" :error="actions.failure.value" class="mt-2" />
  </div>
</template>
