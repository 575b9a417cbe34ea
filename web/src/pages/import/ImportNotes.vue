<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import NotePicker from '@/features/tree/NotePicker.vue'
import type { Reading } from '@/features/import/read/folders'
import { countsOf } from '@/features/import/report/summary'
import { useImporting } from './importing'
import ImportQuestion from './ImportQuestion.vue'
import ProblemList from './ProblemList.vue'
import ReadingOptions from './ReadingOptions.vue'

const router = useRouter()
const { state, done, failure, choices, plan, steps, outcome, kept, problems, read, readAgain, start, stop, takeBack } =
  useImporting()
const counts = computed(() => plan.value && countsOf(plan.value, steps.value))
const below = computed({ get: () => choices.below ?? null, set: (id) => (choices.below = id ?? undefined) })

async function changeReading(change: Reading, field: string) {
  await readAgain(change)
  await nextTick()
  document.getElementById(field)?.focus()
}

const filesInput = useTemplateRef('filesInput')
const folderInput = useTemplateRef('folderInput')
function chosenIn(input: HTMLInputElement) {
  void read([...input.files!])
  input.value = ''
}
const over = ref(false)
function drop(event: DragEvent) {
  over.value = false
  void read([...(event.dataTransfer?.files ?? [])])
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
        <template v-if="counts.folders">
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
        <template v-if="counts.incomplete">
          <dt>{{ $t('import.incomplete') }}</dt>
          <dd class="text-end tabular-nums" data-test="incomplete">{{ counts.incomplete }}</dd>
        </template>
      </dl>
      <ReadingOptions :plan="plan!" @change="changeReading" />
      <div v-if="plan!.tree.length" class="mb-5 flex max-w-md flex-col gap-3">
        <div role="group" aria-labelledby="import-below">
          <h3 id="import-below" class="mb-2 font-semibold">{{ $t('import.below') }}</h3>
          <NotePicker v-model="below" class="[&>.scroll]:h-auto [&>.scroll]:max-h-72" />
        </div>
        <label class="flex items-center gap-2 max-md:min-h-11"
          ><input v-model="choices.isFlat" type="checkbox" class="size-4 accent-accent" />{{ $t('import.flat') }}</label
        >
        <ImportQuestion v-model="choices.withElsewhere" question="elsewhere" :steps="steps" />
        <ImportQuestion v-model="choices.withDeleted" question="deleted" :steps="steps" />
      </div>
      <div class="flex flex-wrap gap-2">
        <AppButton v-if="counts.notes || counts.incomplete" kind="primary" @click="start">{{
          $t('import.start')
        }}</AppButton>
        <AppButton @click="state = 'choosing'">{{ $t('import.another') }}</AppButton>
      </div>
    </template>

    <template v-else>
      <p v-if="state === 'undone'" class="mb-4" role="status">
        {{ $t('import.undone') }} <template v-if="kept">{{ $t('import.kept', { n: kept }) }}</template>
      </p>
      <p v-else class="mb-4" role="status">
        <template v-if="state === 'stopped'">{{ failure ? $t('import.failed') : $t('import.stopped') }}<br /></template>
        {{ $t('import.made') }}: <span class="tabular-nums" data-test="made">{{ outcome?.made }}</span>
      </p>
      <div class="flex flex-wrap gap-2">
        <AppButton v-if="state !== 'undone'" kind="primary" @click="router.push({ name: 'all' })">{{
          $t('import.show')
        }}</AppButton>
        <AppButton v-if="outcome?.created.size && state !== 'undone'" @click="takeBack">{{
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
