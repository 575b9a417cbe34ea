<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { computed, onBeforeUnmount, ref, shallowRef, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import type { ApiError } from '@/api/problem'
import type { ImportWords } from '@/i18n/import'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useRuntime } from '../runtime'
import { useSession } from '../session/store'
import { knownIn } from './known'
import { type Plan, planFor } from './plan'
import type { Problem } from './problem'
import ProblemList from './ProblemList.vue'
import { Import, undo } from './run'
import { openSources } from './source'

defineProps<{ words: ImportWords }>()
const { notes, send } = useRuntime()
const session = useSession()
const client = useQueryClient()
const router = useRouter()

type State = 'choosing' | 'reading' | 'ready' | 'importing' | 'stopped' | 'done' | 'undoing' | 'undone'
const state = ref<State>('choosing')
const done = ref(0)
/** In steps that one can see: drawing each of 10,000 notes would take longer than reading it. */
const progress = (share: number) => (done.value = Math.round(share * 200) / 200)
const plan = shallowRef<Plan>()
const made = shallowRef<string[]>([])
const problems = shallowRef<Problem[]>([])
const failure = shallowRef<ApiError>()
const fresh = computed(() => (plan.value ? plan.value.ids.size - plan.value.known.size : 0))
let stopping = new AbortController()
onBeforeUnmount(() => stopping.abort())

async function look(chosen: File[]) {
  if (!chosen.length) return
  state.value = 'reading'
  failure.value = undefined
  done.value = 0
  const leftOut: Problem[] = []
  try {
    const [sources, known] = await Promise.all([openSources(chosen, (problem) => leftOut.push(problem)), knownIn(notes)])
    plan.value = await planFor(sources, session.user!.id, known, progress)
    problems.value = [...leftOut, ...plan.value.problems]
    state.value = 'ready'
  } catch (err) {
    failure.value = apiErrorOf(err)
    state.value = 'choosing'
  }
}

async function start() {
  state.value = 'importing'
  done.value = 0
  stopping = new AbortController()
  const run = new Import(plan.value!, send, progress, stopping.signal)
  try {
    await run.run()
    state.value = stopping.signal.aborted ? 'stopped' : 'done'
  } catch (err) {
    stopping.abort()
    failure.value = apiErrorOf(err)
    state.value = 'stopped'
  }
  made.value = run.outcome.made
  problems.value = [...problems.value, ...run.outcome.problems]
  void client.invalidateQueries()
}

async function takeBack() {
  state.value = 'undoing'
  done.value = 0
  try {
    await undo(send, made.value, progress)
    state.value = 'undone'
  } catch (err) {
    failure.value = apiErrorOf(err)
    state.value = 'done'
  }
  void client.invalidateQueries()
}

const filesInput = useTemplateRef('filesInput')
const folderInput = useTemplateRef('folderInput')
function chosenIn(input: HTMLInputElement) {
  void look([...input.files!])
  input.value = ''
}
const over = ref(false)
function drop(event: DragEvent) {
  over.value = false
  void look([...(event.dataTransfer?.files ?? [])])
}
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 class="mb-2 text-l font-semibold">{{ words.import }}</h2>
    <p class="mb-4 text-muted">{{ words.formats }}</p>
    <ErrorNote v-if="failure" :error="failure" class="mb-4" />

    <div
      v-if="state === 'choosing'"
      class="flex flex-col items-center gap-3 rounded-lg border border-dashed border-control px-4 py-8"
      :class="{ 'bg-accent-soft': over }"
      data-test="drop"
      @dragover.prevent="over = true"
      @dragleave="over = false"
      @drop.prevent="drop"
    >
      <p class="text-muted max-md:hidden">{{ words.drop }}</p>
      <div class="flex flex-wrap justify-center gap-2">
        <AppButton kind="primary" @click="filesInput!.click()">{{ words.files }}</AppButton>
        <AppButton class="max-md:hidden" @click="folderInput!.click()">{{ words.folder }}</AppButton>
      </div>
      <input ref="filesInput" type="file" multiple class="hidden" :aria-label="words.files" @change="chosenIn(filesInput!)" />
      <input ref="folderInput" type="file" webkitdirectory class="hidden" :aria-label="words.folder" @change="chosenIn(folderInput!)" />
    </div>

    <div v-else-if="state === 'reading' || state === 'importing' || state === 'undoing'" class="flex flex-col gap-3" role="status">
      <span>{{ words[state] }}</span>
      <progress class="h-2 w-full appearance-none overflow-hidden rounded-full" :value="done" :aria-label="words[state]" />
      <AppButton v-if="state === 'importing'" class="w-fit" @click="stopping.abort()">{{ words.stop }}</AppButton>
    </div>

    <template v-else-if="state === 'ready'">
      <p v-if="!plan!.ids.size" class="mb-4">{{ words.nothing }}</p>
      <dl v-else class="mb-5 grid w-fit grid-cols-[auto_auto] gap-x-6 gap-y-1">
        <dt>{{ words.notes }}</dt>
        <dd class="text-end tabular-nums" data-test="fresh">{{ fresh }}</dd>
        <template v-if="plan!.files.size">
          <dt>{{ words.attached }}</dt>
          <dd class="text-end tabular-nums">{{ plan!.files.size }}</dd>
        </template>
        <template v-if="plan!.known.size">
          <dt>{{ words.known }} <span class="text-s text-muted">{{ words.knownHint }}</span></dt>
          <dd class="text-end tabular-nums">{{ plan!.known.size }}</dd>
        </template>
      </dl>
      <div class="flex flex-wrap gap-2">
        <AppButton v-if="fresh" kind="primary" @click="start">{{ words.start }}</AppButton>
        <AppButton @click="state = 'choosing'">{{ words.another }}</AppButton>
      </div>
    </template>

    <template v-else>
      <p v-if="state === 'undone'" class="mb-4" role="status">{{ words.undone }}</p>
      <p v-else class="mb-4" role="status">
        <template v-if="state === 'stopped'">{{ failure ? words.failed : words.stopped }}<br /></template>
        {{ words.made }}: <span class="tabular-nums" data-test="made">{{ made.length }}</span>
      </p>
      <div class="flex flex-wrap gap-2">
        <AppButton v-if="state !== 'undone'" kind="primary" @click="router.push({ name: 'all' })">{{ words.show }}</AppButton>
        <AppButton v-if="made.length && state !== 'undone'" @click="takeBack">{{ words.undo }}</AppButton>
        <AppButton @click="state = 'choosing'">{{ words.another }}</AppButton>
      </div>
    </template>

    <ProblemList v-if="problems.length && state !== 'choosing' && state !== 'reading'" :problems="problems" :words="words" />
  </section>
</template>

<style scoped>
/* A rule for each selector, because a browser drops a rule with one that it does not know. */
progress {
  background: var(--line);
}
progress::-webkit-progress-bar {
  background: none;
}
progress::-webkit-progress-value {
  background: var(--accent);
}
progress::-moz-progress-bar {
  background: var(--accent);
}
</style>
