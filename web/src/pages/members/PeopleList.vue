<script setup lang="ts">
import { useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed, ref, watch, watchEffect } from 'vue'
import type { PasswordResetCode, User } from '@/api/gen/user'
import { type Key, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { keys } from '@/data/runtime/keys'
import { usePeopleList } from '@/data/people/list'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import GuestDays from '@/features/sharing/GuestDays.vue'
import { type Action, actions, type Choices } from './actions'
import { endsLinks, publicConsequences } from './consequences'
import { filters, type Filter } from './filters'
import InviteDialog from './InviteDialog.vue'
import MemberPicker from './MemberPicker.vue'
import PersonRow from './PersonRow.vue'
import ResetDialog from './ResetDialog.vue'

const { people } = useRuntime()
const client = useQueryClient()
const session = useSession()
const names = usePeople()
const workspace = useWorkspace()
const notices = useNotices()
const attempt = useAttempt()

const q = ref('')
const filter = ref<Filter>('all')
const { list, found, error } = usePeopleList(() => ({ q: q.value }), () => true)
const shown = computed(() => found.value.filter(filters[filter.value]))
/** The server only searches, so a filter reads pages until it has so many people or all are read. */
const enough = 20
const looking = computed(() => shown.value.length < enough && list.hasNextPage.value && !error.value)
watchEffect(() => looking.value && !list.isFetching.value && void list.fetchNextPage())

const inviting = ref(false)
const signUp = computed(() => workspace.data.value?.signUp)

const asking = ref(false)
const question = ref<{ action: Action; person: User }>()
const chosen = ref<Choices>({ successor: '', days: 30 })
const needsSuccessor = computed(() => question.value?.action === 'leave' || question.value?.action === 'hand-over')
const theirLinks = useQuery({
  queryKey: computed(() => keys.linksOf(question.value?.person.id ?? '')),
  queryFn: ({ signal }) => people.linksOf(question.value!.person.id, signal),
  enabled: computed(() => asking.value && endsLinks(question.value?.action)),
  staleTime: 0,
})
const resetting = ref(false)
const reset = ref<{ person: User; made: PasswordResetCode }>()

watch(found, (all) => all.forEach(names.update))

async function choose(action: Action, person: User) {
  if (action === 'reset-password') {
    resetting.value = await attempt(async () => (reset.value = { person, made: await actions[action](people, person.id) }))
  } else if (action === 'reactivate' || action === 'end-admin') {
    await attempt(() => run(action, person))
  } else {
    question.value = { action, person }
    chosen.value = { successor: '', days: 30 }
    asking.value = true
  }
}

function consequences(action: Action, { name }: User): string {
  const body = t(`members.do.${action}.body` as Key, { name })
  return [body, ...publicConsequences(action, theirLinks.data.value)].join(' ')
}

async function run(action: Action, person: User) {
  await actions[action](people, person.id, chosen.value)
  notices.show(t(`members.do.${action}.done` as Key, { name: person.name }))
  if (action === 'make-owner') session.user = await people.me()
  void client.invalidateQueries({ queryKey: keys.sites, exact: true })
  await client.invalidateQueries({ queryKey: keys.people })
}
</script>

<template>
  <div>
    <div class="mb-2 flex flex-wrap gap-2">
      <input v-model="q" type="search" maxlength="100" class="field md:flex-1" :placeholder="$t('members.filter')" :aria-label="$t('members.filter')" />
      <select v-model="filter" class="field min-w-0 flex-1 md:max-w-56" :aria-label="$t('members.show')">
        <option v-for="(_, name) in filters" :key="name" :value="name">{{ $t(`members.filters.${name}`) }}</option>
      </select>
      <AppButton v-if="signUp && signUp !== 'closed'" kind="primary" @click="inviting = true">{{ $t('invitations.invite') }}</AppButton>
    </div>
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value || (looking && !shown.length)" :rows="4" />
    <p v-else-if="!shown.length" class="py-6 text-muted" role="status">{{ $t('members.none') }}</p>
    <ul v-else>
      <PersonRow v-for="person in shown" :key="person.id" :person="person" @choose="choose($event, person)" />
    </ul>
    <AppButton v-if="list.hasNextPage.value" class="mt-4" :busy="list.isFetchingNextPage.value" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
    <InviteDialog v-model:open="inviting" @invited="client.invalidateQueries({ queryKey: keys.invitations })" />
    <ResetDialog v-if="reset" v-model:open="resetting" v-bind="reset" />
    <ConfirmDialog
      v-if="question"
      v-model:open="asking"
      :title="t(`members.do.${question.action}.title` as Key, { name: question.person.name })"
      :body="consequences(question.action, question.person)"
      :confirm="t(`members.do.${question.action}.confirm` as Key)"
      :harmless="question.action === 'make-admin' || question.action === 'set-guest-days'"
      :incomplete="needsSuccessor && !chosen.successor"
      :action="() => run(question!.action, question!.person)"
    >
      <template v-if="needsSuccessor" #default>
        <MemberPicker v-model="chosen.successor" :except="[question.person.id, session.can('unseal') ? '' : session.user!.id]" />
      </template>
      <template v-else-if="question.action === 'set-guest-days'" #default><GuestDays v-model="chosen.days" /></template>
    </ConfirmDialog>
  </div>
</template>
