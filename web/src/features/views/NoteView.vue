<script setup lang="ts">
import { Download, Pencil, SlidersHorizontal } from '@lucide/vue'
import { computed, ref } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import { fileNameOf, saveFile } from '@/ui/file'
import IconButton from '@/ui/IconButton.vue'
import { builtIn } from '@/lib/properties/filter'
import { renameInViews } from '@/lib/properties/rename'
import { newTable } from '@/lib/properties/template'
import { changeView, readViews, type Settings, type View } from '@/lib/properties/view'
import { useNames } from '@/data/cache/names'
import { useOffers } from '../properties/offers'
import { useProperties } from '../properties/store'
import type { ViewProps } from './mount'
import RenameInRows from './RenameInRows.vue'
import { readRows } from './rows'
import './view.css'
import ViewRows from './ViewRows.vue'
import ViewSettings from './ViewSettings.vue'
import { refusalText, viewLabel } from './words'

/** A block of views. If it has several, the reader chooses among them. */
const props = defineProps<ViewProps>()
const views = computed(() => readViews(props.source))
const chosen = ref(0)
const index = computed(() => Math.min(chosen.value, views.value.length - 1))
const view = computed(() => views.value[index.value]!)
const offers = useOffers(
  () => props.owner().id,
  () => !!props.owner().id,
)
const isSetting = ref(false)
/** All readers of the note see the settings, so only these values are written there unasked. */
const sharedOffers = useOffers(
  () => props.owner().id,
  () => !!props.owner().id && !!props.change,
  { unrestricted: true },
)
const renaming = ref<{ names: string[]; value?: string }>()
const names = computed(() => {
  const shown = 'refused' in view.value ? [] : [...view.value.grouped, ...view.value.columns]
  return [...new Set([...shown, ...offers.value.map(({ name }) => name)])].filter((name) => !builtIn.includes(name))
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
          @click="chosen = at"
        >
          <bdi>{{ viewLabel(one) }}</bdi>
        </button>
      </div>
      <div v-if="!('refused' in view)" class="ms-auto flex gap-1">
        <IconButton v-if="owner().id" :label="$t('noteView.download')" @click="download(view)">
          <Download class="size-4" aria-hidden="true" />
        </IconButton>
        <IconButton
          v-if="change && owner().id && names.length"
          :label="$t('noteView.rename.property')"
          @click="renaming = { names }"
        >
          <Pencil class="size-4" aria-hidden="true" />
        </IconButton>
        <IconButton v-if="change" :label="$t('noteView.settings')" @click="isSetting = true">
          <SlidersHorizontal class="size-4" aria-hidden="true" />
        </IconButton>
      </div>
    </div>
    <div v-if="'refused' in view" class="flex flex-col items-start gap-2 rounded-lg bg-warn-soft px-3 py-2.5">
      <span class="max-w-[36rem]">{{ refusalText(view) }}</span>
      <AppButton v-if="change" @click="change(newTable($t('noteView.table')))">{{ $t('noteView.replace') }}</AppButton>
    </div>
    <template v-else>
      <ViewRows
        :key="index"
        :view="view"
        :source="source"
        :owner="owner()"
        :offers="offers"
        :shared-offers="sharedOffers"
        :apply="change && apply"
        @rename="(name, value) => (renaming = { names: [name], value })"
      />
      <RenameInRows
        v-if="renaming"
        v-bind="renaming"
        :parent="owner().id!"
        @renamed="change?.(renameInViews(source, $event))"
        @close="renaming = undefined"
      />
      <ViewSettings
        v-if="isSetting"
        :view="view"
        :offers="offers"
        :shared-offers="sharedOffers"
        @apply="apply"
        @close="isSetting = false"
      />
    </template>
  </div>
</template>
