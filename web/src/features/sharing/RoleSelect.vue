<script setup lang="ts">
import type { ShareRole } from '@/api/gen/note'

/** `atLeast` is a role that comes from elsewhere, so a lower one would change nothing. */
defineProps<{ label: string; boxed?: boolean; atLeast?: ShareRole }>()
const role = defineModel<ShareRole>({ required: true })
const roles: ShareRole[] = ['viewer', 'commenter', 'editor']
</script>

<template>
  <span class="inline-flex items-center">
    <select
      v-model="role"
      :aria-label="label"
      class="touch rounded-md hover:bg-hover"
      :class="boxed ? 'field w-auto! ps-3' : 'field-sizing-content h-8 bg-transparent ps-2 text-s'"
    >
      <option v-for="(value, rank) in roles" :key="value" :value="value" :disabled="atLeast && rank < roles.indexOf(atLeast)">{{ $t(`share.can.${value}`) }}</option>
    </select>
  </span>
</template>
