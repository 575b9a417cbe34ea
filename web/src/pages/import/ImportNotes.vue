<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { computed, nextTick, onBeforeUnmount, ref, shallowRef, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useRuntime } from '@/data/runtime'
import { useSteps } from '@/features/layout/steps'
import { useSession } from '@/data/session/store'
import NotePicker from '@/features/tree/NotePicker.vue'
import { stopConverting } from '@/features/import/convert/toMarkdown'
import { deletedIn, knownIn } from '@/features/import/plan/existing'
import { countsOf, hasTables, type Plan, planFor } from '@/features/import/plan/plan'
import type { Problem } from '@/features/import/report/problem'
import { Import, type Outcome, undo } from '@/features/import/send/run'
import { openSources } from '@/features/import/read/source'
import ProblemList from './ProblemList.vue'

const { notes, send } = useRuntime()
const session = useSession()
const client = useQueryClient()
const router = useRouter()

type State = 'choosing' | 'reading' | 'ready' | 'importing' | 'stopped' | 'done' | 'undoing' | 'undone'
const state = ref<State>('choosing')
const steps = useSteps()
const done = ref(0)
/** In steps that one can see: drawing each of 10,000 notes would take longer than reading it. */
const progress = (share: number) => (done.value = Math.round(share * 200) / 200)
const plan = shallowRef<Plan>()
const outcome = shallowRef<Outcome>()
const below = ref<string | null>(null)
const isFlat = ref(false)
const problems = shallowRef<Problem[]>([])
const failure = shallowRef<ApiError>()
const counts = computed(() => plan.value && countsOf(plan.value))
let stopping = new AbortController()
function stop() {
  stopping.abort()
  stopConverting()
  if (state.value === 'reading') state.value = 'choosing'
}
onBeforeUnmount(stop)

let lastChosen: File[] = []
async function look(chosen: File[], hasRowNotes = false) {
  if (!chosen.length) return
  lastChosen = chosen
  state.value = 'reading'
  failure.value = undefined
  done.value = 0
  const { signal } = (stopping = new AbortController())
  try {
    const [opened, known, deleted] = await Promise.all([openSources(chosen, signal), knownIn(notes), deletedIn(send)])
    plan.value = await planFor({ ...opened, hasRowNotes }, session.user!.id, known, deleted, progress, signal)
    problems.value = plan.value.problems
    state.value = 'ready'
  } catch (err) {
    if (signal.aborted) return
    failure.value = apiErrorOf(err)
    state.value = 'choosing'
  }
}

const rowsInput = useTemplateRef('rowsInput')
async function switchRows() {
  await look(lastChosen, rowsInput.value!.checked)
  await nextTick()
  rowsInput.value?.focus()
}

async function start() {
  state.value = 'importing'
  done.value = 0
  stopping = new AbortController()
  const run = new Import(
    plan.value!,
    { below: below.value ?? undefined, isFlat: isFlat.value },
    send,
    progress,
    stopping.signal,
  )
  try {
    await run.run()
    state.value = stopping.signal.aborted ? 'stopped' : 'done'
    steps.dismiss('import')
  } catch (err) {
    stopping.abort()
    failure.value = apiErrorOf(err)
    state.value = 'stopped'
  }
  outcome.value = run.outcome
  problems.value = [...problems.value, ...run.outcome.problems]
  void client.invalidateQueries()
}

