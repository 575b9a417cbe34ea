import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import type { RouteLocationNormalizedLoaded, RouteLocationRaw } from 'vue-router'
import type { View } from '@/api/notes'
import { t } from '@/i18n'
import { keys, type NoteFilter } from '../runtime/keys'
import { tagLocation } from './tags'

/** The list beside the open note. Opening a note does not change it. */
export const useCurrentList = defineStore('currentList', () => {
  const filter = ref<NoteFilter>({ view: 'all' })
  const scrolled = new Map<string, number>()

  function follow(route: RouteLocationNormalizedLoaded): void {
    if (route.name === 'tag') filter.value = { view: 'all', tag: [route.params.tag].flat().join('/') }
    else if (route.meta.view) filter.value = { view: route.meta.view as View }
  }

  const title = computed(() =>
    filter.value.tag ? t('views.tag', { tag: filter.value.tag }) : t(`views.${filter.value.view}`),
  )

  const location = computed<RouteLocationRaw>(() =>
    filter.value.tag ? tagLocation(filter.value.tag) : { name: filter.value.view },
  )

  /** The scroll position of the current list. */
  const place = () => scrolled.get(keys.list(filter.value).join()) ?? 0
  const keepPlace = (top: number) => void scrolled.set(keys.list(filter.value).join(), top)

  return { filter, follow, title, location, place, keepPlace }
})
