<script setup lang="ts">
import { Ellipsis } from '@lucide/vue'
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui'
import { computed } from 'vue'
import type { User } from '@/api/gen/user'
import { locale, t } from '@/i18n'
import SlottedText from '@/i18n/SlottedText.vue'
import { fullDate } from '@/ui/dates'
import PersonBadge from '@/ui/PersonBadge.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { useSession } from '@/data/session/store'
import { type Action, isAction } from './actions'

const props = defineProps<{ person: User }>()
const emit = defineEmits<{ choose: [action: Action] }>()
const session = useSession()

const actions = computed(() => props.person.actions?.filter(isAction) ?? [])
const standing = computed(() => (props.person.guest ? 'guest' : props.person.admin ? 'admin' : props.person.role))
/** What is going to happen, or waits for somebody. */
const outlook = computed(() => {
  const { active, leaving, sealedUntil, guestUntil } = props.person
  if (leaving === 'started') return t('members.waits')
  if (sealedUntil) return t('members.sealed', { when: fullDate(sealedUntil, locale.value) })
  return active && guestUntil ? t('guests.until', { when: fullDate(guestUntil, locale.value) }) : ''
})
</script>

<template>
  <li class="flex items-center gap-3 border-b border-line py-3" data-test="member">
    <PersonBadge :id="person.id" :name="person.name" />
    <div class="min-w-0 flex-1">
      <p class="flex flex-wrap items-center gap-x-2">
        <bdi class="font-medium">{{ person.name }}</bdi>
        <span v-if="person.id === session.user?.id" class="text-muted">({{ $t('common.you') }})</span>
        <span v-if="!person.active" class="rounded-full bg-danger-soft px-2 text-s text-danger">{{ $t('members.inactive') }}</span>
        <span v-if="standing !== 'member'" class="text-s text-muted md:hidden">{{ $t(`members.${standing}`) }}</span>
      </p>
      <p class="truncate text-s text-muted">{{ person.email }}</p>
      <p v-if="outlook" class="text-s">{{ outlook }}</p>
    </div>
    <p class="text-end text-s text-muted max-md:hidden">
      {{ $t(`members.${standing}`) }}<br />
      <SlottedText text="members.since"><template #when><TimeAgo :date="person.createdAt" /></template></SlottedText>
    </p>
    <DropdownMenuRoot v-if="actions.length" :modal="false">
      <DropdownMenuTrigger class="touch-square inline-flex size-8 items-center justify-center rounded-md text-muted hover:bg-hover" :aria-label="$t('members.actions', { name: person.name })">
        <Ellipsis class="size-5" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent align="end" class="float z-60 min-w-52 rounded-lg bg-raised p-1 shadow-float outline-none">
          <DropdownMenuItem v-for="action in actions" :key="action" class="row menu-item" :class="action === 'delete' && 'text-danger'" @select="emit('choose', action)">
            {{ $t(`members.do.${action}.label`) }}
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
    <span v-else class="size-8" />
  </li>
</template>
