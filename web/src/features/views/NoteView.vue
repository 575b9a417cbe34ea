<script setup lang="ts">
import { Download, ListFilter, Pencil, SlidersHorizontal } from '@lucide/vue'
import { computed, provide, ref } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import { fileNameOf, saveFile } from '@/ui/file'
import IconButton from '@/ui/IconButton.vue'
import { settingsIn } from '@/lib/markdown/view'
import { builtIn } from '@/lib/properties/filter'
import { renameInViews, type Renaming } from '@/lib/properties/rename'
import { newTable } from '@/lib/properties/template'
import { changeView, differences, readViews, type Settings, type View } from '@/lib/properties/view'
import { useNames } from '@/data/cache/names'
import { boardsOf } from '../properties/boards'
import { useOffers, withColumns } from '../properties/offers'
import { useProperties } from '../properties/store'
import { cardLinkKey, type Choices, keysOf, useViewAddress } from './address'
import type { ViewProps } from './mount'
import RenameInRows from './RenameInRows.vue'
import { readRows } from './rows'
import SourceLink from './SourceLink.vue'
import './view.css'
import ViewFilters from './ViewFilters.vue'
import ViewRows from './ViewRows.vue'
import ViewSettings from './ViewSettings.vue'
import { refusalText, viewLabel } from './words'

/** A block of views. If it has several, the reader chooses among them. */
const props = defineProps<ViewProps>()
/** Of all blocks in the note. It stays the same while somebody types elsewhere. */
const blocks = computed((before?: string[]): string[] => {
  const now = settingsIn(props.owner().text())
  return before && String(before) === String(now) ? before : now
})
const block = computed((before = ''): string => {
  const all = keysOf(props.owner().id ?? '', blocks.value)
  const equal = all.filter((_, at) => blocks.value[at] === props.source.trimEnd())
  return equal[props.twins ?? 0] ?? equal.at(-1) ?? before // the note's text follows a change a moment later
})
const { choices, choose, cardLink } = useViewAddress(() => props.owner().id, block)
provide(cardLinkKey, cardLink)

const views = computed(() => readViews(props.source))
const index = computed(() => Math.min(choices.value.tab ?? 0, views.value.length - 1))
const saved = computed(() => views.value[index.value]!)
/** The person's own filters and order, as far as they differ from everybody's. */
const mine = computed(() => {
  if ('refused' in saved.value) return {}
  const { filters = saved.value.filters, sort = saved.value.sort } = choices.value
  return differences(saved.value, { filters, sort })
})
const view = computed(() => ({ ...saved.value, ...mine.value }))
const from = computed(() => ('refused' in saved.value ? undefined : saved.value.from))
const sourceId = () => from.value?.id ?? props.owner().id
const found = useOffers(sourceId, () => !!sourceId(), { deep: () => !!from.value?.deep })
const offers = computed(() => withColumns(found.value, boardsOf(blocks.value, props.owner().id, sourceId())))
/** All readers of the note see the settings, so only what all of them see in its children is written there unasked. */
const ownOffers = useOffers(sourceId, () => !from.value && !!sourceId() && !!props.change, { unrestricted: true })
const sharedOffers = computed(() => (from.value ? [] : ownOffers.value))
const dialog = ref<'settings' | 'filters'>()
const renaming = ref<{ names: string[]; value?: string }>()
const names = computed(() => {
  const shown = 'refused' in view.value ? [] : [...view.value.grouped, ...view.value.columns]
  return [...new Set([...shown, ...found.value.map(({ name }) => name)])].filter((name) => !builtIn.includes(name))
})
const { api } = useProperties()
const presentNames = useNames()
const attempt = useAttempt()

const download = (shown: View) =>
  attempt(async () => {
    const { addressesIn, csvOf } = await import('./csv')
    const flat = { ...shown, groupBy: undefined }
    const { items } = await readRows(api, props.owner().id!, flat, { rows: Infinity, cards: [] })
    await Promise.all([...addressesIn(items)].map(presentNames.want))
    const csv = csvOf(shown, items, (address) => presentNames.at(address)?.present)
    saveFile(new Blob([csv], { type: 'text/csv' }), `${fileNameOf(viewLabel(shown))}.csv`)
  })

