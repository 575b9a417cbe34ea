<script setup lang="ts">
import { addDays, today } from '@/lib/markdown/day'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import DayGrid from '../days/DayGrid.vue'

/** Chooses the date of a task. An empty day removes it. */
defineProps<{ day?: string }>()
const emit = defineEmits<{ chosen: [day: string] }>()
const open = defineModel<boolean>('open', { required: true })

function choose(day: string): void {
  emit('chosen', day)
  open.value = false
}
</script>

<template>
  <AppDialog v-model:open="open" :title="$t('tasks.due')">
    <div class="scroll px-2.5 pt-1 pb-4 md:px-5">
      <DayGrid :day="day" @chosen="choose" />
      <div class="mt-3 flex flex-wrap gap-2">
        <AppButton @click="choose(today())">{{ $t('tasks.group.today') }}</AppButton>
        <AppButton @click="choose(addDays(today(), 1))">{{ $t('tasks.tomorrow') }}</AppButton>
        <AppButton v-if="day" kind="quiet" class="ms-auto" @click="choose('')">{{ $t('tasks.noDate') }}</AppButton>
      </div>
    </div>
  </AppDialog>
</template>
