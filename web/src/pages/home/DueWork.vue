<script setup lang="ts">
import type { NoteItem, Task } from '@/api/gen/note'
import { useChanges } from '@/features/tasks/changes'
import DueDialog from '@/features/tasks/DueDialog.vue'
import TaskRow from '@/features/tasks/TaskRow.vue'
import ReviewRow from '@/features/trust/ReviewRow.vue'

defineProps<{ tasks: Task[]; reviews: NoteItem[] }>()
const { shown, change, tick, pick, picker } = useChanges()
</script>

<template>
  <ul>
    <li v-for="note in reviews" :key="note.id"><ReviewRow :note="note" /></li>
    <li v-for="task in tasks" :key="`${task.noteId} ${task.line}`">
      <TaskRow :task="shown(task)" @tick="tick(task)" @pick="pick(task)" />
    </li>
  </ul>
  <DueDialog
    v-if="picker.task"
    v-model:open="picker.isOpen"
    :day="shown(picker.task).due || undefined"
    @chosen="change(picker.task, { due: $event })"
  />
</template>
