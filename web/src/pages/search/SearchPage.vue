<script setup lang="ts">
import { Search } from '@lucide/vue'
import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/vue-query'
import { computed, ref, watch } from 'vue'
import { type LocationQueryRaw, useRoute, useRouter } from 'vue-router'
import { everyPage } from '@/api/notes'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { periodOf } from '@/ui/dates'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { unique, useTags } from '@/data/cache/queries'
import PageFrame from '@/features/layout/PageFrame.vue'
import { usePeopleList } from '@/data/people/list'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { folded, type TagBranch } from '@/features/tags/folding'
import { verificationStates } from '@/features/trust/state'
import { exclusionsIn, quotedList } from './exclusions'
import { findNotes } from './find'
import HitText from './HitText.vue'
import { placeOf } from './place'

const { notes } = useRuntime()
const route = useRoute()
const router = useRouter()

const text = ref('')
const search = (query: LocationQueryRaw) => void router.replace({ query })
/** The page's address has the whole search, so that it can be shared and the back button returns to it. */
const parameter = (name: string) =>
  computed({
    get: () => String(route.query[name] ?? ''),
    set: (value) => search({ ...route.query, q: text.value.trim() || undefined, [name]: value || undefined }),
  })
const [q, below, tag, author, from, to] = [parameter('q'), parameter('below'), parameter('tag'), parameter('author'), parameter('from'), parameter('to')]
const verification = parameter('verification')
watch(q, (now) => (text.value = now), { immediate: true })
const exclusions = computed(() => exclusionsIn(q.value))
const inTrash = computed(() => below.value === 'trash')

const filter = computed(() => {
  const period = periodOf(from.value, to.value)
  return {
    ...(inTrash.value ? { view: 'trash' as const } : { below: below.value || undefined }),
    ...(tag.value ? { tag: tag.value, includeSubtags: true } : {}),
    author: author.value || undefined,
    verification: verificationStates.find((state) => state === verification.value),
    changedSince: period.from,
    changedBefore: period.to,
  }
})
const filtered = computed(() => Object.values(filter.value).some(Boolean))
const list = useInfiniteQuery({
  queryKey: computed(() => [...keys.results, q.value, filter.value]),
  queryFn: ({ pageParam, signal }) =>
    findNotes(notes, { ...filter.value, q: q.value || undefined, cursor: pageParam, limit: 20 }, signal),
  initialPageParam: undefined as string | undefined,
  getNextPageParam: (page) => page.nextCursor ?? undefined,
  placeholderData: keepPreviousData,
  staleTime: 0,
})
const hits = computed(() => unique(list.data.value?.pages.flatMap((page) => page.items) ?? []))
const firstPage = computed(() => list.data.value?.pages[0])
const corrections = computed(() => firstPage.value?.corrections ?? [])
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))

const flattened = (all: TagBranch[]): TagBranch[] => all.flatMap((one) => [one, ...flattened(one.below)])
const usedTags = useTags().data
const tags = computed(() => flattened(folded(usedTags.value ?? [])))
const treeFilter = { parent: 'none', hasChildren: true, includeArchived: true, limit: 100 }
const { data: trees } = useQuery({
  queryKey: [...keys.results, 'trees'],
  queryFn: ({ signal }) => everyPage((cursor) => notes.list({ ...treeFilter, cursor }, signal)),
  staleTime: 0,
})
/** The authors of all hits so far, and the first page of people. They stay on offer when a filter hides their notes. */
const authors = ref(new Map<string, string>())
watch(hits, (now) => now.forEach(({ createdBy }) => authors.value.set(createdBy.id, createdBy.name)), { immediate: true })
watch(usePeopleList(() => ({ q: '' }), () => true).found, (now) => now.forEach(({ id, name }) => authors.value.set(id, name)), { immediate: true })
</script>

