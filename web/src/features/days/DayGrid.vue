<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { computed, nextTick, ref, useId, useTemplateRef } from 'vue'
import { addDays, addMonths, formatDay, isDay, sinceMonday, today } from '@/lib/markdown/day'
import IconButton from '@/ui/IconButton.vue'

/** A month in the app's language, which the browser's own picker ignores. */
const props = defineProps<{ day?: string }>()
const emit = defineEmits<{ chosen: [day: string] }>()
const title = useId()
const grid = useTemplateRef('grid')
const cursor = ref(props.day ?? today())

const month = computed(() => cursor.value.slice(0, 7))
/** Always six, so that the buttons stay in their places. */
const weeks = computed(() => {
  const first = `${month.value}-01`
  const dayAt = (index: number): string => addDays(first, index - sinceMonday(first))
  return [0, 1, 2, 3, 4, 5].map((week) => [0, 1, 2, 3, 4, 5, 6].map((day) => dayAt(7 * week + day)).filter(isDay))
})

const moves: Record<string, (day: string) => string> = {
  ArrowLeft: (day) => addDays(day, -1),
  ArrowRight: (day) => addDays(day, 1),
  ArrowUp: (day) => addDays(day, -7),
  ArrowDown: (day) => addDays(day, 7),
  Home: (day) => addDays(day, -sinceMonday(day)),
  End: (day) => addDays(day, 6 - sinceMonday(day)),
  PageUp: (day) => addMonths(day, -1),
  PageDown: (day) => addMonths(day, 1),
}

function show(day: string): void {
  if (isDay(day)) cursor.value = day
}

async function move(event: KeyboardEvent): Promise<void> {
  const next = moves[event.key]?.(cursor.value)
  if (!next) return
  event.preventDefault()
  show(next)
  await nextTick()
  grid.value?.querySelector<HTMLElement>('[data-autofocus]')?.focus()
}
</script>

<template>
  <div class="flex items-center justify-between">
    <IconButton :label="$t('tasks.previousMonth')" @click="show(addMonths(cursor, -1))">
      <ChevronLeft class="size-4.5" aria-hidden="true" />
    </IconButton>
    <p :id="title" class="font-medium" aria-live="polite">
      {{ formatDay(cursor, { month: 'long', year: 'numeric' }) }}
    </p>
    <IconButton :label="$t('tasks.nextMonth')" @click="show(addMonths(cursor, 1))">
      <ChevronRight class="size-4.5" aria-hidden="true" />
    </IconButton>
  </div>
  <table ref="grid" role="grid" class="w-full table-fixed text-center" :aria-labelledby="title" @keydown="move">
    <thead>
      <tr>
        <th v-for="one in weeks[1]" :key="one" class="py-1 text-s font-normal text-muted">
          {{ formatDay(one, { weekday: 'short' }) }}
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(week, row) in weeks" :key="row">
        <td v-for="(one, column) in week" :key="column" class="p-0" :aria-selected="one === day">
          <button
            type="button"
            class="touch h-9 w-full rounded-md tabular-nums aria-[current]:font-bold aria-[current]:underline"
            :class="
              one === day ? 'bg-accent text-accent-text' : ['hover:bg-hover', !one.startsWith(month) && 'text-muted']
            "
            :tabindex="one === cursor ? 0 : -1"
            :data-autofocus="one === cursor || undefined"
            :aria-current="one === today() ? 'date' : undefined"
            :aria-label="formatDay(one, { dateStyle: 'full' })"
            @click="emit('chosen', one)"
          >
            {{ Number(one.slice(8)) }}
          </button>
        </td>
      </tr>
    </tbody>
  </table>
</template>
