<script setup lang="ts">
import { Link2 } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import type { Link, Site } from '@/api/gen/user'
import { ApiError } from '@/api/problem'
import { locale, t } from '@/i18n'
import SlottedText from '@/i18n/SlottedText.vue'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import ConfirmButton from '@/ui/ConfirmButton.vue'
import { shortDate } from '@/ui/dates'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useMinute } from '@/ui/minute'
import { useNotices } from '@/ui/notices'
import TimeAgo from '@/ui/TimeAgo.vue'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import { useLinks } from './queries'
import SiteAddress from './SiteAddress.vue'

const props = defineProps<{ note: Note; canShare: boolean }>()
const { people: api } = useRuntime()
const client = useQueryClient()
const people = usePeople()
const session = useSession()
const notices = useNotices()
const attempt = useAttempt()
const now = useMinute()
const links = useLinks(() => props.note)
const error = computed(() => (links.error.value instanceof ApiError ? links.error.value : undefined))

const workspace = useWorkspace()
const forbidden = computed(() => !!workspace.data.value?.publicLinksForbidden)

const creator = ({ createdBy: { id, name } }: Link) => (id && people.known(id)) || name || t('common.someone')
const expired = ({ expiresAt }: Link) => !!expiresAt && Date.parse(expiresAt) <= Math.max(now.value, Date.now())

/** Why a link shows nothing, or what limits it. */
function limits(link: Link): string {
  if (forbidden.value) return t('links.forbidden')
  if (link.paused && link.site) return t('sites.pausedHere')
  if (link.paused) return t('links.paused', { name: creator(link) })
  if (link.site) return t('links.withBelow')
  const all = link.role === 'commenter' ? [t('links.withComments')] : []
  if (link.below) all.push(t('links.withBelow'))
  if (link.expiresAt) all.push(t(expired(link) ? 'tokens.expired' : 'links.until', { when: shortDate(link.expiresAt, locale.value) }))
  if (link.hasPassword) all.push(t('links.withPassword'))
  else if (link.preview) all.push(t('links.withPreview'))
  return all.join(' · ')
}

const canTakeOver = ({ createdBy }: Link) =>
  props.canShare && !forbidden.value && session.can('manage-settings') && createdBy.id !== session.user?.id

const refresh = () => Promise.all([links.refetch(), client.invalidateQueries({ queryKey: keys.sites })])

async function takeOver({ name }: Site) {
  if (await attempt(() => api.publishSite(props.note.id, name))) notices.show(t('sites.takenOver'))
  await refresh()
}

async function end({ id, site }: Link) {
  await api.endLink(props.note.id, id).finally(() => void refresh())
  notices.show(t(site ? 'sites.ended' : 'links.ended'))
}
</script>

<template>
  <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="links.refetch" />
  <ul v-else class="flex flex-col gap-1">
    <li v-for="link in links.data.value" :key="link.id" class="flex items-center gap-3 py-1.5 max-md:flex-wrap" data-test="link">
      <span class="inline-flex size-8 shrink-0 items-center justify-center rounded-full bg-hover text-muted"><Link2 class="size-4" aria-hidden="true" /></span>
      <div class="min-w-24 flex-1 max-md:basis-3/4">
        <p class="font-medium">{{ $t(link.site ? 'sites.everybody' : 'links.everybody') }}</p>
        <p class="text-s text-muted">
          <SlottedText text="share.why.sharedBy">
            <template #name><bdi>{{ creator(link) }}</bdi></template>
            <template #when><TimeAgo :date="link.createdAt" /></template>
          </SlottedText>
          · {{ $t('links.visits', link.visits) }}<template v-if="link.visitedAt">, <TimeAgo :date="link.visitedAt" /></template>
        </p>
        <p v-if="limits(link)" class="text-s" :class="forbidden || link.paused || expired(link) ? 'text-danger' : 'text-muted'">{{ limits(link) }}</p>
        <SiteAddress v-if="link.site" :url="link.site.url">
          <AppButton v-if="canTakeOver(link)" @click="takeOver(link.site)">{{ $t('sites.takeOver') }}</AppButton>
          <ConfirmButton
            v-if="canShare"
            :label="$t('sites.end')"
            :title="$t('sites.endTitle', { name: link.site.name })"
            :body="$t('sites.endBody')"
            :action="() => end(link)"
          />
        </SiteAddress>
      </div>
      <ConfirmButton
        v-if="canShare && !link.site"
        class="max-md:ms-11"
        :label="$t('links.end')"
        :title="$t('links.endTitle')"
        :body="$t('links.endBody')"
        :action="() => end(link)"
      />
    </li>
  </ul>
</template>
