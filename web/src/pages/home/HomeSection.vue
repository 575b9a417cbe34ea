<script setup lang="ts">
import { useId } from 'vue'
import { RouterLink, type RouteLocationRaw } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'
import NoteIcon from '@/features/tree/NoteIcon.vue'
import HitText from '../search/HitText.vue'

/** `all` leads to the whole list, of which `items` are the first. */
defineProps<{ title: string; items?: NoteItem[]; all?: { to: RouteLocationRaw; label: string } }>()
const heading = useId()
</script>

<template>
  <section class="mb-8" :aria-labelledby="heading">
    <div class="mb-1 flex items-center justify-between gap-3">
      <h2 :id="heading" class="font-semibold">{{ title }}</h2>
      <RouterLink v-if="all" :to="all.to" class="touch flex min-h-6 items-center text-s text-accent hover:underline">
        {{ all.label }}
      </RouterLink>
    </div>
    <ul v-if="items?.length" class="-mx-2.5">
      <li v-for="note in items" :key="note.id">
        <RouterLink :to="{ name: 'note', params: { id: note.id } }" class="row py-1.5">
          <NoteIcon :title="note.title" />
          <HitText :note="note" beside-icon />
        </RouterLink>
      </li>
    </ul>
    <slot />
  </section>
</template>
