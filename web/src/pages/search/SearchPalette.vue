<script setup lang="ts">
import { Search, Trash2 } from '@lucide/vue'
import { useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import AppDialog from '@/ui/AppDialog.vue'
import { useChoice } from '@/ui/choice'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import { useOpenedNotes } from '@/data/cache/opened'
import { unique } from '@/data/cache/queries'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import { hasTyped } from '@/ui/fold'
import NoteIcon from '@/features/tree/NoteIcon.vue'
import { useCommands, type Command } from './commands'
import { exclusionsIn, quotedList } from './exclusions'
import { findNotes } from './find'
import HitText from './HitText.vue'
import { knownByTitle } from './knownTitles'
import { placeOf } from './place'

type Entry = { kind: 'note'; id: string; note: NoteItem } | { kind: 'command'; id: string; command: Command }

/**
 * Milliseconds without a letter before a search starts: three times as long as the last one took, within these limits.
 * So a quick server searches for nearly every letter, and a busy one only when the person has finished.
 */
const [shortestPause, longestPause] = [120, 280]
let pause = shortestPause
const maxHits = 8

const open = defineModel<boolean>('open', { required: true })
const { notes } = useRuntime()
const client = useQueryClient()
const router = useRouter()
const notices = useNotices()
const commands = useCommands()
const text = ref('')
/** The query: the text after a pause in typing. */
const wanted = ref('')
const list = useTemplateRef('list')
let timer: ReturnType<typeof setTimeout>

const search = () => (wanted.value = text.value.trim().slice(0, 200))
watch(text, () => {
  clearTimeout(timer)
  timer = setTimeout(search, pause)
})
watch(open, (now) => !now && (text.value = wanted.value = ''))

const isFromDevice = ref(false)
const opened = useOpenedNotes(open)
/** Before a letter is typed, these are offered. Without any, the notes that changed last are. */
const lastOpened = computed(() =>
  text.value.trim() ? [] : opened.items.value.filter(({ id }) => id !== router.currentRoute.value.params.id),
)
const query = useQuery<NoteItem[]>({
  queryKey: computed(() => keys.search(wanted.value, 'best')),
  queryFn: async ({ signal }) => {
    const q = wanted.value || undefined
    const began = performance.now()
    const page = await findNotes(notes, { q, limit: q ? maxHits : 6 }, signal).finally(() => {
      if (q) pause = Math.min(Math.max(3 * (performance.now() - began), shortestPause), longestPause)
    })
    isFromDevice.value = !!page.isFromDevice
    return page.items
  },
  enabled: open,
  placeholderData: (before: NoteItem[] | undefined) => before,
  staleTime: 0,
  gcTime: 60_000,
  // The search knows new text a moment after it was saved.
  refetchInterval: ({ state }) => (wanted.value && state.data?.length === 0 ? 2_000 : false),
})
const error = computed(() =>
  query.error.value instanceof ApiError && !lastOpened.value.length ? query.error.value : undefined,
)
const notesTitle = computed(() => (lastOpened.value.length ? 'home.opened' : 'search.recent'))
const answered = computed(
  () => wanted.value === text.value.trim() && query.isSuccess.value && !query.isPlaceholderData.value,
)
const known = computed(() => knownByTitle(client, text.value))
/** Until the server answers, matching titles stand above the results from before. */
const found = computed<NoteItem[]>(() => {
  const results = query.data.value ?? []
  if (lastOpened.value.length) return lastOpened.value.slice(0, 6)
  if (answered.value) return withHeld(results)
  return unique([...known.value, ...results]).slice(0, maxHits)
})
/** The note that the person has moved to keeps its place when the hits arrive. */
function withHeld(results: NoteItem[]): NoteItem[] {
  const { item: entry, index } = held.value ?? {}
  if (entry?.kind !== 'note') return results
  const note = [...results, ...known.value].find(({ id }) => id === entry.id)
  const others = results.filter((other) => other !== note)
  return note ? [...others.slice(0, index), note, ...others.slice(index)] : results
}
const matching = computed(() => {
  const q = text.value.trim()
  const words = q.split(/\s+/)
  const named = commands.value.filter((command) => words.every((word) => hasTyped(command.label, word)))
  const all = { id: 'results', label: t('search.all'), icon: Search, run: () => router.push({ name: 'search', query: { q } }) }
  return q && found.value.length ? [all, ...named] : named
})
const exclusions = computed(() => exclusionsIn(wanted.value))
/** Other ways to search. They wait for the results, so that an early Enter opens the first hit. */
const alternatives = computed(() => {
  const q = wanted.value
  const all: Command[] = []
  if (!q || !answered.value) return all
  if (exclusions.value) {
    const { literal } = exclusions.value
    const run = () => router.push({ name: 'search', query: { q: literal } })
    all.push({ id: 'literal', label: t('search.instead', { query: literal }), icon: Search, run })
  }
  if (!found.value.length || router.currentRoute.value.name === 'trash') {
    const run = () => router.push({ name: 'search', query: { q, below: 'trash' } })
    all.push({ id: 'search-trash', label: t('search.trash'), icon: Trash2, run })
  }
  return all
})
const offered = computed(() => [...matching.value, ...alternatives.value])
const entries = computed<Entry[]>(() => [
  ...found.value.map((note) => ({ kind: 'note' as const, id: note.id, note })),
  ...offered.value.map((command) => ({ kind: 'command' as const, id: command.id, command })),
])
const { active, held, moveTo, onKey } = useChoice<Entry>(entries, chooseOrWait, ({ id }) => id)
watch([text, open], () => (held.value = undefined))
const settled = computed(() => wanted.value === text.value.trim() && !query.isFetching.value)
watch([settled, found], () => {
  if (settled.value && wanted.value) notices.say(t('search.count', found.value.length))
})

/** Enter was pressed before the results arrived: open the first one when they do. */
const openFirst = ref(false)
watch(text, () => (openFirst.value = false))
watch(settled, (now) => {
  const first = entries.value[0]
  if (now && open.value && openFirst.value && first) void choose(first)
})

function chooseOrWait(entry: Entry): unknown {
  const isMeant =
    entry.kind === 'command' || active.value > 0 || lastOpened.value.length > 0 || entry.id === known.value[0]?.id
  if (settled.value || isMeant) return choose(entry)
  openFirst.value = true
  return search()
}
watch(active, async () => {
  await nextTick()
  list.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' })
})

async function choose(entry: Entry) {
  open.value = false
  await nextTick()
  if (entry.kind === 'command') return entry.command.run()
  const place = router.resolve(placeOf(entry.note))
  if (place.fullPath !== router.currentRoute.value.fullPath) return router.push(place)
  await router.replace(place.path) // only a changed address scrolls
  await nextTick()
  return router.replace(place)
}
</script>

<template>
  <AppDialog v-model:open="open" :title="$t('search.title')" hide-title wide top>
    <div class="flex items-center gap-3 border-b border-line px-4">
      <Search class="size-5 shrink-0 text-muted" aria-hidden="true" />
      <input
        v-model="text"
        class="h-13 min-w-0 flex-1 bg-transparent text-[1rem] outline-none"
        role="combobox"
        autocomplete="off"
        spellcheck="false"
        maxlength="200"
        :aria-label="$t('search.title')"
        :placeholder="$t('search.placeholder')"
        aria-autocomplete="list"
        aria-controls="palette-entries"
        :aria-expanded="entries.length > 0"
        :aria-activedescendant="entries.length ? `palette-${active}` : undefined"
        @keydown="onKey"
      />
    </div>
    <div ref="list" class="scroll min-h-0 flex-1 p-2">
      <ErrorNote v-if="error" :error="error" :title="$t('search.failed')" :retry="query.refetch" class="m-1" />
      <p v-else-if="exclusions" class="px-3 py-3 text-muted">
        {{ $t('search.excluded', { words: quotedList(exclusions.words) }) }}
      </p>
      <p v-else-if="settled && wanted && !found.length" class="px-3 py-3 text-muted">{{ $t('search.none', { q: wanted }) }}</p>
      <p v-if="isFromDevice && wanted && !error" class="px-3 py-2 text-s text-muted">{{ $t('device.search') }}</p>
      <div id="palette-entries" role="listbox" :aria-label="$t('search.title')">
        <template v-for="(entry, index) in entries" :key="`${entry.kind}-${entry.id}`">
          <p
            v-if="index === 0 || entries[index - 1]?.kind !== entry.kind"
            role="presentation"
            class="px-3 pt-2 pb-1 text-s font-medium text-muted"
          >
            {{ entry.kind === 'command' ? $t('search.commands') : $t(text ? 'search.notes' : notesTitle) }}
          </p>
          <div
            :id="`palette-${index}`"
            role="option"
            :aria-selected="index === active"
            class="row cursor-pointer"
            :class="index === active && 'bg-accent-soft'"
            @pointermove="moveTo(index)"
            @click="choose(entry)"
          >
            <template v-if="entry.kind === 'note'">
              <NoteIcon :title="entry.note.title" />
              <HitText :note="entry.note" beside-icon clipped />
            </template>
            <template v-else>
              <component :is="entry.command.icon" class="size-4.5 shrink-0 text-muted" aria-hidden="true" />{{ entry.command.label }}
            </template>
          </div>
        </template>
      </div>
    </div>
    <footer class="border-t border-line px-4 py-2 text-s text-muted max-md:hidden">{{ $t('search.hint') }}</footer>
  </AppDialog>
</template>
