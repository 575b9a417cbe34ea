<script setup lang="ts">
import { Menu } from '@lucide/vue'
import { useTemplateRef, watchEffect } from 'vue'
import { t } from '@/i18n'
import IconButton from '@/ui/IconButton.vue'
import { usePagePlace } from '../place/page'
import { useShell } from './panels'

const props = defineProps<{ title: string }>()
const shell = useShell()
usePagePlace(useTemplateRef<HTMLElement>('pane'))
watchEffect(() => (document.title = `${props.title} · ${t('app.name')}`))
</script>

<template>
  <main id="note" ref="pane" tabindex="-1" class="scroll min-w-0 flex-1 outline-none">
    <div class="mx-auto max-w-[44rem] px-5 pt-3 pb-24 md:px-8 md:pt-10">
      <div class="mb-8 flex items-center gap-1">
        <IconButton v-if="!shell.railVisible" :label="$t('rail.open')" class="-ms-2" @click="shell.toggleRail"><Menu class="size-5" aria-hidden="true" /></IconButton>
        <h1 class="text-xl font-bold tracking-tight">{{ title }}</h1>
        <div v-if="$slots.actions" class="ms-auto flex items-center gap-1"><slot name="actions" /></div>
      </div>
      <slot />
    </div>
  </main>
</template>
