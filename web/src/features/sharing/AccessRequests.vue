<script setup lang="ts">
import { X } from '@lucide/vue'
import { useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed, reactive, ref } from 'vue'
import type { AccessRequest, Note, ShareRole } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import IconButton from '@/ui/IconButton.vue'
import PersonBadge from '@/ui/PersonBadge.vue'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import { useAccessRequests } from './queries'
import RoleSelect from './RoleSelect.vue'

/** Who asks to see the note. `share` gives a person access. */
const props = defineProps<{ note: Note; share: (person: { id: string; name: string }, role: ShareRole) => Promise<void> }>()
const { notes, people } = useRuntime()
const client = useQueryClient()
const requests = useAccessRequests(() => props.note)
const roles = reactive(new Map<string, ShareRole>())
const roleOf = ({ user }: AccessRequest) => roles.get(user.id) ?? 'viewer'

/** Two people can have one name, so each row shows the address. */
const ids = computed(() => requests.data.value?.slice(0, 100).map(({ user }) => user.id) ?? [])
const { data: askers } = useQuery({
  queryKey: computed(() => [...keys.accessRequests(props.note.id), ids.value]),
  queryFn: () => people.withIds(ids.value),
  enabled: computed(() => ids.value.length > 0),
})
const addressOf = ({ user }: AccessRequest) => askers.value?.find(({ id }) => id === user.id)?.email

const busy = ref(false)
const failure = ref<ApiError>()

async function answer({ user }: AccessRequest, action: () => Promise<void>) {
  busy.value = true
  failure.value = undefined
  try {
    await action()
    client.setQueryData<AccessRequest[]>(keys.accessRequests(props.note.id), (all = []) => all.filter((one) => one.user.id !== user.id))
  } catch (err) {
    failure.value = apiErrorOf(err)
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <section v-if="requests.data.value?.length" class="mb-5 rounded-lg bg-accent-soft px-3 py-2" :aria-label="$t('share.requests')">
    <ul>
      <li v-for="request in requests.data.value" :key="request.user.id" class="flex flex-wrap items-center gap-2 py-1.5">
        <PersonBadge :id="request.user.id" :name="request.user.name" small />
        <div class="min-w-40 flex-1">
          <p>{{ $t('share.asks', { name: request.user.name }) }}</p>
          <bdi class="block min-h-5 text-s text-muted [overflow-wrap:anywhere]">{{ addressOf(request) }}</bdi>
        </div>
        <div class="flex items-center gap-1">
          <RoleSelect
            :model-value="roleOf(request)"
            :label="$t('share.roleOf', { name: request.user.name })"
            @update:model-value="roles.set(request.user.id, $event)"
          />
          <AppButton
            kind="primary"
            :disabled="busy"
            @click="answer(request, () => share(request.user, roleOf(request)))"
          >
            {{ $t('share.add') }}
          </AppButton>
          <IconButton
            :label="$t('share.decline', { name: request.user.name })"
            :disabled="busy"
            @click="answer(request, () => notes.declineAccess(note.id, request.user.id))"
          >
            <X class="size-4" aria-hidden="true" />
          </IconButton>
        </div>
      </li>
    </ul>
    <ErrorNote v-if="failure" :error="failure" class="my-2" />
  </section>
</template>
