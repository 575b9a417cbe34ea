<script setup lang="ts">
import { SlidersHorizontal } from '@lucide/vue'
import { computed, ref } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import IconButton from '@/ui/IconButton.vue'
import { newTable } from '@/lib/properties/template'
import { changeView, readViews, type Settings } from '@/lib/properties/view'
import { useOffers } from '../properties/offers'
import type { ViewProps } from './mount'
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
      <IconButton
        v-if="change && !('refused' in view)"
        class="ms-auto"
        :label="$t('noteView.settings')"
        @click="isSetting = true"
      >
        <SlidersHorizontal class="size-4" aria-hidden="true" />
      </IconButton>
    </div>
    <div v-if="'refused' in view" class="flex flex-col items-start gap-2 rounded-lg bg-warn-soft px-3 py-2.5">
      <span class="max-w-[36rem]">{{ refusalText(view) }}</span>
      <AppButton v-if="change" @click="change(newTable($t('noteView.table')))">{{ $t('noteView.replace') }}</AppButton>
    </div>
    <template v-else>
      <ViewRows :key="index" :view="view" :source="source" :owner="owner()" :offers="offers" :apply="change && apply" />
      <ViewSettings v-if="isSetting" :view="view" :offers="offers" @apply="apply" @close="isSetting = false" />
    </template>
  </div>
</template>