<template>
  <PageFrame :title="$t('rail.search')">
    <form role="search" class="mb-6 grid grid-cols-2 gap-3 sm:grid-cols-6" @submit.prevent="q = text.trim()">
      <div class="col-span-full flex gap-2">
        <input v-model="text" type="search" class="field min-w-0 flex-1" maxlength="200" :aria-label="$t('results.words')" aria-describedby="search-help" />
        <AppButton type="submit" kind="primary">{{ $t('rail.search') }}</AppButton>
      </div>
      <p id="search-help" class="col-span-full -mt-1 text-s text-muted">{{ $t('results.help') }}</p>
      <label class="col-span-2 flex min-w-0 flex-col gap-1">
        <span class="font-medium">{{ $t('results.below') }}</span>
        <select v-model="below" class="field">
          <option value="">{{ $t('results.everywhere') }}</option>
          <option v-for="{ id, title } in trees" :key="id" :value="id">{{ title || $t('common.untitled') }}</option>
          <option value="trash">{{ $t('views.trash') }}</option>
        </select>
      </label>
      <label class="flex min-w-0 flex-col gap-1 sm:col-span-2">
        <span class="font-medium">{{ $t('results.tag') }}</span>
        <select v-model="tag" class="field">
          <option value="">{{ $t('results.anyTag') }}</option>
          <option v-for="one in tags" :key="one.tag">{{ one.tag }}</option>
        </select>
      </label>
      <label class="flex min-w-0 flex-col gap-1 sm:col-span-2">
        <span class="font-medium">{{ $t('results.author') }}</span>
        <select v-model="author" class="field">
          <option value="">{{ $t('results.anybody') }}</option>
          <option v-for="[id, name] in [...authors].sort((a, b) => a[1].localeCompare(b[1]))" :key="id" :value="id">{{ name }}</option>
        </select>
      </label>
      <label class="flex min-w-0 flex-col gap-1 sm:col-span-2">
        <span class="font-medium">{{ $t('results.from') }}</span>
        <input v-model="from" type="date" class="field" :max="to" />
      </label>
      <label class="flex min-w-0 flex-col gap-1 sm:col-span-2">
        <span class="font-medium">{{ $t('results.to') }}</span>
        <input v-model="to" type="date" class="field" :min="from" />
      </label>
      <label class="col-span-2 flex min-w-0 flex-col gap-1">
        <span class="font-medium">{{ $t('noteView.builtIn.verification') }}</span>
        <select v-model="verification" class="field">
          <option value="">{{ $t('trust.anyState') }}</option>
          <option v-for="state in verificationStates" :key="state" :value="state">
            {{ $t(`trust.state.${state}`) }}
          </option>
        </select>
      </label>
    </form>
    <div role="status">
      <p v-for="one in corrections" :key="one.typed" class="mb-3 text-muted">{{ $t('results.corrected', one) }}</p>
      <p v-if="firstPage?.isFromDevice" class="mb-3 text-muted">{{ $t('device.search') }}</p>
      <p v-if="firstPage?.indexBehind" class="mb-3 text-muted">{{ $t('search.behind') }}</p>
      <p v-if="firstPage?.truncated" class="mb-3 text-muted">{{ $t('search.truncated') }}</p>
      <p v-if="exclusions" class="mb-3 text-muted">
        {{ $t('search.excluded', { words: quotedList(exclusions.words) }) }}
        <button type="button" class="text-accent underline" @click="q = exclusions.literal">
          {{ $t('search.instead', { query: exclusions.literal }) }}
        </button>
      </p>
    </div>
    <ErrorNote v-if="error" :error="error" :title="$t('search.failed')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="5" />
    <EmptyState
      v-else-if="!hits.length"
      :icon="Search"
      :text="filtered || exclusions || !q ? $t('results.none') : $t('search.none', { q })"
    >
      <AppButton v-if="filtered" @click="search({ q: text.trim() })">{{ $t('results.reset') }}</AppButton>
      <AppButton v-else-if="q" @click="below = 'trash'">{{ $t('search.trash') }}</AppButton>
    </EmptyState>
    <template v-else>
      <ul class="-mx-2.5" :aria-label="$t('results.title')" :aria-busy="list.isPlaceholderData.value || undefined">
        <li v-for="note in hits" :key="note.id">
          <RouterLink :to="placeOf(note)" class="row py-2.5"><HitText :note="note" /></RouterLink>
        </li>
      </ul>
      <AppButton v-if="list.hasNextPage.value" class="mt-4" :busy="list.isFetchingNextPage.value" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
    </template>
  </PageFrame>
</template>
