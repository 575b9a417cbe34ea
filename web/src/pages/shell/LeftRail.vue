<script setup lang="ts">
import { Clock, CloudUpload, EyeOff, House, ListTodo, PanelLeftClose, Pin, Plus, Search, Trash2 } from '@lucide/vue'
import { computed, ref } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import IconButton from '@/ui/IconButton.vue'
import { useMedia } from '@/ui/media'
import { withCommand } from '@/ui/platform'
import { useEditing } from '@/data/saving/store'
import InboxLink from '@/features/inbox/InboxLink.vue'
import { useNewNote } from '@/features/actions/newNote'
import { useTags } from '@/data/cache/queries'
import { useCurrentList } from '@/data/cache/currentList'
import { useWorkspace } from '@/data/session/workspace'
import { folded } from '@/features/tags/folding'
import TagRows from '@/features/tags/TagRows.vue'
import RailTrees from '@/features/tree/RailTrees.vue'
import TemplateMenu from '@/features/tree/TemplateMenu.vue'
import { useShell } from '@/features/layout/panels'
import AccountMenu from './AccountMenu.vue'

const shell = useShell()
const currentList = useCurrentList()
const editing = useEditing()
const route = useRoute()
const newNote = useNewNote()
const workspace = useWorkspace()
const tags = useTags()
/** Home, Inbox and Tasks stay in place, unless that leaves no room for the rest. */
const short = useMedia('(max-height: 500px)')
const isScrolled = ref(false)

const views = [
  { view: 'all', icon: Clock },
  { view: 'pinned', icon: Pin },
] as const
const later = [
  { view: 'archived', icon: EyeOff },
  { view: 'trash', icon: Trash2 },
] as const

const inNotes = computed(() => route.meta.view !== undefined || (route.name === 'note' && shell.listBeside))
const isCurrent = (view: string) => inNotes.value && !currentList.filter.tag && currentList.filter.view === view
const tagTree = computed(() => folded(tags.data.value ?? []))
const current = 'bg-accent-soft font-medium'
/** A note that is being saved needs no warning. */
const stuck = computed(() => editing.unsent.filter(({ state }) => state !== 'saving'))
const firstUnsent = computed(() => stuck.value[0])

function search() {
  shell.drawer = false
  shell.palette = true
}
function write() {
  shell.drawer = false
  void newNote()
}
</script>

<template>
  <div class="flex h-full flex-col">
    <div class="flex h-14 shrink-0 items-center gap-2 ps-4 pe-2">
      <img src="/icon.svg" alt="" width="22" height="22" />
      <p class="min-w-0 flex-1 truncate font-semibold tracking-tight">
        <bdi>{{ workspace.data.value?.title ?? '\u00a0' }}</bdi>
      </p>
      <IconButton :label="$t('rail.toggle')" :keys="withCommand('.')" @click="shell.toggleRail">
        <PanelLeftClose class="size-4.5 rtl:-scale-x-100" aria-hidden="true" />
      </IconButton>
    </div>

    <div class="flex flex-col gap-px px-2 pb-3">
      <button type="button" class="row text-muted" @click="search">
        <Search class="size-4.5 shrink-0" aria-hidden="true" />
        <span class="flex-1">{{ $t('rail.search') }}</span>
        <kbd class="font-sans text-s max-md:hidden" aria-hidden="true">{{ withCommand('K') }}</kbd>
      </button>
      <div class="flex items-center">
        <button type="button" class="row flex-1 font-medium text-accent" @click="write">
          <Plus class="size-4.5 shrink-0" aria-hidden="true" />
          <span class="flex-1">{{ $t('rail.new') }}</span>
          <kbd class="font-sans text-s font-normal text-muted max-md:hidden" aria-hidden="true">n</kbd>
        </button>
        <TemplateMenu />
      </div>
    </div>

    <nav class="flex min-h-0 flex-1 flex-col" :class="{ scroll: short }" :aria-label="$t('views.label')">
      <ul class="flex shrink-0 flex-col gap-px px-2 pb-px">
        <li>
          <RouterLink :to="{ name: 'home' }" class="row" :exact-active-class="current">
            <House class="size-4.5 shrink-0 text-muted" aria-hidden="true" />{{ $t('views.home') }}
          </RouterLink>
        </li>
        <li><InboxLink /></li>
        <li>
          <RouterLink :to="{ name: 'tasks' }" class="row" :active-class="current">
            <ListTodo class="size-4.5 shrink-0 text-muted" aria-hidden="true" />{{ $t('views.tasks') }}
          </RouterLink>
        </li>
      </ul>
      <div
        class="-mt-px border-t px-2 pb-4"
        :class="[!short && 'scroll min-h-0 flex-1', isScrolled ? 'border-line' : 'border-transparent']"
        @scroll.passive="isScrolled = ($event.target as HTMLElement).scrollTop > 0"
      >
        <ul class="flex flex-col gap-px">
          <li v-for="{ view, icon } in views" :key="view">
            <RouterLink :to="{ name: view }" class="row" :class="isCurrent(view) && current" :aria-current="isCurrent(view) ? 'page' : undefined">
              <component :is="icon" class="size-4.5 shrink-0 text-muted" aria-hidden="true" />{{ $t(`views.${view}`) }}
            </RouterLink>
          </li>
        </ul>
        <RailTrees />
        <template v-if="tags.data.value?.length || tags.isLoadingError.value">
          <h2 class="mt-5 mb-1 px-2.5 text-s font-medium text-muted">{{ $t('views.tags') }}</h2>
          <p v-if="tags.isLoadingError.value" class="px-2.5 text-s">
            {{ $t('error.title.load') }}.
            <button type="button" class="touch font-medium underline underline-offset-2" @click="tags.refetch()">{{ $t('common.retry') }}</button>
          </p>
          <TagRows :tags="tagTree" :current="inNotes ? currentList.filter.tag : undefined" />
        </template>
        <!-- Shown only after the tags have loaded, so that they do not push it down. -->
        <ul v-if="!tags.isPending.value" class="mt-5 flex flex-col gap-px">
          <li v-for="{ view, icon } in later" :key="view">
            <RouterLink :to="{ name: view }" class="row" :class="isCurrent(view) && current" :aria-current="isCurrent(view) ? 'page' : undefined">
              <component :is="icon" class="size-4.5 shrink-0 text-muted" aria-hidden="true" />{{ $t(`views.${view}`) }}
            </RouterLink>
          </li>
        </ul>
      </div>
    </nav>

    <RouterLink
      v-if="firstUnsent"
      :to="{ name: 'note', params: { id: firstUnsent.id ?? firstUnsent.key } }"
      class="row mx-2 mb-1 text-s text-warn"
    >
      <CloudUpload class="size-4.5 shrink-0" aria-hidden="true" />{{ $t('rail.unsent', stuck.length) }}
    </RouterLink>
    <AccountMenu />
  </div>
</template>
