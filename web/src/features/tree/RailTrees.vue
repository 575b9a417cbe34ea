<script setup lang="ts">
import { Plus } from '@lucide/vue'
import { computed, defineAsyncComponent, provide, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'
import IconButton from '@/ui/IconButton.vue'
import { useSession } from '@/data/session/store'
import { boardOf } from '../layout/board'
import { treeUse } from './context'
import { useExpanded } from './expanded'
import NoteTree from './NoteTree.vue'
import { useOpening } from './opening'
import { usePath, useCachedNote } from './queries'

const RowMenu = defineAsyncComponent(() => import('./RowMenu.vue'))
const SpaceDialog = defineAsyncComponent(() => import('./SpaceDialog.vue'))
const session = useSession()
const route = useRoute()
const { isOpen, setOpen } = useExpanded()
const open = useOpening()
const naming = ref(false)
const menu = shallowRef<{ item: NoteItem; x: number; y: number }>()
let menus = 0
/** The tree does not unfold for a card beside its board. */
const current = computed(() => (route.name === 'note' ? (boardOf(route) ?? String(route.params.id)) : null))
const note = useCachedNote(() => current.value, false)
const path = usePath(() => note.value)
provide(treeUse, {
  rail: true,
  current,
  trail: computed(() => (note.value ? [...path.value, note.value].map(({ id }) => id) : [])),
  isOpen,
  setOpen,
  choose: ({ id }) => void open(id),
  menu(item, x, y) {
    menus++
    menu.value = { item, x, y }
  },
})
</script>

<template>
  <NoteTree>
    <template #spaces>
      <IconButton v-if="session.can('share')" :label="$t('tree.space.new')" @click="naming = true"><Plus class="size-4" aria-hidden="true" /></IconButton>
    </template>
  </NoteTree>
  <RowMenu v-if="menu" :key="menus" v-bind="menu" @close="menu = undefined" />
  <SpaceDialog v-if="naming" @close="naming = false" />
</template>
