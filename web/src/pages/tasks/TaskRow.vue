<script setup lang="ts">
import { CalendarPlus } from '@lucide/vue'
import { useId } from 'vue'
import { RouterLink } from 'vue-router'
import type { Task } from '@/api/gen/note'
import { formatDay } from '@/lib/markdown/day'

defineProps<{ task: Task }>()
const emit = defineEmits<{ tick: []; pick: [] }>()
const text = useId()
</script>

<template>
  <div class="flex items-start gap-1 border-b border-line py-1" data-test="task">
    <label class="touch-square -ms-2 flex size-9 shrink-0 items-center justify-center">
      <input
        type="checkbox"
        class="size-4 accent-(--accent)"
        :checked="task.done"
        :disabled="!task.canEdit"
        :aria-labelledby="text"
        @change="emit('tick')"
      />
    </label>
    <RouterLink
      :to="{ name: 'note', params: { id: task.noteId }, hash: `#L${task.line}` }"
      class="group min-w-0 flex-1 py-1.5 [overflow-wrap:anywhere] max-md:pt-2.5"
    >
      <span :id="text" class="block" :class="task.done && 'text-muted line-through'" dir="auto">
        {{ task.text || $t('common.untitled') }}
      </span>
      <span class="block text-s text-muted group-hover:underline">
        <bdi>{{ task.noteTitle || $t('common.untitled') }}</bdi>
        <template v-if="task.heading"> › <bdi>{{ task.heading }}</bdi></template>
        <template v-if="!task.canEdit"> · {{ $t('tasks.readOnly') }}</template>
      </span>
    </RouterLink>
    <button
      v-if="task.due || task.canEdit"
      type="button"
      class="touch-square flex h-9 min-w-9 shrink-0 items-center justify-end"
      :disabled="!task.canEdit"
      :aria-label="task.due ? `${$t('tasks.due')}: ${formatDay(task.due)}` : $t('tasks.addDate')"
      :aria-describedby="text"
      @click="emit('pick')"
    >
      <span v-if="task.due" class="due">{{ formatDay(task.due) }}</span>
      <CalendarPlus v-else class="size-4.5 text-muted" aria-hidden="true" />
    </button>
  </div>
</template>
