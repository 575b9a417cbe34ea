<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import type { ShareRole } from '@/api/gen/note'

/** `atLeast` is a role that comes from elsewhere, so a lower one would change nothing. */
defineProps<{ label: string; boxed?: boolean; atLeast?: ShareRole }>()
const role = defineModel<ShareRole>({ required: true })
const roles: ShareRole[] = ['viewer', 'commenter', 'editor']
</script>

<template>
  <span class="relative inline-flex items-center">
    <select
      v-model="role"
      :aria-label="label"
      class="touch appearance-none rounded-md pe-7 hover:bg-hover"
      :class="boxed ? 'field w-auto! ps-3' : 'h-8 bg-transparent ps-2 text-s'"
    >
      <option v-for="(value, rank) in roles" :key="value" :value="value" :disabled="atLeast && rank < roles.indexOf(atLeast)">{{ $t(`share.can.${value}`) }}</option>
    </select>
    <ChevronDown class="pointer-events-none absolute end-2 size-4 text-muted" aria-hidden="true" />
  </span>
</template>
