<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { computed, ref, watch } from 'vue'
import type { GroupItem } from '@/api/gen/user'
import type { PeopleFilter } from '@/api/people'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import { useSubmit } from '@/ui/submit'
import { keys } from '@/data/runtime/keys'
import { usePeopleList } from '@/data/people/list'
import { useRuntime } from '@/data/runtime'
import { useWorkspace } from '@/data/session/workspace'

/** Changes a group, or creates one if `group` is missing. */
const props = defineProps<{ group?: GroupItem }>()
const emit = defineEmits<{ changed: [] }>()
const open = defineModel<boolean>('open', { required: true })
const api = useRuntime().people
const client = useQueryClient()
const notices = useNotices()

const workspace = useWorkspace()
const provider = computed(() => workspace.data.value?.identityProvider)

const name = ref('')
/** The group at the identity provider that decides about the members; '' for none. */
const source = ref('')
const filter = ref('')
/** What the person has changed. The saved members stay on the server: there may be thousands. */
const added = ref(new Set<string>())
const removed = ref(new Set<string>())
/** The saved members among the people that were shown. */
const saved = ref(new Set<string>())
const deleting = ref(false)
const { busy, failure, run } = useSubmit()

const all = usePeopleList(() => ({ q: filter.value }), () => open.value)
const members = usePeopleList(() => ({ q: filter.value, group: props.group?.id }), () => open.value && !!props.group)
/** Both lists have the same order, so the members among the first n people are among the first n members. */
const ready = computed(() => [all, ...(props.group ? [members] : [])].every(({ list }) => list.isSuccess.value && !list.isPlaceholderData.value))
const loadError = computed(() => all.error.value ?? members.error.value)
const count = computed(() => (props.group?.memberCount ?? 0) + added.value.size - removed.value.size)
const isChosen = (id: string) => added.value.has(id) || (saved.value.has(id) && !removed.value.has(id))

watch([members.found, ready, open], () => {
  if (ready.value) saved.value = new Set(props.group ? members.found.value.map(({ id }) => id) : [])
})

function toggle(id: string) {
  const changes = saved.value.has(id) ? removed.value : added.value
  if (!changes.delete(id)) changes.add(id)
}

async function reload() {
  await Promise.all([all.list.refetch(), props.group && members.list.refetch()])
}

async function showMore() {
  if (props.group && members.list.hasNextPage.value) await members.list.fetchNextPage()
  await all.list.fetchNextPage()
}

const taken = computed(() => failure.value?.code === 'group-name-taken')

watch(open, (now) => {
  if (!now) return
  name.value = props.group?.name ?? ''
  source.value = props.group?.source ?? ''
  filter.value = ''
  added.value.clear()
  removed.value.clear()
  failure.value = undefined
})

async function save() {
  const [add, remove] = source.value ? [[], []] : [[...added.value], [...removed.value]]
  const same = { name: name.value, source: source.value }
  await run(async () => {
    const { name: now } = props.group
      ? await api.changeGroup(props.group.id, { ...same, add, remove })
      : await api.createGroup({ ...same, members: add })
    notices.show(t('groups.saved', { name: now }))
    open.value = false
    client.removeQueries({ queryKey: keys.peopleLists, predicate: ({ queryKey }) => !!(queryKey[2] as PeopleFilter).group })
    emit('changed')
  })
}

async function remove() {
  const { id, name } = props.group!
  await api.deleteGroup(id)
  notices.show(t('groups.removed', { name }))
  open.value = false
  emit('changed')
}
</script>

<template>
  <AppDialog v-model:open="open" :title="group ? group.name : $t('groups.make')">
    <form class="flex min-h-0 flex-col gap-3 px-5 pt-1 pb-5" @submit.prevent="save">
      <label for="group-name" class="font-medium">{{ $t('groups.name') }}</label>
      <input id="group-name" v-model="name" class="field" autocomplete="off" required maxlength="100" :aria-invalid="taken || undefined" :aria-describedby="taken ? 'group-error' : undefined" />
      <p v-if="taken" id="group-error" role="alert" class="text-danger">{{ $t('groups.taken') }}</p>
      <ErrorNote v-else-if="failure" :error="failure" />
      <template v-if="provider || source">
        <label for="group-source" class="font-medium">{{ $t('groups.source', { provider: provider ?? '' }) }}</label>
        <input id="group-source" v-model.trim="source" class="field" autocomplete="off" spellcheck="false" maxlength="250" aria-describedby="group-source-hint" />
        <p id="group-source-hint" class="text-s text-muted">{{ $t('groups.sourceHint') }}</p>
      </template>
      <fieldset v-if="!source" class="flex min-h-0 flex-col">
        <legend class="mb-2 font-medium">{{ $t('groups.people') }} <span class="font-normal text-muted">· {{ $t('groups.count', count) }}</span></legend>
        <input v-model="filter" type="search" maxlength="100" class="field mb-1" :placeholder="$t('members.filter')" :aria-label="$t('members.filter')" />
        <ErrorNote v-if="loadError" :error="loadError" :title="$t('error.title.load')" :retry="reload" />
        <ul class="scroll max-h-72 min-h-24" :aria-busy="!ready || undefined">
          <li v-for="person in all.found.value" :key="person.id">
            <label class="row cursor-pointer">
              <input
                type="checkbox"
                :checked="isChosen(person.id)"
                :disabled="!!group && !ready"
                class="size-4 shrink-0 accent-(--accent)"
                @change="toggle(person.id)"
              />
              <bdi class="min-w-0 truncate">{{ person.name }}</bdi>
              <span class="min-w-0 flex-1 truncate text-end text-s text-muted">{{ person.email }}</span>
            </label>
          </li>
          <li v-if="all.list.hasNextPage.value"><AppButton kind="quiet" :busy="all.list.isFetchingNextPage.value" @click="showMore">{{ $t('common.more') }}</AppButton></li>
        </ul>
      </fieldset>
      <div class="flex flex-wrap justify-between gap-2">
        <AppButton v-if="group" kind="danger" @click="deleting = true">{{ $t('groups.remove') }}</AppButton>
        <AppButton type="submit" kind="primary" class="ms-auto" :busy="busy" :disabled="busy">{{ $t('groups.save') }}</AppButton>
      </div>
    </form>
    <ConfirmDialog
      v-if="group"
      v-model:open="deleting"
      :title="$t('groups.removeTitle', { name: group.name })"
      :body="$t('groups.removeBody')"
      :confirm="$t('groups.remove')"
      :action="remove"
    />
  </AppDialog>
</template>
