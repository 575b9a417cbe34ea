<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { computed, onScopeDispose, ref, watch } from 'vue'
import { Users } from '@lucide/vue'
import { addressOf } from '@/api/base'
import type { GroupShare, Note, Share, ShareRole } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import PersonBadge from '@/ui/PersonBadge.vue'
import { useChoice } from '@/ui/choice'
import { useSubmit } from '@/ui/submit'
import { useNoteCache } from '@/data/cache/cache'
import { keys } from '@/data/runtime/keys'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import AccessList from './AccessList.vue'
import AccessRequests from './AccessRequests.vue'
import ColleagueLink from './ColleagueLink.vue'
import GuestInvite from './GuestInvite.vue'
import LinkForm from './LinkForm.vue'
import { isAddress, usePersonSearch } from './search'
import { everybody, useCanShare, useGroupName, useGroups, useGroupShares, useShares } from './queries'
import { isTyped, recipientsFor, type Recipient } from './recipients'
import RestrictSwitch from './RestrictSwitch.vue'
import RoleSelect from './RoleSelect.vue'
import SiteForm from './SiteForm.vue'

const props = defineProps<{ note: Note }>()
const open = defineModel<boolean>('open', { required: true })
const { notes } = useRuntime()
const client = useQueryClient()
const cache = useNoteCache()
const people = usePeople()
const notices = useNotices()
const shares = useShares(() => props.note)

const text = ref('')
const picked = ref<Recipient>()
const role = ref<ShareRole>('editor')
const { busy, failure, run } = useSubmit()
const search = usePersonSearch(text)
const canShare = useCanShare(() => props.note)
const workspace = useWorkspace()
const session = useSession()
/** How a person who has no account can join. */
const joinable = computed(() => {
  const { signUp } = workspace.data.value ?? {}
  if (signUp === 'open') return t('share.invite', { url: addressOf('/sign-up') })
  return signUp === 'invitation' ? t('share.byInvitation') : ''
})

const groups = useGroups(() => open.value && canShare.value)
const groupShares = useGroupShares(() => props.note)
const groupName = useGroupName()
const wholeWorkspace = computed<Recipient>(() => ({ id: everybody, name: groupName({ groupId: everybody, name: '' }), detail: '', group: true }))

function hasAccess({ id, group }: Recipient): boolean {
  if (group) return (groupShares.data.value ?? []).some((share) => share.groupId === id && share.ownRole)
  return id === props.note.owner.id || (shares.data.value ?? []).some((share) => share.userId === id && share.ownRole)
}

/** They stay while the next search runs, so that the list does not jump, but cannot be chosen then. */
const results = computed<Recipient[]>(() => {
  if (picked.value || !search.answered.value) return []
  const found = search.found.value
    .filter((person) => person.active)
    .map(({ id, name, email }) => ({ id, name, detail: email, group: false }))
  const all = (groups.data.value ?? [])
    .map(({ id, name, memberCount }) => ({ id, name, detail: t('groups.count', memberCount), group: true }))
  return recipientsFor(search.answered.value, found, all, wholeWorkspace.value)
})
const canPick = (one?: Recipient): one is Recipient => !!one && search.done.value && !hasAccess(one)
const { active, onKey, option } = useChoice(results, (one) => canPick(one) && pick(one))
watch(results, ([first]) => first && !isTyped(first, text.value) && (active.value = -1))
const nobody = computed(() => search.done.value && !results.value.length && !picked.value)

/** An address without an account, which the person may invite. */
const stranger = computed(() => {
  const invitable = session.can('manage-people') && workspace.data.value?.signUp !== 'closed'
  return invitable && nobody.value && !search.found.value.length && isAddress(text.value.trim()) ? text.value.trim() : ''
})

function pick(one: Recipient) {
  picked.value = one
  text.value = one.name
}
watch(text, (now) => {
  if (picked.value && now !== picked.value.name) picked.value = undefined
  failure.value = undefined
})
watch(open, (now) => {
  if (now) return
  text.value = ''
  picked.value = undefined
})
onScopeDispose(search.stop)

/** What the button adds: the chosen one, or the only result. */
const candidate = computed(() => {
  if (picked.value) return hasAccess(picked.value) ? undefined : picked.value
  const [only, other] = results.value
  return !other && canPick(only) && isTyped(only, text.value) ? only : undefined
})

async function shareWithPerson({ id, name }: { id: string; name: string }, as: ShareRole) {
  const share = await notes.share(props.note.id, id, as)
  people.remember(id, name)
  client.setQueryData<Share[]>(keys.shares(props.note.id), (known = []) => [...known.filter((s) => s.userId !== share.userId), share])
}

