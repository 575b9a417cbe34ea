<script setup lang="ts">
import { EyeOff, FileText, Pin, Tag, Trash2, Users } from '@lucide/vue'
import { computed, defineAsyncComponent, onMounted, ref, useTemplateRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useNewNote } from '@/features/actions/newNote'
import { useNoteList } from '@/data/cache/queries'
import { useSeen } from '@/data/cache/seen'
import { useCurrentList } from '@/data/cache/currentList'
import NoteRow from './NoteRow.vue'
import { useStableList } from './stableList'

const SelectionBar = defineAsyncComponent(() => import('./SelectionBar.vue'))

const props = defineProps<{ currentId: string }>()
/** The ids of the selected notes, while somebody selects. */
const selected = defineModel<string[]>('selected')
const currentList = useCurrentList()
const seen = useSeen()
const router = useRouter()
const newNote = useNewNote()
const { query, items } = useNoteList(computed(() => currentList.filter))

const held = ref(false)
const { shown, waiting, release } = useStableList(items, held)
const list = useTemplateRef('list')

const error = computed(() => (query.error.value instanceof ApiError ? query.error.value : undefined))
const isEmpty = computed(() => query.isSuccess.value && shown.value.length === 0 && !query.hasNextPage.value)
const emptyKind = computed(() => (currentList.filter.tag ? 'tag' : currentList.filter.view))
const icons = { all: FileText, mine: FileText, pinned: Pin, shared: Users, archived: EyeOff, trash: Trash2, tag: Tag }

function move(event: KeyboardEvent) {
  const step = { ArrowDown: 1, ArrowUp: -1, Home: -Infinity, End: Infinity }[event.key]
  if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return
  const rows = [...(list.value?.querySelectorAll<HTMLElement>('[data-list-item]') ?? [])]
  const at = rows.indexOf(document.activeElement as HTMLElement)
  const next = rows[Math.max(0, Math.min(rows.length - 1, at + step))]
  if (!next) return
  event.preventDefault()
  next.focus()
}

/** With Shift, all notes from the one before to this one follow it. */
let last: string | undefined
function select(id: string, { shiftKey }: MouseEvent) {
  const ids = shown.value.map((item) => item.id)
  const ends = [id, shiftKey && last && ids.includes(last) ? last : id].map((end) => ids.indexOf(end))
  const range = ids.slice(Math.min(...ends), Math.max(...ends) + 1)
  const others = selected.value!.filter((other) => !range.includes(other))
  selected.value = selected.value!.includes(id) ? others : [...others, ...range]
  last = id
}

/** Repeats the failed request: the next page, or the whole list. */
const retry = () => (query.isFetchNextPageError.value ? query.fetchNextPage() : query.refetch())

// Restores the scroll position: on a phone, opening a note removes the list.
const scroller = useTemplateRef('scroller')
const findPlace = () => scroller.value && (scroller.value.scrollTop = currentList.place())
onMounted(() => currentList.place() && findPlace()) // setting it forces a layout
watch(() => currentList.filter, findPlace, { flush: 'post' })

function onScroll(event: Event) {
  const { scrollTop, scrollHeight, clientHeight } = event.target as HTMLElement
  currentList.keepPlace(scrollTop)
  if (scrollHeight - scrollTop - clientHeight > 600) return
  if (query.hasNextPage.value && !query.isFetching.value && !query.isRefetchError.value) void query.fetchNextPage()
}

defineExpose({ focus: () => list.value?.querySelector<HTMLElement>('[data-list-item]')?.focus() })
</script>

<template>
  <section
    ref="list"
    class="flex min-h-0 flex-1 flex-col"
    :aria-label="$t('list.label')"
    @keydown="move"
    @pointerenter="held = $event.pointerType === 'mouse'"
    @pointerleave="held = false"
  >
    <SelectionBar v-if="selected" v-model="selected" :shown="shown" />
    <div class="relative min-h-0 flex-1">
      <Transition name="fade">
        <AppButton
          v-if="waiting"
          class="absolute inset-x-0 top-1 z-10 mx-auto w-fit shadow-float"
          @click="release"
          >{{ $t('list.fresh', waiting) }}</AppButton
        >
      </Transition>
      <div ref="scroller" class="scroll h-full px-2 pb-4" tabindex="-1" @scroll.passive="onScroll">
        <ErrorNote
          v-if="error && !items.length"
          :error="error"
          :title="$t('error.title.load')"
          :retry="retry"
          class="mx-2 mt-2"
        />
        <SkeletonLines v-else-if="query.isPending.value" :rows="6" />
        <EmptyState v-else-if="isEmpty" :icon="icons[emptyKind]" :text="$t(`list.empty.${emptyKind}`)">
          <AppButton v-if="emptyKind === 'all' || emptyKind === 'mine'" kind="primary" @click="newNote">{{ $t('list.write') }}</AppButton>
          <AppButton v-else @click="router.push({ name: 'all' })">{{ $t('list.showAll') }}</AppButton>
        </EmptyState>
        <ul v-else class="flex flex-col gap-px">
          <li v-for="item in shown" :key="item.id" class="flex">
            <label v-if="selected" class="touch-square flex shrink-0 px-3 pt-3.5">
              <input
                type="checkbox"
                class="size-4 accent-(--accent)"
                :checked="selected.includes(item.id)"
                :aria-label="item.title || $t('common.untitled')"
                @click="select(item.id, $event)"
              />
            </label>
            <NoteRow
              class="min-w-0 flex-1"
              :item="item"
              :current="item.id === props.currentId"
              :unread="item.id !== props.currentId && seen.isNew(item)"
              :trash="currentList.filter.view === 'trash'"
            />
          </li>
        </ul>
        <ErrorNote v-if="error && items.length" :error="error" :title="$t('error.title.load')" :retry="retry" class="m-2" />
        <p v-else-if="query.isFetchingNextPage.value" class="p-3 text-center text-s text-muted" role="status">{{ $t('common.loading') }}</p>
      </div>
    </div>
  </section>
</template>
