<script setup lang="ts">
import { ChevronRight, Hash } from '@lucide/vue'
import { RouterLink } from 'vue-router'
import { tagKey, tagLocation, uncounted } from '@/data/cache/tags'
import { useExpanded } from '../tree/expanded'
import type { TagBranch } from './folding'

defineProps<{ tags: TagBranch[]; current?: string }>()
const expanded = useExpanded()
const isOpen = (tag: string) => expanded.isOpen(`#${tagKey(tag)}`)
const toggle = (tag: string) => expanded.setOpen(`#${tagKey(tag)}`, !isOpen(tag))
</script>

<template>
  <ul class="flex flex-col gap-px">
    <li v-for="{ tag, name, notes, below } in tags" :key="tag">
      <div class="flex items-center">
        <button
          v-if="below.length"
          type="button"
          class="row touch-square shrink-0 text-muted"
          :aria-label="$t('tags.below', { tag })"
          :aria-expanded="isOpen(tag)"
          @click="toggle(tag)"
        >
          <ChevronRight class="size-4.5" :class="isOpen(tag) ? 'rotate-90' : 'rtl:-scale-x-100'" aria-hidden="true" />
        </button>
        <RouterLink
          :to="tagLocation(tag)"
          class="row min-w-0 flex-1"
          :class="[current === tag && 'bg-accent-soft font-medium', !!below.length && 'ps-0!']"
          :aria-current="current === tag ? 'page' : undefined"
        >
          <Hash v-if="!below.length" class="size-4.5 shrink-0 text-muted" aria-hidden="true" />
          <bdi class="min-w-0 flex-1 truncate">{{ name }}</bdi>
          <!-- A note can have several tags of a branch, so their numbers cannot be added up. -->
          <span v-if="notes !== uncounted && !below.length" class="text-s text-muted tabular-nums">{{ notes }}</span>
        </RouterLink>
      </div>
      <TagRows v-if="below.length && isOpen(tag)" :tags="below" :current="current" class="ps-3" />
    </li>
  </ul>
</template>