async function shareWithGroup({ id }: Recipient) {
  const share = await notes.shareWithGroup(props.note.id, id, role.value)
  client.setQueryData<GroupShare[]>(keys.groupShares(props.note.id), (known = []) => [...known.filter((s) => s.groupId !== share.groupId), share])
  cache.tree.stale() // a note for a group is a space
  for (const queryKey of [keys.shares(props.note.id), keys.readers(props.note.id)]) await client.invalidateQueries({ queryKey }) // they have its members
}

async function submit() {
  const one = candidate.value
  if (!one) return
  await run(async () => {
    await (one.group ? shareWithGroup(one) : shareWithPerson(one, role.value))
    cache.update(props.note.id, { shared: true })
    notices.show(t(`share.added.${role.value}`, { name: one.name }))
    text.value = ''
    picked.value = undefined
  })
}
</script>

<template>
  <AppDialog v-model:open="open" :title="$t('share.title', { title: note.title || $t('common.untitled') })">
    <div class="scroll px-5 pt-1 pb-5">
      <form v-if="canShare" class="relative mb-5" @submit.prevent="submit">
        <div class="flex flex-wrap gap-2">
          <input
            v-model="text"
            class="field min-w-40 flex-1 max-md:basis-full"
            role="combobox"
            autocomplete="off"
            spellcheck="false"
            maxlength="254"
            :aria-label="$t('share.person')"
            :placeholder="$t('share.person')"
            aria-autocomplete="list"
            aria-controls="people-found"
            :aria-expanded="results.length > 0"
            :aria-activedescendant="active >= 0 && results.length ? `person-${active}` : undefined"
            @keydown="onKey"
          />
          <RoleSelect v-model="role" boxed :label="$t('share.role')" />
          <AppButton type="submit" kind="primary" class="min-h-10" :busy="busy" :disabled="busy || !candidate">{{ $t('share.add') }}</AppButton>
        </div>
        <ul
          v-show="results.length"
          id="people-found"
          role="listbox"
          :aria-label="$t('share.results', { n: results.length })"
          class="mt-1 rounded-lg border border-line p-1"
        >
          <li
            v-for="(one, index) in results"
            :id="`person-${index}`"
            :key="one.id"
            v-bind="option(index)"
            :aria-disabled="!canPick(one) || undefined"
            class="row cursor-pointer"
            :class="index === active && 'bg-hover'"
          >
            <span v-if="one.group" class="inline-flex size-6 shrink-0 items-center justify-center text-muted"><Users class="size-4" aria-hidden="true" /></span>
            <PersonBadge v-else :id="one.id" :name="one.name" small />
            <bdi class="min-w-0 truncate">{{ one.name }}</bdi>
            <span class="min-w-0 flex-1 truncate text-end text-s text-muted">{{ hasAccess(one) ? $t('share.already') : one.detail }}</span>
          </li>
        </ul>
        <button
          v-if="!text && groupShares.data.value && !hasAccess(wholeWorkspace)"
          type="button"
          class="touch mt-2 inline-flex items-center gap-2 rounded-md p-1 text-start text-s text-accent hover:underline"
          @click="pick(wholeWorkspace)"
        >
          <Users class="size-4" aria-hidden="true" />{{ $t('share.withEverybody', { name: wholeWorkspace.name }) }}
        </button>
        <GuestInvite
          v-if="stranger"
          :key="stranger"
          :email="stranger"
          :note-id="note.id"
          :role="role"
          @added="text = ''"
        />
        <p v-else-if="nobody" class="mt-2 text-s text-muted" role="status">{{ $t('share.nobody') }} {{ joinable }}</p>
        <ErrorNote v-if="failure ?? search.failure.value" :error="(failure ?? search.failure.value)!" class="mt-3" />
      </form>
      <p v-else class="mb-4 text-muted">{{ $t(session.can('share') ? 'share.readOnly' : 'guests.cannotShare') }}</p>
      <ColleagueLink :note="note" />
      <AccessRequests :note="note" :share="shareWithPerson" />
      <RestrictSwitch v-if="canShare && (note.parentId || note.restricted)" :note="note" />
      <p v-if="note.hasChildren" class="mb-4 text-s text-muted">{{ $t('share.below') }}</p>
      <AccessList :note="note" />
      <template v-if="canShare && workspace.data.value && !workspace.data.value.publicLinksForbidden">
        <LinkForm :note="note" />
        <SiteForm v-if="session.can('manage-settings')" :note="note" />
      </template>
    </div>
  </AppDialog>
</template>
