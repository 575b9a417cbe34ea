<script setup lang="ts">
import { Globe, X } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import { computed, ref } from 'vue'
import type { GroupShare, Note, Share, ShareRole } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { locale, t } from '@/i18n'
import { withRegion } from '@/i18n/region'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import IconButton from '@/ui/IconButton.vue'
import { useNotices } from '@/ui/notices'
import PersonBadge from '@/ui/PersonBadge.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { keys } from '@/data/runtime/keys'
import { useNoteCache } from '@/data/cache/cache'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import GroupRow from './GroupRow.vue'
import { usePendingShares } from './invitations'
import LinkList from './LinkList.vue'
import MakeOwner from './MakeOwner.vue'
import PendingRow from './PendingRow.vue'
import { useCanShare, useGroupName, useGroupShares, useLinks, usePublicAbove, useReaders, useShares } from './queries'
import RoleSelect from './RoleSelect.vue'
import ShareReason from './ShareReason.vue'
import SitesAbove from './SitesAbove.vue'

const props = defineProps<{ note: Note }>()
const { notes } = useRuntime()
const client = useQueryClient()
const cache = useNoteCache()
const account = useSession()
const people = usePeople()
const notices = useNotices()
const shares = useShares(() => props.note)
const groups = useGroupShares(() => props.note)
const links = useLinks(() => props.note)
const pending = usePendingShares(() => props.note.id)
const publicAbove = usePublicAbove(() => props.note)
const groupName = useGroupName()
const loadError = computed(() =>
  [shares, groups, readers, pending].map(({ error }) => error.value).find((error) => error instanceof ApiError),
)
/** People who see the note only as members of groups. There may be thousands, so they come in pages. */
const showMembers = ref(false)
const readers = useReaders(() => props.note, () => showMembers.value)
const members = computed(() => readers.data.value?.pages.flatMap((page) => page.items).filter(({ userId }) => !shares.data.value?.some((own) => own.userId === userId)) ?? [])
const nobody = computed(() => shares.data.value?.length === 0 && groups.data.value?.length === 0)
const isPrivate = computed(
  () => nobody.value && links.data.value?.length === 0 && pending.data.value?.length === 0 && !publicAbove.data.value,
)
const failure = ref<ApiError>()
const canShare = useCanShare(() => props.note)
const nameOf = (id: string, name: string) => people.label({ id, name })
const isMe = (id: string) => id === account.user?.id

const set = (change: (shares: Share[]) => Share[]) =>
  client.setQueryData<Share[]>(keys.shares(props.note.id), (known) => known && change(known))

/** A group's members are among the readers. */
async function reload() {
  cache.tree.stale() // a note for a group is a space
  for (const queryKey of keys.access(props.note.id)) await client.invalidateQueries({ queryKey })
}

async function changeGroupRole(share: GroupShare, role: ShareRole) {
  await attempt(async () => {
    await notes.shareWithGroup(props.note.id, share.groupId, role)
    notices.say(t(`share.added.${role}`, { name: groupName(share) }))
    await reload()
  })
}

async function removeGroup(share: GroupShare) {
  await attempt(async () => {
    await notes.unshareWithGroup(props.note.id, share.groupId)
    const time = new Intl.DateTimeFormat(withRegion(locale.value), { timeStyle: 'medium' }).format()
    await reload()
    const stays = groups.data.value?.some(({ groupId }) => groupId === share.groupId)
    notices.show(t(stays ? 'share.stillSees' : 'share.removed', { name: groupName(share), time }))
    if (nobody.value) cache.update(props.note.id, { shared: false })
  })
}

async function changeRole(share: Share, role: ShareRole) {
  await attempt(async () => {
    const changed = await notes.share(props.note.id, share.userId, role)
    set((known) => known.map((other) => (other.userId === share.userId ? changed : other)))
    notices.say(t(`share.added.${role}`, { name: nameOf(share.userId, share.name) }))
  })
}

async function remove(share: Share) {
  await attempt(async () => {
    await notes.unshare(props.note.id, share.userId)
    set((known) => known.filter((other) => other.userId !== share.userId))
    if (share.groups || props.note.parentId) await reload()
    if (nobody.value) cache.update(props.note.id, { shared: false })
    const time = new Intl.DateTimeFormat(withRegion(locale.value), { timeStyle: 'medium' }).format()
    const name = nameOf(share.userId, share.name)
    if (share.groups || shares.data.value?.some(({ userId }) => userId === share.userId)) notices.show(t('share.stillSees', { name }))
    else notices.show(isMe(share.userId) ? t('share.left') : t('share.removed', { name, time }))
  })
}

