<script setup lang="ts">
import { Search, SquarePen } from '@lucide/vue'
import { computed, defineAsyncComponent, watch } from 'vue'
import { useRouter } from 'vue-router'
import { ApiError } from '@/api/problem'
import ErrorNote from '@/ui/ErrorNote.vue'
import IconButton from '@/ui/IconButton.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useOpened, useOpenedNotes } from '@/data/cache/opened'
import { useLive } from '@/data/live/store'
import { useSession } from '@/data/session/store'
import { useNewNote } from '@/features/actions/newNote'
import InboxLink from '@/features/inbox/InboxLink.vue'
import PageFrame from '@/features/layout/PageFrame.vue'
import { useShell } from '@/features/layout/panels'
import { useReviews } from '@/features/trust/reviews'
import { besideList } from '../note-list/beside'
import HomeSection from './HomeSection.vue'
import { sectionSize, useDueTasks, useHomeList } from './lists'

const DeviceStatus = defineAsyncComponent(() => import('@/features/device/DeviceStatus.vue'))
const DueWork = defineAsyncComponent(() => import('./DueWork.vue'))

const shell = useShell()
const live = useLive()
const router = useRouter()
const session = useSession()
const newNote = useNewNote()
const [tasks, reviews, opened] = [useDueTasks(), useReviews(), useOpenedNotes()]
const pinned = useHomeList('pinned', { view: 'pinned', limit: 2 * sectionSize })
const changed = useHomeList('changed', { limit: sectionSize })

const queries = [tasks, reviews, pinned, changed]
/** All sections appear at once, so that none pushes another down. A request that is repeated holds nothing up. */
const isLoading = computed(
  () => queries.some(({ isPending, failureCount }) => isPending.value && !failureCount.value) || opened.isFirst.value,
)
const error = computed(() => queries.map((query) => query.error.value).find((err) => err instanceof ApiError))
const retry = () => Promise.all(queries.filter((query) => query.isError.value).map((query) => query.refetch()))
const hasWork = computed(() => !!(tasks.data.value?.items.length || reviews.data.value?.length))

// The owner of a new workspace lands in its welcome note.
const isFirstVisit = session.user?.role === 'owner' && !useOpened().ids.length && !router.options.history.state.forward
watch(changed.data, (all) => isFirstVisit && all?.length === 1 && router.replace(besideList(all[0]!.id)))
</script>

<template>
  <PageFrame :title="$t('views.home')" data-test="home">
    <template v-if="!shell.railVisible" #actions>
      <IconButton :label="$t('rail.search')" @click="shell.palette = true">
        <Search class="size-4.5" aria-hidden="true" />
      </IconButton>
      <InboxLink compact />
      <IconButton :label="$t('rail.new')" keys="n" @click="newNote">
        <SquarePen class="size-4.5" aria-hidden="true" />
      </IconButton>
    </template>
    <SkeletonLines v-if="isLoading" :rows="6" />
    <template v-else>
      <p v-if="error && (live.trouble || error.status === 0)" class="mb-8 text-muted">{{ $t('home.offline') }}</p>
      <ErrorNote v-else-if="error" :error="error" :title="$t('error.title.load')" :retry="retry" class="mb-8" />
      <HomeSection v-if="hasWork" :title="$t('home.due')" :all="{ to: { name: 'tasks' }, label: $t('home.allTasks') }">
        <DueWork :tasks="tasks.data.value?.items ?? []" :reviews="reviews.data.value?.slice(0, sectionSize) ?? []" />
      </HomeSection>
      <HomeSection
        v-if="pinned.data.value"
        :title="$t('views.pinned')"
        :items="pinned.data.value"
        :all="pinned.data.value.length ? { to: { name: 'pinned' }, label: $t('home.allPinned') } : undefined"
      >
        <DeviceStatus v-if="pinned.data.value.length" class="mt-1" />
        <p v-else class="text-muted">{{ $t('home.noPins') }}</p>
      </HomeSection>
      <HomeSection
        v-if="opened.items.value.length"
        :title="$t('home.opened')"
        :items="opened.items.value.slice(0, sectionSize)"
      />
      <HomeSection
        v-if="changed.data.value"
        :title="$t('search.recent')"
        :items="changed.data.value"
        :all="{ to: { name: 'all' }, label: $t('home.allNotes') }"
      >
        <p v-if="!changed.data.value.length" class="text-muted">
          {{ $t('list.empty.all') }}
          <button type="button" class="touch text-accent underline" @click="newNote">{{ $t('list.write') }}</button>
        </p>
      </HomeSection>
    </template>
  </PageFrame>
</template>
