<script setup lang="ts">
import { railLimits, useSettings } from '@/features/layout/settings'

const settings = useSettings()

function set(width: number) {
  settings.saved.railWidth = Math.round(Math.min(railLimits.max, Math.max(railLimits.min, width)))
}

function drag(event: PointerEvent) {
  const handle = event.currentTarget as HTMLElement
  const from = event.clientX
  const width = settings.saved.railWidth
  const sign = getComputedStyle(handle).direction === 'rtl' ? -1 : 1
  handle.setPointerCapture(event.pointerId)
  const move = (e: PointerEvent) => set(width + sign * (e.clientX - from))
  handle.addEventListener('pointermove', move)
  handle.addEventListener('lostpointercapture', () => handle.removeEventListener('pointermove', move), { once: true })
}

function step(event: KeyboardEvent) {
  const by = { ArrowLeft: -16, ArrowRight: 16 }[event.key]
  if (by === undefined) return
  event.preventDefault()
  set(settings.saved.railWidth + by)
}
</script>

<template>
  <div
    role="separator"
    aria-orientation="vertical"
    tabindex="0"
    class="absolute inset-y-0 -end-1 z-10 w-2 cursor-col-resize touch-none hover:bg-line focus-visible:bg-accent"
    :aria-label="$t('rail.resize')"
    :aria-valuenow="settings.saved.railWidth"
    :aria-valuemin="railLimits.min"
    :aria-valuemax="railLimits.max"
    @pointerdown="drag"
    @keydown="step"
    @dblclick="set(260)"
  />
</template>
