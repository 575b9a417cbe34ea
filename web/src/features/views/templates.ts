import { useQuery } from '@tanstack/vue-query'
import { computed, inject, type InjectionKey, provide, type Ref, ref } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { templateTag } from '../tree/templateTag'

type Templates = Readonly<Ref<NoteItem[]>>
const key: InjectionKey<Templates> = Symbol('templates')

/** Gives each *New* of a view the templates among the children of its source. */
export function provideTemplates(source: () => string | undefined): void {
  const { notes } = useRuntime()
  const { data } = useQuery({
    queryKey: computed(() => [...keys.rows, source(), 'templates']),
    queryFn: ({ signal }) => notes.list({ parent: source(), tag: templateTag, limit: 100 }, signal),
    enabled: computed(() => !!source()),
  })
  const templates = computed(() => data.value?.items.filter(({ retirement }) => !retirement) ?? [])
  provide(key, templates)
}

export const useTemplates = (): Templates => inject(key, ref([]))
