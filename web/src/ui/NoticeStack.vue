<script setup lang="ts">
import { X } from '@lucide/vue'
import { useNotices } from './notices'

const notices = useNotices()

async function dismiss(id: number, action?: () => unknown) {
  notices.dismiss(id)
  notices.resume() // a removed button sends no leave event
  await action?.()
}
</script>

<template>
  <p class="sr-only" role="status" aria-live="polite">{{ notices.spoken }}</p>
  <TransitionGroup
    name="slide"
    tag="ul"
    data-notices
    class="pointer-events-none fixed inset-x-4 bottom-14 z-60 flex flex-col items-center gap-2"
    @pointerenter="notices.pause"
    @pointerleave="notices.resume"
    @focusin="notices.pause"
    @focusout="notices.resume"
  >
    <li
      v-for="notice in notices.shown"
      :key="notice.id"
      class="pointer-events-auto flex max-w-lg flex-wrap items-center justify-end gap-x-3 rounded-lg bg-text px-4 py-2 text-surface shadow-float"
    >
      <span class="grow [overflow-wrap:anywhere]" :class="{ 'basis-0': !notice.action }">{{ notice.text }}</span>
      <button
        v-if="notice.action"
        type="button"
        class="touch font-semibold underline underline-offset-2"
        @click="dismiss(notice.id, notice.action.run)"
      >
        {{ notice.action.label }}
      </button>
      <button
        v-if="notice.failed"
        type="button"
        class="touch-square -me-2 inline-flex size-8 shrink-0 items-center justify-center rounded-md"
        :aria-label="$t('common.close')"
        @click="dismiss(notice.id)"
      >
        <X class="size-4.5" aria-hidden="true" />
      </button>
    </li>
  </TransitionGroup>
</template>
