<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue'
import { ref } from 'vue'
import { RouterLink } from 'vue-router'

/** Points to a section of the workspace's settings, if it has one. Once hidden, it returns when `state` changes. */
const props = defineProps<{ section: 'backup' | 'sites' | 'certificate'; text: string; state: string }>()

const storageKey = `nw-hidden-notice-${props.section}`
const hidden = ref(localStorage.getItem(storageKey))

function hide(): void {
  hidden.value = props.state
  localStorage.setItem(storageKey, props.state)
}
</script>

<template>
  <aside
    v-if="hidden !== state"
    class="flex shrink-0 flex-wrap items-center justify-center gap-x-2 bg-warn-soft px-4 py-1.5 text-center text-s"
    :aria-label="$t(`settings.workspace.${section}`)"
  >
    <TriangleAlert class="size-4 shrink-0 text-warn max-md:hidden" aria-hidden="true" />
    <span>{{ text }}</span>
    <RouterLink
      v-if="section !== 'certificate'"
      :to="`/settings/workspace/${section}`"
      class="touch inline-flex items-center font-medium underline underline-offset-2"
    >
      {{ $t('settings.notice.details') }}
    </RouterLink>
    <button type="button" class="touch font-medium underline underline-offset-2" @click="hide">
      {{ $t('settings.notice.hide') }}
    </button>
  </aside>
</template>