const apply = (settings: Partial<Settings>) => props.change?.(changeView(props.source, index.value, settings))
const everybodys: Choices = { filters: undefined, sort: undefined }

/** What equals the settings is not kept, so that it follows their next change. */
function chooseMine({ filters, sort }: Choices): void {
  const shown = view.value as View
  const own = differences(saved.value as View, { filters: filters ?? shown.filters, sort: sort ?? shown.sort })
  choose({ ...everybodys, ...own })
}

function saveMine(): void {
  apply(mine.value)
  choose(everybodys)
}

const renamed = (done: Renaming) => props.changeAll?.((source) => renameInViews(source, done, props.owner().id))
</script>

<template>
  <div role="group" :aria-label="viewLabel(view)">
    <div class="mb-1 flex items-center gap-1">
      <div v-if="views.length > 1" class="flex min-w-0 flex-wrap gap-1">
        <button
          v-for="(one, at) in views"
          :key="at"
          type="button"
          class="row text-muted aria-pressed:bg-hover aria-pressed:text-text"
          :aria-pressed="at === index"
          @click="choose({ ...everybodys, tab: at })"
        >
          <bdi>{{ viewLabel(one) }}</bdi>
        </button>
      </div>
      <SourceLink v-if="from && from.id !== owner().id" :id="from.id" />
      <div v-if="!('refused' in view)" class="ms-auto flex gap-1">
        <IconButton :label="$t('noteView.mine.title')" @click="dialog = 'filters'">
          <ListFilter class="size-4" :class="{ 'text-accent': view.filters.length }" aria-hidden="true" />
        </IconButton>
        <IconButton v-if="owner().id" :label="$t('noteView.download')" @click="download(view)">
          <Download class="size-4" aria-hidden="true" />
        </IconButton>
        <IconButton
          v-if="change && !from && owner().id && names.length"
          :label="$t('noteView.rename.property')"
          @click="renaming = { names }"
        >
          <Pencil class="size-4" aria-hidden="true" />
        </IconButton>
        <IconButton v-if="change" :label="$t('noteView.settings')" @click="dialog = 'settings'">
          <SlidersHorizontal class="size-4" aria-hidden="true" />
        </IconButton>
      </div>
    </div>
    <div v-if="'refused' in view" class="flex flex-col items-start gap-2 rounded-lg bg-warn-soft px-3 py-2.5">
      <span class="max-w-[36rem]">{{ refusalText(view) }}</span>
      <AppButton v-if="change" @click="change(newTable($t('noteView.table')))">{{ $t('noteView.replace') }}</AppButton>
    </div>
    <template v-else>
      <div v-if="mine.filters || mine.sort" class="mb-1 flex flex-wrap items-center gap-x-1 text-s">
        <span class="px-2 text-muted">{{ $t('noteView.mine.only') }}</span>
        <button v-if="change" type="button" class="row text-accent" @click="saveMine">
          {{ $t('noteView.mine.save') }}
        </button>
        <button type="button" class="row" @click="choose(everybodys)">{{ $t('noteView.mine.reset') }}</button>
      </div>
      <ViewRows
        :key="`${index} ${from?.id} ${from?.deep} ${!!view.date}`"
        :view="view"
        :source="source"
        :owner="owner()"
        :offers="offers"
        :shared-offers="sharedOffers"
        :month="choices.month"
        :apply="change && apply"
        @sort="chooseMine({ sort: $event })"
        @turn="choose({ month: $event })"
        @rename="(name, value) => (renaming = { names: [name], value })"
      />
      <RenameInRows
        v-if="renaming"
        v-bind="renaming"
        :parent="owner().id!"
        @renamed="renamed"
        @close="renaming = undefined"
      />
      <ViewSettings
        v-if="dialog === 'settings'"
        :view="view"
        :owner-id="owner().id"
        :shared-offers="sharedOffers"
        @apply="apply"
        @close="dialog = undefined"
      />
      <ViewFilters
        v-if="dialog === 'filters'"
        :view="view"
        :offers="offers"
        @choose="chooseMine"
        @close="dialog = undefined"
      />
    </template>
  </div>
</template>
