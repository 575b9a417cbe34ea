<script setup lang="ts">
import { ArchiveX, BadgeAlert, BadgeCheck, BadgeHelp } from '@lucide/vue'
import { computed } from 'vue'
import type { Verification } from '@/api/gen/note'
import { locale, t } from '@/i18n'
import { dayOf } from '@/ui/dates'
import { useMinute } from '@/ui/minute'
import { stateOf } from './state'

/** Says in one line whether a note can be relied on. It shows nothing if nobody has said so. */
const props = defineProps<{ verification?: Verification; isRetired?: boolean }>()
const minute = useMinute()
const looks = {
  verified: { icon: BadgeCheck, colour: 'text-ok' },
  changed: { icon: BadgeHelp, colour: 'text-muted' },
  overdue: { icon: BadgeAlert, colour: 'text-warn' },
}
const mark = computed(() => {
  if (props.isRetired) return { icon: ArchiveX, colour: 'text-warn', text: t('trust.retired') }
  if (!props.verification) return undefined
  const { by, at, dueAt = at } = props.verification
  const state = stateOf(props.verification, Math.max(minute.value, Date.now()))
  const words = { name: by.name || t('common.someone'), day: dayOf(at, locale.value), due: dayOf(dueAt, locale.value) }
  return { ...looks[state], text: t(`trust.mark.${state}`, words) }
})
</script>

<template>
  <span v-if="mark" class="flex min-w-0 gap-1 text-s font-normal" :class="mark.colour" data-test="status">
    <component :is="mark.icon" class="mt-0.5 size-3.5 shrink-0" aria-hidden="true" />
    <span class="min-w-0 wrap-anywhere">{{ mark.text }}</span>
  </span>
</template>
