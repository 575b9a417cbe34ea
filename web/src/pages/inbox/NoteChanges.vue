<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { computed, ref, useTemplateRef } from 'vue'
import { RouterLink } from 'vue-router'
import type { ChangedNote } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { locale, t } from '@/i18n'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { usePeople } from '@/data/people/store'
import { withPropertyList } from '@/lib/properties/read'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { differenceIn } from '@/features/reader/compare'
import MarkdownView from '@/features/reader/MarkdownView.vue'
import { usePath } from '@/features/tree/queries'

/** The blocks of a note that differ from the version before a follower's first unread change. */
const props = defineProps<{ change: ChangedNote }>()
const { notes } = useRuntime()
const people = usePeople()

const { data, error, refetch } = useQuery({
  queryKey: keys.changesSince(props.change.noteId, props.change.since),
  async queryFn({ signal }) {
    const { noteId, since } = props.change
    const before = since ? notes.revision(noteId, since, signal) : undefined
    const [now, earlier] = await Promise.all([notes.read(noteId, { signal }), before])
    return { now, earlier }
  },
  gcTime: 0,
})
const failure = computed(() => (error.value instanceof ApiError ? error.value : undefined))
const title = computed(() => props.change.title || t('common.untitled'))
const path = usePath(() => data.value?.now)
const names = computed(() => new Intl.ListFormat(locale.value).format(props.change.authors.map(people.label)))
const formerTitle = computed(() => data.value?.earlier?.title !== props.change.title && data.value?.earlier?.title)
const tags = computed(() => {
  const [earlier, now] = [data.value?.earlier, data.value?.now].map(
    (version) => version && t('history.tags', { tags: version.tags.join(', ') }),
  )
  return earlier && earlier !== now ? { earlier, now } : undefined
})

const view = useTemplateRef('view')
const looksSame = ref(false)

function hideUnchanged() {
  if (!data.value?.earlier) return
  const blocks = [...(view.value?.host?.children ?? [])]
  for (const block of blocks) block.toggleAttribute('hidden', !differenceIn(block))
  looksSame.value = !blocks.some(differenceIn)
}
</script>

<template>
  <section class="mb-8 border-b border-line pb-6 [overflow-wrap:anywhere]" :aria-label="title">
    <h2 class="text-l font-semibold" dir="auto">
      <del v-if="formerTitle" class="me-2 font-normal text-muted">{{ formerTitle }}</del>
      <RouterLink :to="{ name: 'note', params: { id: change.noteId } }" class="text-accent hover:underline">
        {{ title }}
      </RouterLink>
    </h2>
    <bdi v-if="path.length" class="block text-s text-muted">{{
      path.map((one) => one.title || $t('common.untitled')).join(' / ')
    }}</bdi>
    <p class="mb-3 text-s text-muted">{{ $t(change.since ? 'changes.changed' : 'changes.added', { names }) }}</p>
    <ErrorNote v-if="failure" :error="failure" :title="$t('error.title.load')" :retry="refetch" />
    <SkeletonLines v-else-if="!data" :rows="2" />
    <template v-else>
      <p v-if="tags" class="prose mb-3 text-s">
        <del>{{ tags.earlier }}</del> <ins>{{ tags.now }}</ins>
      </p>
      <p v-if="looksSame" class="text-muted">{{ $t('changes.same') }}</p>
      <MarkdownView
        ref="view"
        :source="withPropertyList(data.now.body)"
        :earlier="data.earlier && withPropertyList(data.earlier.body)"
        :label="title"
        @rendered="hideUnchanged"
      />
    </template>
  </section>
</template>
