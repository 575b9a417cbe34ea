<script setup lang="ts">
import { UsersRound } from '@lucide/vue'
import { computed, ref } from 'vue'
import { ours } from '@/api/base'
import { locale } from '@/i18n'
import { fullDate } from '@/ui/dates'
import { usePeople } from '@/data/people/store'
import { useSession } from '@/data/session/store'
import { useGroups } from '@/features/sharing/queries'

const session = useSession()
const people = usePeople()
const groups = useGroups(() => true)

/** The time of the last one that the person has seen in this browser. */
const key = ours(`nw-self-join-${session.user?.id}`)
const seen = ref(Number(localStorage.getItem(key)))
const next = computed(() =>
  (groups.data.value ?? [])
    .flatMap(({ name, selfJoined = [] }) => selfJoined.map((join) => ({ ...join, group: name, time: Date.parse(join.at) })))
    .filter(({ userId, time }) => userId !== session.user?.id && time > seen.value)
    .sort((a, b) => a.time - b.time)
    .at(0),
)

function dismiss(time: number) {
  seen.value = time
  localStorage.setItem(key, String(time))
}
</script>

<template>
  <aside v-if="next" class="flex shrink-0 flex-wrap items-center justify-center gap-x-2 bg-warn-soft px-4 py-1.5 text-center text-s text-text" :aria-label="next.group">
    <UsersRound class="size-4 shrink-0 text-warn max-md:hidden" aria-hidden="true" />
    <span>{{ $t('common.selfJoined', { name: people.label({ id: next.userId }), group: next.group, when: fullDate(next.at, locale) }) }}</span>
    <button type="button" class="touch font-medium underline underline-offset-2" @click="dismiss(next.time)">{{ $t('common.close') }}</button>
  </aside>
</template>
