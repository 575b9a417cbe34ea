<script setup lang="ts">
import { ref, useId } from 'vue'
import { sections } from '@/data/cache/tree'
import { useTree } from './context'
import { useDropOnTop } from './drag'
import { moveFocus } from './keyboard'
import TreeLevel from './TreeLevel.vue'

/** All trees of the person. Each section is one stop of the Tab key; the arrow keys go through all of them. */
const tree = useTree()
const id = useId()
const empty = ref<Record<string, boolean>>({})
const top = useDropOnTop()
</script>

<template>
  <div @keydown="moveFocus">
    <section v-for="section in sections" v-show="!empty[section] || (tree.rail && section !== 'shared')" :key="section" class="mt-4" :data-test="section">
      <header
        class="flex min-h-8 items-center rounded-md ps-2.5"
        :class="section === 'private' && top.over.value && 'bg-accent-soft'"
        v-on="tree.rail && section === 'private' ? top.handlers : {}"
      >
        <h2 :id="`${id}-${section}`" class="flex-1 text-s font-medium text-muted">{{ $t(`tree.sections.${section}`) }}</h2>
        <slot :name="section" />
      </header>
      <TreeLevel
        :of="section"
        :depth="0"
        :labelled-by="`${id}-${section}`"
        :seems-private="section === 'private'"
        @empty="empty[section] = $event"
      />
      <p v-if="empty[section] && section !== 'shared'" class="px-2.5 text-s text-muted">{{ $t(`tree.empty.${section}`) }}</p>
    </section>
  </div>
</template>
