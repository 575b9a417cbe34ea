<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue'
import { locale } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import { hasCommand } from '@/ui/platform'
import { useSettings } from '../layout/settings'
import type { Board, Elements } from './board'

/** Excalidraw on the whole screen. It begins with what was not saved, or else with the drawing that `read` returns. */
const props = defineProps<{ unsaved?: Elements; read?(): Promise<Blob>; save(svg: string): Promise<void> }>()
const emit = defineEmits<{ changed: [elements: Elements]; closed: []; discarded: [] }>()
const { isDark } = useSettings()
const host = useTemplateRef('host')
const state = ref<'loading' | 'away' | 'notSaved' | 'empty' | 'saving' | 'ready'>('loading')
const isChanged = ref(!!props.unsaved)
const isDiscarding = ref(false)
let board: Board | undefined

async function open() {
  state.value = 'loading'
  try {
    // Excalidraw would load the second only to save, and there may be no network by then.
    const [{ elementsIn, showBoard }] = await Promise.all([import('./board'), import('./wholeFonts')])
    const elements = props.unsaved ?? (props.read ? await elementsIn(await props.read()) : [])
    if (!host.value) return
    board = showBoard(host.value, elements, { language: locale.value, isDark: isDark() }, (now) => {
      isChanged.value = true
      emit('changed', now)
    })
    state.value = 'ready'
  } catch {
    state.value = 'away'
  }
}

async function finish() {
  if (!board || state.value === 'saving') return
  state.value = 'saving'
  ;(document.activeElement as HTMLElement | null)?.blur() // that ends a text that is being typed
  try {
    const { svgOf } = await import('./board')
    const elements = board.elements()
    if (!isChanged.value || (!elements.length && !props.read)) return emit('discarded')
    if (!elements.length) return void (state.value = 'empty')
    await props.save(await svgOf(elements))
  } catch {
    state.value = 'notSaved'
  }
}

/** A drawing that could not be opened stays on the device. */
function cancel() {
  if (board && isChanged.value) isDiscarding.value = true
  else emit('closed')
}

/** The app's own keys would open something below this dialog. */
function press(event: KeyboardEvent) {
  if (!hasCommand(event) || !['s', 'k', '.'].includes(event.key)) return
  event.preventDefault()
  if (event.key === 's') void finish()
}

// A modal <dialog> would make Excalidraw's own dialogs inert, too.
const app = document.querySelector<HTMLElement>('#app')!
onMounted(() => {
  app.inert = true
  void open()
})
onBeforeUnmount(() => {
  app.inert = false
  board?.close()
})
</script>

<template>
  <Teleport to="body">
    <div
      role="dialog"
      aria-modal="true"
      :aria-label="$t('drawing.title')"
      class="fixed inset-0 z-40 flex flex-col bg-surface"
      @keydown.capture="press"
    >
      <div class="flex flex-wrap items-center gap-2 border-b border-line px-4 py-2">
        <h2 class="font-semibold">{{ $t('drawing.title') }}</h2>
        <p role="status" class="min-w-0 flex-1 text-s" :class="state === 'loading' ? 'text-muted' : 'text-danger'">
          <template v-if="state === 'loading'">{{ $t('common.loading') }}</template>
          <template v-else-if="state !== 'ready' && state !== 'saving'">{{ $t(`drawing.${state}`) }}</template>
        </p>
        <AppButton kind="quiet" @click="cancel">{{ $t('common.cancel') }}</AppButton>
        <AppButton v-if="state === 'away'" kind="primary" @click="open">{{ $t('common.retry') }}</AppButton>
        <AppButton v-else kind="primary" :busy="state === 'saving'" :disabled="state === 'loading'" @click="finish">
          {{ $t('drawing.save') }}
        </AppButton>
      </div>
      <div ref="host" class="min-h-0 flex-1" dir="ltr" />
    </div>
  </Teleport>
  <ConfirmDialog
    v-model:open="isDiscarding"
    :title="$t('drawing.discardTitle')"
    :body="$t('drawing.discardBody')"
    :confirm="$t('drawing.discard')"
    :action="async () => emit('discarded')"
  />
</template>
