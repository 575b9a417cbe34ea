<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import { addressOf } from '@/api/base'
import PageFrame from '@/features/layout/PageFrame.vue'
import PageTabs from '@/features/layout/PageTabs.vue'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import { t } from '@/i18n'
import GroupList from './GroupList.vue'
import InvitationList from './InvitationList.vue'
import JoinLink from './JoinLink.vue'
import PeopleList from './PeopleList.vue'

const session = useSession()
const workspace = useWorkspace()
const route = useRoute()

const tabs = computed(() => [
  { path: '/people', label: t('members.title') },
  { path: '/people/invitations', label: t('invitations.title') },
  { path: '/people/groups', label: t('groups.title') },
])
const signUp = computed(() => workspace.data.value?.signUp)
const signUpAt = addressOf('/sign-up')
</script>

<template>
  <PageFrame :title="$t('members.title')">
    <p v-if="!session.can('manage-people')" class="text-muted">{{ $t('members.ownerOnly') }}</p>
    <template v-else>
      <PageTabs class="mb-6" :label="$t('settings.sections')" :tabs="tabs" />
      <GroupList v-if="route.params.tab === 'groups'" />
      <template v-else-if="route.params.tab === 'invitations'">
        <template v-if="signUp && signUp !== 'closed'">
          <JoinLink />
          <InvitationList />
        </template>
        <p class="text-muted">
          <template v-if="signUp === 'open'">{{ $t('members.invite') }} <a :href="signUpAt" class="text-accent underline underline-offset-2">{{ signUpAt }}</a></template>
          <template v-else-if="signUp === 'closed'">{{ $t('members.closed') }}</template>
          <RouterLink to="/settings/workspace/joining" class="touch mt-1 flex w-fit items-center text-accent underline underline-offset-2">{{ $t('members.admission') }}</RouterLink>
        </p>
      </template>
      <PeopleList v-else />
    </template>
  </PageFrame>
</template>