async function takeBack() {
  state.value = 'undoing'
  done.value = 0
  try {
    await undo(send, outcome.value!, progress)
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
    <h2 class="mb-2 text-l font-semibold">{{ $t('import.import') }}</h2>
    <p class="mb-4 text-muted">{{ $t('import.formats') }}</p>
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
      <p class="text-muted max-md:hidden">{{ $t('import.drop') }}</p>
      <div class="flex flex-wrap justify-center gap-2">
        <AppButton kind="primary" @click="filesInput!.click()">{{ $t('import.files') }}</AppButton>
        <AppButton class="max-md:hidden" @click="folderInput!.click()">{{ $t('import.folder') }}</AppButton>
      </div>
      <input
        ref="filesInput"
        type="file"
        multiple
        class="hidden"
        :aria-label="$t('import.files')"
        @change="chosenIn(filesInput!)"
      />
      <input
        ref="folderInput"
        type="file"
        webkitdirectory
        class="hidden"
        :aria-label="$t('import.folder')"
        @change="chosenIn(folderInput!)"
      />
    </div>

    <div
      v-else-if="state === 'reading' || state === 'importing' || state === 'undoing'"
      class="flex flex-col gap-3"
      role="status"
    >
      <span>{{ $t(`import.${state}`) }}</span>
      <progress
        class="h-2 w-full appearance-none overflow-hidden rounded-full"
        :value="done"
        :aria-label="$t(`import.${state}`)"
      />
      <AppButton v-if="state !== 'undoing'" class="w-fit" @click="stop">{{
        state === 'reading' ? $t('import.cancel') : $t('import.stop')
      }}</AppButton>
    </div>

    <template v-else-if="state === 'ready' && counts">
      <p v-if="!plan!.tree.length" class="mb-4">{{ $t('import.nothing') }}</p>
      <dl v-else class="mb-5 grid w-fit grid-cols-[auto_auto] gap-x-6 gap-y-1">
        <dt>{{ $t('import.notes') }}</dt>
        <dd class="text-end tabular-nums" data-test="fresh">{{ counts.notes }}</dd>
        <template v-if="counts.folders && !isFlat">
          <dt>{{ $t('import.folders') }}</dt>
          <dd class="text-end tabular-nums">{{ counts.folders }}</dd>
        </template>
        <template v-if="counts.files">
          <dt>{{ $t('import.attached') }}</dt>
          <dd class="text-end tabular-nums">{{ counts.files }}</dd>
        </template>
        <template v-if="counts.known">
          <dt>
            {{ $t('import.known') }} <span class="text-s text-muted">{{ $t('import.knownHint') }}</span>
          </dt>
          <dd class="text-end tabular-nums">{{ counts.known }}</dd>
        </template>
      </dl>
      <label v-if="plan!.folders.hasRowNotes || hasTables(plan!)" class="mb-5 flex items-center gap-2 max-md:min-h-11">
        <input
          ref="rowsInput"
          type="checkbox"
          class="size-4 accent-accent"
          :checked="plan!.folders.hasRowNotes"
          @change="switchRows"
        />
        {{ $t('import.rows') }}
      </label>
      <div v-if="counts.notes" class="mb-5 flex max-w-md flex-col gap-3">
        <div role="group" aria-labelledby="import-below">
          <h3 id="import-below" class="mb-2 font-semibold">{{ $t('import.below') }}</h3>
          <NotePicker v-model="below" class="[&>.scroll]:h-auto [&>.scroll]:max-h-72" />
        </div>
        <label class="flex items-center gap-2 max-md:min-h-11"
          ><input v-model="isFlat" type="checkbox" class="size-4 accent-accent" />{{ $t('import.flat') }}</label
        >
      </div>
      <div class="flex flex-wrap gap-2">
        <AppButton v-if="counts.notes" kind="primary" @click="start">{{ $t('import.start') }}</AppButton>
        <AppButton @click="state = 'choosing'">{{ $t('import.another') }}</AppButton>
      </div>
    </template>

    <template v-else>
      <p v-if="state === 'undone'" class="mb-4" role="status">{{ $t('import.undone') }}</p>
      <p v-else class="mb-4" role="status">
        <template v-if="state === 'stopped'">{{ failure ? $t('import.failed') : $t('import.stopped') }}<br /></template>
        {{ $t('import.made') }}: <span class="tabular-nums" data-test="made">{{ outcome?.made }}</span>
      </p>
      <div class="flex flex-wrap gap-2">
        <AppButton v-if="state !== 'undone'" kind="primary" @click="router.push({ name: 'all' })">{{
          $t('import.show')
        }}</AppButton>
        <AppButton v-if="outcome?.parents.size && state !== 'undone'" @click="takeBack">{{
          $t('import.undo')
        }}</AppButton>
        <AppButton @click="state = 'choosing'">{{ $t('import.another') }}</AppButton>
      </div>
    </template>

    <ProblemList v-if="problems.length && state !== 'choosing' && state !== 'reading'" :problems="problems" />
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
