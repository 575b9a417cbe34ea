<script setup lang="ts">
import { CalendarPlus } from '@lucide/vue'
import { computed, useId } from 'vue'
import { RouterLink } from 'vue-router'
import type { Task } from '@/api/gen/note'
import { t } from '@/i18n'
import { formatDay, today } from '@/lib/markdown/day'
import { useLive } from '@/data/live/store'
import MarkdownWords from '../reader/MarkdownWords.vue'

/** `inNote` means that the page names the note already. */
const props = defineProps<{ task: Task; inNote?: boolean }>()
const emit = defineEmits<{ tick: []; pick: []; open: [] }>()
const text = useId()
const live = useLive()
const isOffline = computed(() => live.trouble === 'offline')
const canChange = computed(() => props.task.canEdit && !props.task.locked && !isOffline.value)
const isOverdue = computed(() => !props.task.done && !!props.task.due && props.task.due < today())
const place = computed(() => {
  const { noteTitle, heading, parent } = props.task
  return [!props.inNote && (noteTitle || t('common.untitled')), heading, parent].filter(Boolean)
})
const remark = computed(() => {
  if (!props.task.canEdit) return 'readOnly'
  if (props.task.locked) return 'locked'
  if (isOffline.value) return 'offline'
  return props.task.cancelled && props.task.done ? 'cancelled' : undefined
})
</script>

<template>
  <div class="flex items-start gap-1" data-test="task">
    <label class="touch-square -ms-2 flex size-9 shrink-0 items-center justify-center">
      <input
        type="checkbox"
        class="size-4 accent-(--accent)"
        :checked="task.done"
        :disabled="!canChange"
        :aria-labelledby="text"
        @change="emit('tick')"
      />
    </label>
    <RouterLink
      :to="{ name: 'note', params: { id: task.noteId }, hash: `#L${task.line}` }"
      class="group min-w-0 flex-1 py-1.5 [overflow-wrap:anywhere] max-md:pt-2.5"
      @click="emit('open')"
    >
      <span :id="text" class="block" :class="task.done && 'text-muted line-through'" dir="auto">
        <MarkdownWords v-if="task.markdown" :source="task.markdown" />
        <template v-else>{{ task.text || $t('common.untitled') }}</template>
      </span>
      <span class="block text-s text-muted group-hover:underline">
        <template v-for="(name, at) in place" :key="at">{{ at ? ' › ' : '' }}<bdi>{{ name }}</bdi></template>
        <template v-if="remark">{{ place.length ? ' · ' : '' }}{{ $t(`tasks.${remark}`) }}</template>
      </span>
    </RouterLink>
    <button
      v-if="task.due || task.canEdit"
      type="button"
      class="touch-square flex h-9 min-w-9 shrink-0 items-center justify-end"
      :disabled="!canChange"
      :aria-label="task.due ? `${$t('tasks.due')}: ${formatDay(task.due)}` : $t('tasks.addDate')"
      :aria-describedby="text"
      @click="emit('pick')"
    >
      <span v-if="task.due" class="due" :class="isOverdue && 'due-overdue'">{{ formatDay(task.due) }}</span>
      <CalendarPlus v-else class="size-4.5 text-muted" aria-hidden="true" />
    </button>
  </div>
</template>
