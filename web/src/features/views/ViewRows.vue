<script setup lang="ts">
import { keepPreviousData, useQuery } from '@tanstack/vue-query'
import { computed, defineAsyncComponent, onBeforeUnmount, reactive, shallowRef, watch, watchEffect } from 'vue'
import { RouterLink, useRouter } from 'vue-router'
import type { Note, PropertyOffer, Row, RowList } from '@/api/gen/note'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useMinute } from '@/ui/minute'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { today } from '@/lib/markdown/day'
import type { Settings, Sort, View } from '@/lib/properties/view'
import { keys } from '@/data/runtime/keys'
import { useProperties } from '../properties/store'
import { canAddRows, useCachedNote } from '../tree/queries'
import { useCardLink } from './address'
import { useRowEditing } from './editing'
import { daysOf } from './month'
import { shownViews, type ViewOwner } from './mount'
import { markdownOfRows } from './paper'
import { type Column, firstRows, type Placement, readRows, type Wanted, withPlacement } from './rows'
import { provideTemplates } from './templates'
import ViewBoard from './ViewBoard.vue'
import ViewTable from './ViewTable.vue'

const ViewCalendar = defineAsyncComponent(() => import('./ViewCalendar.vue'))

/** Reads the rows of a view, and keeps them current. */
const props = defineProps<{
  view: View
  source: string
  owner: ViewOwner
  offers: PropertyOffer[]
  sharedOffers: PropertyOffer[]
  month?: string
  apply?(settings: Partial<Settings>): void
}>()
const emit = defineEmits<{ rename: [property: string, value: string]; sort: [sort: Sort[]]; turn: [month?: string] }>()
const now = useMinute()
const store = useProperties()
const router = useRouter()
const cardLink = useCardLink()
const sourceId = () => props.view.from?.id ?? props.owner.id
const editing = useRowEditing(sourceId, () => props.offers, show)
const month = computed(() => props.month ?? today(now.value).slice(0, 7))
const more = reactive<Wanted>({ rows: firstRows, cards: [] })
const wanted = computed((): Wanted => {
  const days = props.view.date ? daysOf(month.value) : undefined
  return { ...more, days: days && [days[0]!, days.at(-1)!] }
})
const nothing: RowList = { items: [], count: 0, nextCursor: null }

const { data, error, refetch } = useQuery({
  queryKey: computed(() => {
    const { from, filters, sort, groupBy, date, limit } = props.view
    const asked = [from, filters, sort, groupBy, date, limit, wanted.value, today(now.value)]
    return [...keys.rows, sourceId(), JSON.stringify(asked)]
  }),
  queryFn: ({ signal }) => (sourceId() ? readRows(store.api, sourceId()!, props.view, wanted.value, signal) : nothing),
  placeholderData: keepPreviousData,
})

const isClosed = computed(() => !!error.value && apiErrorOf(error.value).status === 404)

function withChanges(row: Row): Row {
  const recent = store.changesAfter(row.id, row.version).map(({ name, value = '' }) => [name, value] as const)
  return recent.length ? { ...row, properties: { ...row.properties, ...Object.fromEntries(recent) } } : row
}
/** The moves that the list does not have yet. */
const placements = shallowRef<Placement[]>([])
const rows = computed(() => placements.value.reduce(withPlacement, data.value?.items.map(withChanges) ?? []))
const other = useCachedNote(() => (sourceId() === props.owner.id || !data.value ? undefined : sourceId()), true)
const canAdd = computed(() => {
  if (sourceId() === props.owner.id) return props.owner.canEdit && !!props.owner.id
  return canAddRows(other.value)
})
provideTemplates(() => (canAdd.value ? sourceId() : undefined))

/** The notes that the person has added here. One may be a row at first, until its properties are indexed. */
const added = shallowRef<Note[]>([])
const unseen = computed(() => added.value.filter(({ id }) => !rows.value.some((row) => row.id === id)))
watch(
  () => JSON.stringify([props.view, month.value]),
  () => (added.value = []),
)

async function show(note: Note, isCopy: boolean): Promise<void> {
  if (isCopy) return void router.push(cardLink(note.id))
  await refetch()
  added.value = [...added.value, note]
}

async function place(placement: Placement): Promise<void> {
  placements.value = [...placements.value, placement]
  if (await editing.place(placement)) await refetch()
  placements.value = placements.value.filter((one) => one !== placement)
}

function showMore({ value, cards }: Column): void {
  more.cards = [...more.cards.filter(([column]) => column !== value), [value, cards.length + firstRows]]
}

const stopPrinting = watchEffect((onCleanup) => {
  const { source, view } = props
  const list = () => (data.value && !isClosed.value ? { ...data.value, items: rows.value } : nothing)
  shownViews.set(source, () => markdownOfRows(view, list()))
  onCleanup(() => shownViews.delete(source))
})
onBeforeUnmount(stopPrinting)
</script>

<template>
  <ErrorNote v-if="error && !isClosed" :error="apiErrorOf(error)" :title="$t('error.title.load')" :retry="refetch" />
  <p v-if="isClosed" class="rounded-lg bg-sunken px-3 py-2.5 text-muted">{{ $t('noteView.source.closed') }}</p>
  <div v-else-if="!data && !error" class="min-h-32"><SkeletonLines :rows="2" /></div>
  <ViewCalendar
    v-else-if="data && view.date"
    :view="view"
    :month="month"
    :rows="rows"
    :count="data.count"
    :editing="editing"
    :can-add="canAdd"
    @show="emit('turn', $event)"
  />
  <ViewBoard
    v-else-if="data && view.groupBy"
    :view="view"
    :list="data"
    :rows="rows"
    :editing="editing"
    :can-add="canAdd"
    :apply="apply"
    :shared-offers="sharedOffers"
    @more="showMore"
    @place="place"
    @rename="(property, value) => emit('rename', property, value)"
  />
  <ViewTable
    v-else-if="data"
    :view="view"
    :rows="rows"
    :count="data.count"
    :offers="offers"
    :shared-offers="sharedOffers"
    :editing="editing"
    :can-add="canAdd"
    :apply="apply"
    @more="more.rows += firstRows"
    @sort="emit('sort', $event)"
  />
  <div v-if="unseen.length && !isClosed" role="status" class="flex flex-wrap items-center text-s" data-test="unseen">
    <span class="px-2 text-muted">{{ $t('noteView.unseen') }}</span>
    <RouterLink v-for="{ id, title } in unseen" :key="id" :to="cardLink(id)" class="row font-medium">
      <bdi>{{ title }}</bdi>
    </RouterLink>
  </div>
</template>
