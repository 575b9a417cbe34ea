<script setup lang="ts">
// A frame that is removed loses what its page has not saved. The editor removes the lines that are far off the screen,
// the reader those that have changed, and each mode the other. So embeds load here, and stay until they are closed.
import { X } from '@lucide/vue'
import { frameAttributes } from '@/lib/markdown/embeds'
import IconButton from '@/ui/IconButton.vue'

defineProps<{ addresses: string[] }>()
const emit = defineEmits<{ close: [address: string] }>()
const vFocus = { mounted: (frame: HTMLElement) => frame.focus() }
</script>

<template>
  <div class="flex h-[45dvh] shrink-0 resize-y gap-2 overflow-auto border-b border-line p-2 print:hidden">
    <div
      v-for="address in addresses"
      :key="address"
      role="group"
      :aria-label="frameAttributes(address).title"
      class="flex flex-[1_0_16rem] flex-col overflow-hidden rounded-md border border-line"
    >
      <div class="flex items-center justify-between ps-3 text-s">
        {{ frameAttributes(address).title }}
        <IconButton :label="$t('common.close')" @click="emit('close', address)">
          <X class="size-4" aria-hidden="true" />
        </IconButton>
      </div>
      <iframe v-focus v-bind="frameAttributes(address)" class="min-h-0 w-full flex-1" />
    </div>
  </div>
</template>
