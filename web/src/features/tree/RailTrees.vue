<script setup lang="ts">
import { Plus } from '@lucide/vue'
import { computed, defineAsyncComponent, provide, ref } from 'vue'
import { useRoute } from 'vue-router'
import IconButton from '@/ui/IconButton.vue'
import { useSession } from '@/data/session/store'
import { treeUse } from './context'
import { useExpanded } from './expanded'
import NoteTree from './NoteTree.vue'
import { useOpening } from './opening'

const SpaceDialog = defineAsyncComponent(() => import('./SpaceDialog.vue'))
const session = useSession()
const route = useRoute()
const { isOpen, setOpen } = useExpanded()
const open = useOpening()
const naming = ref(false)
provide(treeUse, { rail: true, current: computed(() => (route.name === 'note' ? String(route.params.id) : null)), isOpen, setOpen, choose: ({ id }) => void open(id) })
</script>

<template>
  <NoteTree>
    <template #spaces>
      <IconButton v-if="session.can('share')" :label="$t('tree.space.new')" @click="naming = true"><Plus class="size-4" aria-hidden="true" /></IconButton>
    </template>
  </NoteTree>
  <SpaceDialog v-if="naming" @close="naming = false" />
</template>
