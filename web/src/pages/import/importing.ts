import { useQueryClient } from '@tanstack/vue-query'
import { computed, onScopeDispose, reactive, ref, shallowRef, watch } from 'vue'
import type { ApiError } from '@/api/problem'
import { apiErrorOf } from '@/ui/failure'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { stopConverting } from '@/features/import/convert/toMarkdown'
import { Existing } from '@/features/import/plan/existing'
import { type Choices, placeNotes, type Step } from '@/features/import/plan/placement'
import { type Plan, planFor } from '@/features/import/plan/plan'
import type { Reading } from '@/features/import/read/folders'
import { openSources } from '@/features/import/read/source'
import { problemsOf } from '@/features/import/report/summary'
import { Import, type Outcome } from '@/features/import/send/run'
import { undo } from '@/features/import/send/undo'
import { useSteps } from '@/features/layout/steps'

type State = 'choosing' | 'reading' | 'ready' | 'importing' | 'stopped' | 'done' | 'undoing' | 'undone'

/** One import after the other, from choosing files to undoing. */
export function useImporting() {
  const { send } = useRuntime()
  const session = useSession()
  const client = useQueryClient()
  const firstSteps = useSteps()

  const state = ref<State>('choosing')
  const done = ref(0)
  const failure = shallowRef<ApiError>()
  const choices = reactive<Choices>({})
  const plan = shallowRef<Plan>()
  const steps = shallowRef<Step[]>([])
  const outcome = shallowRef<Outcome>()
  /** The number of imported notes that Undo has left, because other notes are below them. */
  const kept = ref(0)
  const problems = computed(() => [
    ...(plan.value ? problemsOf(plan.value, steps.value) : []),
    ...(outcome.value?.problems ?? []),
  ])

  let files: File[] = []
  let existing: Existing
  let stopping = new AbortController()

  /** In steps that one can see: drawing each of 10,000 notes would take longer than reading it. */
  const progress = (share: number) => (done.value = Math.round(share * 200) / 200)

  function begin(next: State): AbortSignal {
    state.value = next
    failure.value = undefined
    done.value = 0
    stopping = new AbortController()
    return stopping.signal
  }

  function stop(): void {
    stopping.abort()
    stopConverting()
    if (state.value === 'reading') state.value = 'choosing'
  }
  onScopeDispose(stop)

  /** The answers were about other notes. */
  function forgetAnswers(): void {
    Object.assign(choices, { withElsewhere: false, withDeleted: false })
  }

  async function read(chosen: File[], reading: Reading = {}): Promise<void> {
    if (!chosen.length) return
    files = chosen
    const signal = begin('reading')
    outcome.value = undefined
    forgetAnswers()
    try {
      const [opened, now] = await Promise.all([openSources(chosen, signal), Existing.read(send, session.user!.id)])
      const next = await planFor(opened, reading, progress, signal)
      const placed = await placeNotes(next, now, { ...choices })
      signal.throwIfAborted()
      existing = now
      plan.value = next
      steps.value = placed
      state.value = 'ready'
    } catch (err) {
      if (signal.aborted) return
      failure.value = apiErrorOf(err)
      state.value = 'choosing'
    }
  }

  const readAgain = (change: Reading) => read(files, { ...plan.value!.folders.reading, ...change })

  watch(() => choices.below, forgetAnswers, { flush: 'sync' })
  watch(choices, async (_, __, onCleanup) => {
    if (state.value !== 'ready') return
    let isLatest = true
    onCleanup(() => (isLatest = false))
    try {
      const placed = await placeNotes(plan.value!, existing, { ...choices })
      if (isLatest && state.value === 'ready') steps.value = placed
    } catch (err) {
      if (isLatest) failure.value = apiErrorOf(err)
    }
  })

  async function start(): Promise<void> {
    const signal = begin('importing')
    let run: Import | undefined
    try {
      // Since the preview, somebody may have moved, deleted or published notes.
      existing = await Existing.read(send, session.user!.id)
      steps.value = await placeNotes(plan.value!, existing, { ...choices })
      run = new Import(plan.value!, steps.value, send, { isFlat: choices.isFlat, progress, signal })
      await run.run()
      state.value = signal.aborted ? 'stopped' : 'done'
      firstSteps.dismiss('import')
    } catch (err) {
      stopping.abort()
      failure.value = apiErrorOf(err)
      state.value = run ? 'stopped' : 'ready'
    }
    outcome.value = run?.outcome
    void client.invalidateQueries()
  }

  async function takeBack(): Promise<void> {
    begin('undoing')
    try {
      kept.value = await undo(send, outcome.value!.created, progress)
      state.value = 'undone'
    } catch (err) {
      failure.value = apiErrorOf(err)
      state.value = 'done'
    }
    void client.invalidateQueries()
  }

  return { state, done, failure, choices, plan, steps, outcome, kept, problems, read, readAgain, start, stop, takeBack }
}
