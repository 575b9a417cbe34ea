<script setup lang="ts">
import { Menu, SquarePen } from '@lucide/vue'
import { computed, watch } from 'vue'
import { useRoute } from 'vue-router'
import IconButton from '@/ui/IconButton.vue'
import { usePhone } from '@/ui/media'
import { useNewNote } from '../actions/newNote'
import NotePage from '../note-page/NotePage.vue'
import { useShell } from '../layout/panels'
import NoteList from './NoteList.vue'
import { useCurrentList } from '../cache/currentList'

const route = useRoute()
const currentList = useCurrentList()
const shell = useShell()
const phone = usePhone()
const newNote = useNewNote()
watch(route, () => currentList.follow(route), { immediate: true })

const id = computed(() => (typeof route.params.id === 'string' ? route.params.id : ''))
const showList = computed(() => !phone.value || !id.value)
const showNote = computed(() => !phone.value || !!id.value)
</script>

<template>
  <div class="flex min-w-0 flex-1">
    <div v-if="showList" class="flex w-full flex-col border-line md:w-[clamp(18.75rem,24vw,22.5rem)] md:shrink-0 md:border-e">
      <header class="flex h-14 shrink-0 items-center gap-1 ps-5 pe-2">
        <IconButton v-if="!shell.railVisible" :label="$t('rail.open')" class="-ms-3" @click="shell.toggleRail">
          <Menu class="size-5" aria-hidden="true" />
        </IconButton>
        <h1 class="min-w-0 flex-1 truncate font-semibold">
          <bdi>{{ currentList.title }}</bdi>
        </h1>
        <IconButton :label="$t('rail.new')" keys="n" @click="newNote">
          <SquarePen class="size-4.5" aria-hidden="true" />
        </IconButton>
      </header>
      <NoteList :current-id="id" />
    </div>
    <NotePage v-if="showNote" :id="id" :trashed="route.name === 'trash'" />
  </div>
</template>
