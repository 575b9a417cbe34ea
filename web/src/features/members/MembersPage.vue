<script setup lang="ts">
import '@/i18n/pages'
import { Ellipsis } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import { computed, ref } from 'vue'
import { I18nT, useI18n } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import { addressOf } from '@/api/base'
import type { PasswordResetCode, User } from '@/api/gen/user'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import PersonBadge from '@/ui/PersonBadge.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { keys } from '../runtime/keys'
import { usePeopleList } from '../people/list'
import { useRuntime } from '../runtime'
import { useSession } from '../session/store'
import { useWorkspace } from '../session/workspace'
import PageFrame from '../layout/PageFrame.vue'
import GroupList from './GroupList.vue'
import InvitationList from './InvitationList.vue'
import JoinLink from './JoinLink.vue'
import ResetDialog from './ResetDialog.vue'

const { people } = useRuntime()
const client = useQueryClient()
const session = useSession()
const workspace = useWorkspace()
const notices = useNotices()
const attempt = useAttempt()
const { t } = useI18n()

const isOwner = computed(() => session.user?.role === 'owner')
const filter = ref('')
const { list, found: shown, error } = usePeopleList(() => ({ q: filter.value }), () => isOwner.value)
const signUp = computed(() => workspace.data.value?.signUp)
const signUpAt = addressOf('/sign-up')

const asking = ref(false)
const question = ref<{ kind: 'deactivate' | 'remove'; person: User }>()

function ask(kind: 'deactivate' | 'remove', person: User) {
  question.value = { kind, person }
  asking.value = true
}

async function answer() {
  const { kind, person } = question.value!
  await people[kind](person.id)
  notices.show(t(kind === 'remove' ? 'members.removed' : 'members.deactivated', { name: person.name }))
  await client.invalidateQueries({ queryKey: keys.people })
}

const resetting = ref(false)
const reset = ref<{ person: User; made: PasswordResetCode }>()

async function allowReset(person: User) {
  await attempt(async () => {
    reset.value = { person, made: await people.allowPasswordReset(person.id) }
    resetting.value = true
  })
}

async function reactivate(person: User) {
  if (!(await attempt(() => people.reactivate(person.id)))) return
  notices.show(t('members.reactivated', { name: person.name }))
  await client.invalidateQueries({ queryKey: keys.people })
}
</script>

<template>
  <PageFrame :title="$t('members.title')">
    <p v-if="!isOwner" class="text-muted">{{ $t('members.ownerOnly') }}</p>
    <template v-else>
      <p class="mb-6 text-muted">
        {{ $t('members.intro', { workspace: workspace.data.value?.title ?? '' }) }}
        <template v-if="signUp === 'open'">{{ $t('members.invite') }} <a :href="signUpAt" class="text-accent underline underline-offset-2">{{ signUpAt }}</a></template>
        <template v-else-if="signUp === 'closed'">{{ $t('members.closed') }}</template>
        <RouterLink to="/settings" class="mt-1 block w-fit text-accent underline underline-offset-2">{{ $t('admission.title') }}</RouterLink>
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
        <li v-for="person in shown" :key="person.id" class="flex items-center gap-3 border-b border-line py-3" data-test="member">
          <PersonBadge :id="person.id" :name="person.name" />
          <div class="min-w-0 flex-1">
            <p class="flex flex-wrap items-center gap-x-2">
              <bdi class="font-medium">{{ person.name }}</bdi>
              <span v-if="person.id === session.user?.id" class="text-muted">({{ $t('common.you') }})</span>
              <span v-if="!person.active" class="rounded-full bg-danger-soft px-2 text-s text-danger">{{ $t('members.inactive') }}</span>
            </p>
            <p class="truncate text-s text-muted">{{ person.email }}</p>
          </div>
          <p class="text-end text-s text-muted max-md:hidden">
            {{ $t(`members.${person.role}`) }}<br />
            <I18nT scope="global" keypath="members.since"><template #when><TimeAgo :date="person.createdAt" /></template></I18nT>
          </p>
          <DropdownMenuRoot v-if="person.role !== 'owner'" :modal="false">
            <DropdownMenuTrigger class="touch-square inline-flex size-8 items-center justify-center rounded-md text-muted hover:bg-hover" :aria-label="$t('members.actions', { name: person.name })">
              <Ellipsis class="size-5" aria-hidden="true" />
            </DropdownMenuTrigger>
            <DropdownMenuPortal>
              <DropdownMenuContent align="end" class="float z-60 w-52 rounded-lg bg-raised p-1 shadow-float outline-none">
                <DropdownMenuItem v-if="person.active" class="row menu-item" @select="allowReset(person)">{{ $t('reset.allow') }}</DropdownMenuItem>
                <DropdownMenuItem v-if="person.active" class="row menu-item" @select="ask('deactivate', person)">{{ $t('members.deactivate') }}</DropdownMenuItem>
                <DropdownMenuItem v-else class="row menu-item" @select="reactivate(person)">{{ $t('members.reactivate') }}</DropdownMenuItem>
                <DropdownMenuItem class="row menu-item text-danger" @select="ask('remove', person)">{{ $t('members.remove') }}</DropdownMenuItem>
              </DropdownMenuContent>
            </DropdownMenuPortal>
          </DropdownMenuRoot>
          <span v-else class="size-8" />
        </li>
      </ul>
      <AppButton v-if="list.hasNextPage.value" class="mt-4" :busy="list.isFetchingNextPage.value" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
    </template>
    <ResetDialog v-if="reset" v-model:open="resetting" v-bind="reset" />
    <ConfirmDialog
      v-if="question"
      v-model:open="asking"
      :title="t(question.kind === 'remove' ? 'members.removeTitle' : 'members.deactivateTitle', { name: question.person.name })"
      :body="t(question.kind === 'remove' ? 'members.removeBody' : 'members.deactivateBody', { name: question.person.name })"
      :confirm="t(question.kind === 'remove' ? 'members.remove' : 'members.deactivate')"
      :action="answer"
    />
  </PageFrame>
</template>
