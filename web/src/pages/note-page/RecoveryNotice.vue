<script setup lang="ts">
import { History } from '@lucide/vue'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import SuggestedWords from '@/features/comments/SuggestedWords.vue'
import type { EditSession } from '@/data/saving/session'
import { diff } from '@/lib/merging/diff'
import { textOf } from '@/lib/merging/text'
import { useRescue } from './rescue'
import { useSessionView } from './view'

/** The server has lost or cannot verify the base of the person's text. The text stays until they have decided. */
const props = defineProps<{ session: EditSession; serverNote: Note }>()
const { copy, keep, discard } = useRescue(() => props.session)
const view = useSessionView(computed(() => props.session))
const doc = computed(() => view.value && props.session.doc)
const canMerge = computed(() => view.value && props.session.canMerge)
const theirs = computed(() => textOf(props.serverNote.body).toJSON())

const differences = computed(() => {
  const mine = doc.value?.toJSON() ?? []
  return diff(theirs.value, mine).map(({ aFrom, aTo, bFrom, bTo }) => ({
    replaces: theirs.value.slice(aFrom, aTo).join('\n'),
    replacement: mine.slice(bFrom, bTo).join('\n'),
  }))
})
</script>

<template>
  <div class="flex gap-3 rounded-lg bg-warn-soft px-3 py-2.5" data-test="recovery">
    <History class="mt-0.5 size-5 shrink-0 text-warn" aria-hidden="true" />
    <div class="min-w-0 flex-1">
      <div role="alert">
        <p class="font-semibold">{{ canMerge ? $t('recovered.unverifiable') : $t('recovered.title') }}</p>
        <p>{{ $t('recovered.body') }}</p>
      </div>
      <ul class="scroll mt-2 max-h-40 space-y-1 rounded-md bg-surface px-3 py-2" tabindex="0">
        <li v-for="(difference, i) in differences" :key="i"><SuggestedWords v-bind="difference" /></li>
      </ul>
      <div class="mt-2 flex flex-wrap gap-2">
        <AppButton kind="primary" @click="keep">{{ $t('save.asNewNote') }}</AppButton>
        <AppButton v-if="canMerge" @click="session.merge()">{{ $t('recovered.merge') }}</AppButton>
        <AppButton @click="copy">{{ $t('save.copyText') }}</AppButton>
        <AppButton @click="discard">{{ $t('recovered.discard') }}</AppButton>
      </div>
    </div>
  </div>
</template>
