<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { computed, ref } from 'vue'
import { everyPage, type TaskFilter } from '@/api/notes'
import { usePeopleList } from '@/data/people/list'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useSession } from '@/data/session/store'

const filter = defineModel<TaskFilter>({ required: true })
const { notes } = useRuntime()
const session = useSession()
const people = usePeople()

const field = <K extends keyof TaskFilter>(name: K, none: TaskFilter[K]) =>
  computed<TaskFilter[K]>({
    get: () => filter.value[name] ?? none,
    set: (value) => (filter.value = { ...filter.value, [name]: value || undefined }),
  })
const [person, below, done] = [field('person', ''), field('below', ''), field('done', false)]

const name = ref('')
const { list, found } = usePeopleList(() => ({ q: name.value }), () => true)
/** The chosen person stays on offer, whatever the search finds. */
const others = computed(() => {
  const all = new Map(found.value.filter(({ id }) => id !== session.user?.id).map((one) => [one.id, one.name]))
  const id = person.value
  if (id && id !== 'anybody' && !all.has(id)) all.set(id, people.label({ id }))
  return all
})
const searched = ref(false)

const tops = { parent: 'none', hasChildren: true, includeArchived: true, limit: 100 }
const { data: trees } = useQuery({
  queryKey: [...keys.results, 'trees'],
  queryFn: ({ signal }) => everyPage((cursor) => notes.list({ ...tops, cursor }, signal)),
  staleTime: 0,
})
</script>

<template>
  <div class="mb-4 grid grid-cols-2 items-end gap-3 sm:grid-cols-[1fr_1fr_auto]">
    <label class="flex min-w-0 flex-col gap-1">
      <span class="font-medium">{{ $t('tasks.person') }}</span>
      <select v-model="person" class="field">
        <option value="">{{ $t('tasks.me') }}</option>
        <option value="anybody">{{ $t('results.anybody') }}</option>
        <option v-for="[id, label] in others" :key="id" :value="id">{{ label }}</option>
      </select>
    </label>
    <label class="flex min-w-0 flex-col gap-1">
      <span class="font-medium">{{ $t('results.below') }}</span>
      <select v-model="below" class="field">
        <option value="">{{ $t('results.everywhere') }}</option>
        <option v-for="{ id, title } in trees" :key="id" :value="id">{{ title || $t('common.untitled') }}</option>
      </select>
    </label>
    <label class="touch flex h-10 items-center gap-2">
      <input v-model="done" type="checkbox" class="size-4 accent-(--accent)" />{{ $t('tasks.group.done') }}
    </label>
    <input
      v-if="searched || list.hasNextPage.value"
      v-model="name"
      type="search"
      class="field"
      maxlength="100"
      :aria-label="$t('tasks.findPerson')"
      :placeholder="$t('tasks.findPerson')"
      @input="searched = true"
    />
  </div>
</template>
