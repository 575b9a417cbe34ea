<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed } from 'vue'
import type { AuditEntry } from '@/api/gen/user'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { exactDate } from '@/ui/dates'
import TraceLink from '@/ui/TraceLink.vue'
import { browserOf } from '@/data/session/browser'
import { isKnown, namesIn } from './entry'

const props = defineProps<{ entry: AuditEntry }>()
const emit = defineEmits<{ person: [] }>()

const action = computed(() => (isKnown(props.entry.action) ? t(`audit.action.${props.entry.action}`) : props.entry.action))
const names = computed(() => namesIn(props.entry, t('audit.everybody')))
const device = computed(() => {
  const { browser, system } = browserOf(props.entry.agent)
  return browser && system ? t('sessions.browser', { browser, system }) : browser
})
/** What only somebody who looks closer wants to know. */
const more = computed(() => {
  const { action, objectKind, objectId, sessionId, agent, traceId, details } = props.entry
  const all = { action, [objectKind]: objectId, ...details, session: sessionId, agent, trace: traceId }
  return Object.entries(all).filter(([name, value]) => value && name !== 'name')
})
</script>

<template>
  <details class="group border-b border-line">
    <summary class="flex cursor-pointer list-none items-start gap-2 py-3">
      <ChevronRight class="mt-1 size-4 shrink-0 text-muted group-open:rotate-90 rtl:-scale-x-100" aria-hidden="true" />
      <span class="min-w-0 flex-1 [overflow-wrap:anywhere]">
        <span class="block"><span class="font-medium">{{ action }}</span><template v-for="name in names" :key="name"> · <bdi>{{ name }}</bdi></template></span>
        <span class="block text-s text-muted">
          <bdi>{{ entry.details.assistant ? $t('common.assistant', { name: entry.actorName }) : entry.actorName || (entry.details.via === 'scim' ? 'SCIM' : $t('audit.nobody')) }}</bdi> · <time :datetime="entry.at">{{ exactDate(entry.at, locale) }}</time>
          <template v-if="device"> · <bdi>{{ device }}</bdi></template>
          <template v-if="entry.address"> · <bdi>{{ entry.address }}</bdi></template>
        </span>
      </span>
    </summary>
    <div class="ps-6 pb-4">
      <dl class="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 text-s">
        <template v-for="[name, value] in more" :key="name">
          <dt class="text-muted">{{ name }}</dt>
          <dd class="min-w-0 font-mono [overflow-wrap:anywhere]">{{ value }}</dd>
        </template>
      </dl>
      <TraceLink :trace="entry.traceId" class="mt-2" />
      <AppButton v-if="entry.actorId" class="mt-3" @click="emit('person')">{{ $t('audit.only', { name: entry.actorName }) }}</AppButton>
    </div>
  </details>
</template>
