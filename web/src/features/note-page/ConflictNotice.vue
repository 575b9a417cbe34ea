<script setup lang="ts">
import { GitMerge } from '@lucide/vue'
import AppButton from '@/ui/AppButton.vue'
import type { Conflict } from '../saving/conflict'
import { usePeople } from '../people/store'

defineProps<{ conflict: Conflict }>()
defineEmits<{ compare: [] }>()
const people = usePeople()
</script>

<template>
  <div role="alert" class="flex flex-wrap items-center gap-3 rounded-lg bg-warn-soft px-3 py-2.5">
    <GitMerge class="size-5 shrink-0 text-warn" aria-hidden="true" />
    <p class="min-w-48 flex-1">
      {{ $t('conflict.notice', { name: people.label(conflict.theirs.updatedBy) }) }}
    </p>
    <AppButton kind="primary" @click="$emit('compare')">{{ $t('conflict.compare') }}</AppButton>
  </div>
</template>
