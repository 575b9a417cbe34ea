<script setup lang="ts">
import { Download, ScrollText } from '@lucide/vue'
import { keepPreviousData, useInfiniteQuery } from '@tanstack/vue-query'
import { computed, ref, watch } from 'vue'
import type { AuditEntry } from '@/api/gen/user'
import type { AuditFilter } from '@/api/people'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import { periodOf } from '@/ui/dates'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { saveFile } from '@/ui/file'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { keys } from '@/data/runtime/keys'
import { usePeopleList } from '@/data/people/list'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import PageFrame from '@/features/layout/PageFrame.vue'
import AuditRow from './AuditRow.vue'
import { actions } from './entry'

const { people } = useRuntime()
const session = useSession()
const attempt = useAttempt()
const allowed = computed(() => session.can('read-audit'))

const action = ref('')
const person = ref('')
const from = ref('')
const to = ref('')
const filter = computed<AuditFilter>(() => ({ action: action.value, person: person.value, ...periodOf(from.value, to.value) }))
const filtered = computed(() => Object.values(filter.value).some((value) => !!value))

const list = useInfiniteQuery({
  queryKey: computed(() => keys.audit(filter.value)),
  queryFn: ({ pageParam, signal }) => people.audit(filter.value, pageParam, signal),
  initialPageParam: undefined as string | undefined,
  getNextPageParam: (page) => page.nextCursor ?? undefined,
  placeholderData: keepPreviousData,
  enabled: allowed,
  staleTime: 0,
})
const entries = computed(() => list.data.value?.pages.flatMap((page) => page.items) ?? [])
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))

/** The chosen person may be missing in the list: it has one page, and nobody who was deleted. */
const chosen = ref<{ id: string; name: string }>()
const name = ref('')
const { list: everybody, found } = usePeopleList(() => ({ q: name.value }), () => allowed.value)
watch(person, (id) => (chosen.value = choices.value.find((one) => one.id === id)))
const choices = computed(() => {
  const all = found.value.map(({ id, name }) => ({ id, name }))
  return chosen.value && !all.some(({ id }) => id === chosen.value!.id) ? [...all, chosen.value] : all
})

function only({ actorId, actorName }: AuditEntry) {
  chosen.value = { id: actorId!, name: actorName ?? '' }
  person.value = actorId!
}

function reset() {
  action.value = person.value = from.value = to.value = ''
}

const downloading = ref<'csv' | 'jsonl'>()
async function download(format: 'csv' | 'jsonl') {
  downloading.value = format
  await attempt(async () => saveFile(await people.downloadAudit(filter.value, format), `audit.${format}`))
  downloading.value = undefined
}
</script>

<template>
  <PageFrame :title="$t('rail.audit')">
    <p v-if="!allowed" class="text-muted">{{ $t('audit.ownerOnly') }}</p>
    <template v-else>
      <p class="mb-6 text-muted">{{ $t('audit.intro') }}</p>
      <form class="mb-4 grid grid-cols-2 gap-3" @submit.prevent>
        <label class="flex min-w-0 flex-col gap-1 max-sm:col-span-2">
          <span class="font-medium">{{ $t('audit.what') }}</span>
          <select v-model="action" class="field">
            <option value="">{{ $t('audit.everything') }}</option>
            <option v-for="one in actions" :key="one" :value="one">{{ $t(`audit.action.${one}`) }}</option>
          </select>
        </label>
        <label class="flex min-w-0 flex-col gap-1 max-sm:col-span-2">
          <span class="font-medium">{{ $t('audit.who') }}</span>
          <select v-model="person" class="field">
            <option value="">{{ $t('audit.everybody') }}</option>
            <option v-for="one in choices" :key="one.id" :value="one.id">{{ one.name }}</option>
          </select>
        </label>
        <input
          v-if="name || everybody.hasNextPage.value || everybody.isPlaceholderData.value"
          v-model="name"
          type="search"
          maxlength="100"
          class="field col-span-2 sm:col-span-1 sm:col-start-2"
          :placeholder="$t('members.filter')"
          :aria-label="$t('members.filter')"
        />
        <label class="flex min-w-0 flex-col gap-1">
          <span class="font-medium">{{ $t('audit.from') }}</span>
          <input v-model="from" type="date" class="field" :max="to" />
        </label>
        <label class="flex min-w-0 flex-col gap-1">
          <span class="font-medium">{{ $t('audit.to') }}</span>
          <input v-model="to" type="date" class="field" :min="from" />
        </label>
      </form>
      <div class="mb-4 flex flex-wrap items-center gap-2">
        <AppButton v-for="format in ['csv', 'jsonl'] as const" :key="format" :busy="downloading === format" :disabled="!!downloading" @click="download(format)">
          <Download class="size-4" aria-hidden="true" />{{ $t(`audit.download.${format}`) }}
        </AppButton>
        <AppButton v-if="filtered && entries.length" kind="quiet" @click="reset">{{ $t('audit.reset') }}</AppButton>
      </div>
      <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
      <SkeletonLines v-else-if="list.isPending.value" :rows="5" />
      <EmptyState v-else-if="!entries.length" :icon="ScrollText" :text="$t('audit.empty')">
        <AppButton v-if="filtered" @click="reset">{{ $t('audit.reset') }}</AppButton>
      </EmptyState>
      <template v-else>
        <ul :aria-label="$t('rail.audit')" :aria-busy="list.isPlaceholderData.value || undefined">
          <li v-for="entry in entries" :key="entry.id" data-test="audit-entry"><AuditRow :entry="entry" @person="only(entry)" /></li>
        </ul>
        <AppButton v-if="list.hasNextPage.value" class="mt-4" :busy="list.isFetchingNextPage.value" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
      </template>
    </template>
  </PageFrame>
</template>