async function attempt(action: () => Promise<void>) {
  failure.value = undefined
  try {
    await action()
  } catch (err) {
    failure.value = apiErrorOf(err)
  }
}
</script>

<template>
  <div>
    <h3 class="mb-2 text-s font-medium text-muted">{{ $t('share.list') }}</h3>
    <ErrorNote v-if="failure" :error="failure" class="mb-3" />
    <ul class="flex flex-col gap-1">
      <li class="flex items-center gap-3 py-1.5">
        <PersonBadge :id="note.owner.id" :name="nameOf(note.owner.id, note.owner.name)" />
        <div class="min-w-0 flex-1">
          <p class="truncate font-medium"><bdi>{{ nameOf(note.owner.id, note.owner.name) }}</bdi> <span v-if="isMe(note.owner.id)" class="font-normal text-muted">({{ $t('common.you') }})</span></p>
          <p class="text-s text-muted">{{ $t('share.why.owner') }}</p>
        </div>
      </li>
      <GroupRow
        v-for="share in groups.data.value"
        :key="share.groupId"
        :share="share"
        :can-share="canShare"
        @role="changeGroupRole(share, $event)"
        @remove="removeGroup(share)"
      />
      <li
        v-for="share in shares.data.value"
        :key="share.userId"
        class="flex flex-wrap items-center gap-x-3 py-1.5"
        data-test="share"
      >
        <PersonBadge :id="share.userId" :name="nameOf(share.userId, share.name)" />
        <div class="min-w-32 flex-1">
          <p class="truncate font-medium"><bdi>{{ nameOf(share.userId, share.name) }}</bdi> <span v-if="isMe(share.userId)" class="font-normal text-muted">({{ $t('common.you') }})</span></p>
          <ShareReason :share="share" />
        </div>
        <div class="ms-auto flex items-center gap-1">
          <RoleSelect
            v-if="canShare && !isMe(share.userId)"
            :model-value="share.role"
            :at-least="share.reason && share.role"
            :label="$t('share.roleOf', { name: nameOf(share.userId, share.name) })"
            @update:model-value="changeRole(share, $event)"
          />
          <span v-else class="px-2 text-s text-muted">{{ $t(`share.can.${share.role}`) }}</span>
          <MakeOwner v-if="canShare && isMe(note.owner.id) && !note.parentId" :note="note" :to="share.userId" :name="nameOf(share.userId, share.name)" />
          <IconButton
            v-if="share.ownRole && (canShare || isMe(share.userId))"
            :label="isMe(share.userId) ? $t('share.leave') : $t('share.remove', { name: nameOf(share.userId, share.name) })"
            @click="remove(share)"
          >
            <X class="size-4" aria-hidden="true" />
          </IconButton>
        </div>
      </li>
      <PendingRow
        v-for="(share, index) in pending.data.value"
        :key="share.invitation.id + index"
        :note-id="note.id"
        :share="share"
        :can-share="canShare"
      />
    </ul>
    <details v-if="groups.data.value?.length" class="mt-1" @toggle="showMembers = ($event.target as HTMLDetailsElement).open">
      <summary class="cursor-pointer py-1.5 text-s text-muted">{{ $t('share.members') }}</summary>
      <ul>
        <li v-for="share in members" :key="share.userId" class="flex items-center gap-3 py-1.5" data-test="member-share">
          <PersonBadge :id="share.userId" :name="nameOf(share.userId, share.name)" small />
          <bdi class="min-w-16 flex-1 truncate">{{ nameOf(share.userId, share.name) }}</bdi>
          <ShareReason :share="share" class="text-end" />
        </li>
      </ul>
      <SkeletonLines v-if="readers.isLoading.value" :rows="1" />
      <AppButton v-if="readers.hasNextPage.value" class="mt-1" :busy="readers.isFetchingNextPage.value" @click="readers.fetchNextPage()">{{ $t('common.more') }}</AppButton>
    </details>
    <ErrorNote v-if="loadError" :error="loadError" :title="$t('error.title.load')" :retry="reload" />
    <SkeletonLines v-else-if="shares.isPending.value" :rows="1" />
    <p v-else-if="isPrivate && isMe(note.owner.id)" class="mt-1 text-s text-muted">{{ $t('share.only') }}</p>
    <p v-if="publicAbove.data.value" class="mt-2 flex items-center gap-3 rounded-lg bg-warn-soft px-2 py-2">
      <Globe class="size-4 shrink-0" aria-hidden="true" />{{ $t('share.publicAbove') }}
    </p>
    <SitesAbove v-if="publicAbove.data.value" :note-id="note.id" />
    <LinkList :note="note" :can-share="canShare" />
  </div>
</template>
