<script setup lang="ts">
import { DialogContent, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui'
import { useShell } from '@/features/layout/panels'
import LeftRail from './LeftRail.vue'

const shell = useShell()
</script>

<template>
  <DialogRoot v-model:open="shell.drawer">
    <DialogPortal>
      <DialogOverlay class="fixed inset-0 z-40 bg-[rgb(0_0_0/0.32)]" />
      <DialogContent class="fixed inset-y-0 start-0 z-50 w-72 max-w-[85vw] bg-sunken shadow-float outline-none" aria-describedby="">
        <DialogTitle class="sr-only">{{ $t('rail.label') }}</DialogTitle>
        <LeftRail />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
