<script setup lang="ts">
import { X } from '@lucide/vue'
import { DialogClose, DialogContent, DialogDescription, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui'
import { watch } from 'vue'
import { menuButtonOf } from './focus'
import { isForInputMethod } from './inputMethod'

defineProps<{ title: string; description?: string; hideTitle?: boolean; wide?: boolean; top?: boolean }>()
/**
 * The dialog has closed. The focus returns to the element that opened it, unless the event is
 * prevented.
 */
const emit = defineEmits<{ closed: [event: Event] }>()

/** Moves the focus to the first field; without a field, to the dialog. */
function focusFirst(event: Event) {
  event.preventDefault()
  const dialog = event.target as HTMLElement
  const fields = 'input:not([type=hidden]), textarea, select, [data-autofocus]'
  const first = dialog.querySelector<HTMLElement>(fields) ?? dialog
  first.focus()
}

const open = defineModel<boolean>('open', { required: true })

/** A menu's item is gone when the dialog closes, so the menu's button takes its place as the opener. */
const leaveMenu = () => menuButtonOf(document.activeElement)?.focus()
watch(open, (is) => is && leaveMenu(), { immediate: true })
</script>

<template>
  <DialogRoot v-model:open="open">
    <DialogPortal>
      <DialogOverlay class="fixed inset-0 z-50 bg-[rgb(0_0_0/0.32)]" />
      <DialogContent
        class="float fixed inset-x-0 z-50 mx-auto flex w-[calc(100vw-2rem)] flex-col rounded-lg bg-raised shadow-float outline-none max-md:bottom-4"
        :class="[
          'max-h-[85dvh]',
          wide ? 'max-w-2xl' : 'max-w-lg',
          top ? 'md:top-[12vh]' : 'md:top-[18vh] md:max-h-[79vh]',
        ]"
        :aria-describedby="description ? undefined : ''"
        @escape-key-down="isForInputMethod($event) && $event.preventDefault()"
        @open-auto-focus="focusFirst"
        @close-auto-focus="emit('closed', $event)"
      >
        <header :class="hideTitle ? 'sr-only' : 'flex items-start gap-3 px-5 pt-4 pb-3'">
          <DialogTitle class="min-w-0 flex-1 text-l font-semibold tracking-tight [overflow-wrap:anywhere]">{{ title }}</DialogTitle>
          <DialogClose
            v-if="!hideTitle"
            class="touch-square -mt-0.5 -me-2 inline-flex size-8 items-center justify-center rounded-md text-muted hover:bg-hover hover:text-text"
            :aria-label="$t('common.close')"
          >
            <X class="size-4.5" aria-hidden="true" />
          </DialogClose>
        </header>
        <DialogDescription v-if="description" class="px-5 pb-3 text-muted">{{ description }}</DialogDescription>
        <slot />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
