<script setup lang="ts">
import { ListChecks, Menu, Pencil, Search, SquarePen } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import IconButton from '@/ui/IconButton.vue'
import { usePhone } from '@/ui/media'
import { useNewNote } from '@/features/actions/newNote'
import InboxLink from '@/features/inbox/InboxLink.vue'
import { boardOf } from '@/features/layout/board'
import { useFirstFrame } from '@/features/layout/firstFrame'
import { useShell } from '@/features/layout/panels'
import { useSession } from '@/data/session/store'
import { useCurrentList } from '@/data/cache/currentList'
import NotePage from '../note-page/NotePage.vue'
import { useListBeside } from './beside'
import NoteList from './NoteList.vue'

const BoardBeside = defineAsyncComponent(() => import('./BoardBeside.vue'))
const FirstSteps = defineAsyncComponent(() => import('./FirstSteps.vue'))
const DeviceStatus = defineAsyncComponent(() => import('@/features/device/DeviceStatus.vue'))
const TagDialog = defineAsyncComponent(() => import('@/features/tags/TagDialog.vue'))

const route = useRoute()
const currentList = useCurrentList()
const shell = useShell()
const phone = usePhone()
const firstFrame = useFirstFrame()
const newNote = useNewNote()
const session = useSession()
watch(route, () => currentList.follow(route), { immediate: true })
useListBeside()

/** The ids of the selected notes, while somebody selects. */
const selected = ref<string[]>()
const renaming = ref(false)
watch(() => currentList.filter, () => (selected.value = undefined))

const id = computed(() => (typeof route.params.id === 'string' ? route.params.id : ''))
const board = computed(() => (phone.value || !shell.boardWidth ? undefined : boardOf(route)))
const showList = computed(() => !id.value || (!phone.value && shell.listBeside && !board.value))
const showNote = computed(() => !phone.value || !!id.value)
</script>

<template>
  <div class="flex min-w-0 flex-1">
    <div
      v-if="showList"
      class="flex w-full flex-col border-line md:w-(--width) md:shrink-0 md:border-e"
      :style="{ '--width': `${shell.listWidth}px` }"
    >
      <header class="flex h-14 shrink-0 items-center gap-1 ps-5 pe-2">
        <IconButton v-if="!shell.railVisible" :label="$t('rail.open')" class="-ms-3" @click="shell.toggleRail">
          <Menu class="size-5" aria-hidden="true" />
        </IconButton>
        <h1 class="min-w-0 flex-1 truncate font-semibold">
          <bdi>{{ currentList.title }}</bdi>
        </h1>
        <template v-if="!shell.railVisible">
          <IconButton :label="$t('rail.search')" @click="shell.palette = true">
            <Search class="size-4.5" aria-hidden="true" />
          </IconButton>
          <InboxLink compact />
        </template>
        <IconButton v-if="currentList.filter.tag" :label="$t('tags.rename')" @click="renaming = true">
          <Pencil class="size-4.5" aria-hidden="true" />
        </IconButton>
        <IconButton v-if="currentList.filter.view !== 'trash'" :label="$t('list.select')" :pressed="!!selected" @click="selected = selected ? undefined : []">
          <ListChecks class="size-4.5" aria-hidden="true" />
        </IconButton>
        <IconButton :label="$t('rail.new')" keys="n" @click="newNote">
          <SquarePen class="size-4.5" aria-hidden="true" />
        </IconButton>
      </header>
      <NoteList v-if="firstFrame.isOver" v-model:selected="selected" :current-id="id" />
      <FirstSteps v-if="session.user?.role === 'owner' && currentList.filter.view === 'all' && !currentList.filter.tag" />
      <DeviceStatus v-if="currentList.filter.view === 'pinned'" class="shrink-0 border-t border-line px-4 py-3" />
      <TagDialog v-if="renaming" :rename="currentList.filter.tag" @close="renaming = false" />
    </div>
    <BoardBeside v-if="board" :id="board" :key="board" :style="{ width: `${shell.boardWidth}px` }" />
    <NotePage v-if="showNote" :id="id" :trashed="route.name === 'trash'" />
  </div>
</template>
