<script setup lang="ts">
import '@/i18n/pages'
import { useQueryClient } from '@tanstack/vue-query'
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { addressOf } from '@/api/base'
import type { PasswordResetCode, User } from '@/api/gen/user'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { keys } from '../runtime/keys'
import { usePeopleList } from '../people/list'
import { usePeople } from '../people/store'
import { useRuntime } from '../runtime'
import { useSession } from '../session/store'
import { useWorkspace } from '../session/workspace'
import PageFrame from '../layout/PageFrame.vue'
import GuestDays from '../sharing/GuestDays.vue'
import { type Action, actions, type Choices } from './actions'
import GroupList from './GroupList.vue'
import InvitationList from './InvitationList.vue'
import JoinLink from './JoinLink.vue'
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
const { t } = useI18n()

const allowed = computed(() => session.can('manage-people'))
const filter = ref('')
const { list, found: shown, error } = usePeopleList(() => ({ q: filter.value }), () => allowed.value)
const signUp = computed(() => workspace.data.value?.signUp)
const signUpAt = addressOf('/sign-up')

const asking = ref(false)
const question = ref<{ action: Action; person: User }>()
const chosen = ref<Choices>({ successor: '', days: 30 })
const needsSuccessor = computed(() => question.value?.action === 'leave' || question.value?.action === 'hand-over')
const resetting = ref(false)
const reset = ref<{ person: User; made: PasswordResetCode }>()

watch(shown, (all) => all.forEach(names.update))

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

async function run(action: Action, person: User) {
  await actions[action](people, person.id, chosen.value)
  notices.show(t(`members.do.${action}.done`, { name: person.name }))
  if (action === 'make-owner') session.user = await people.me()
  await client.invalidateQueries({ queryKey: keys.people })
}
</script>

<template>
  <PageFrame :title="$t('members.title')">
    <p v-if="!allowed" class="text-muted">{{ $t('members.ownerOnly') }}</p>
    <template v-else>
      <p class="mb-6 text-muted">
        {{ $t('members.intro', { workspace: workspace.data.value?.title ?? '' }) }}
        <template v-if="signUp === 'open'">{{ $t('members.invite') }} <a :href="signUpAt" class="text-accent underline underline-offset-2">{{ signUpAt }}</a></template>
        <template v-else-if="signUp === 'closed'">{{ $t('members.closed') }}</template>
        <RouterLink to="/settings/workspace/joining" class="mt-1 block w-fit text-accent underline underline-offset-2">{{ $t('admission.title') }}</RouterLink>
      </p>
      <template v-if="signUp && signUp !== 'closed'">
        <JoinLink />
        <InvitationList />
      </template>
      <GroupList />
      <h2 class="text-l font-semibold">{{ $t('members.all') }}</h2>
      <input v-model="filter" type="search" maxlength="100" class="field my-3" :placeholder="$t('members.filter')" :aria-label="$t('members.filter')" />
      <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
      <SkeletonLines v-else-if="list.isPending.value" :rows="4" />
      <ul v-else>
        <PersonRow v-for="person in shown" :key="person.id" :person="person" @choose="choose($event, person)" />
      </ul>
      <AppButton v-if="list.hasNextPage.value" class="mt-4" :busy="list.isFetchingNextPage.value" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
    </template>
    <ResetDialog v-if="reset" v-model:open="resetting" v-bind="reset" />
    <ConfirmDialog
      v-if="question"
      v-model:open="asking"
      :title="t(`members.do.${question.action}.title`, { name: question.person.name })"
      :body="t(`members.do.${question.action}.body`, { name: question.person.name })"
      :confirm="t(`members.do.${question.action}.confirm`)"
      :harmless="question.action === 'make-admin' || question.action === 'set-guest-days'"
      :incomplete="needsSuccessor && !chosen.successor"
      :action="() => run(question!.action, question!.person)"
    >
      <template v-if="needsSuccessor" #default>
        <MemberPicker v-model="chosen.successor" :except="[question.person.id, session.can('unseal') ? '' : session.user!.id]" />
      </template>
      <template v-else-if="question.action === 'set-guest-days'" #default><GuestDays v-model="chosen.days" /></template>
    </ConfirmDialog>
  </PageFrame>
</template>
