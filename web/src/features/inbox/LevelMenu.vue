<script setup lang="ts">
import { Bell, Check, ChevronRight } from '@lucide/vue'
import { useQuery, useQueryClient } from '@tanstack/vue-query'
import {
  DropdownMenuItemIndicator,
  DropdownMenuPortal,
  DropdownMenuRadioGroup,
  DropdownMenuRadioItem,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import type { NotificationLevel } from '@/api/gen/note'
import { useAttempt } from '@/ui/attempt'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'

/** The part of a note's menu that chooses of which comments and changes one is notified. */
const props = defineProps<{ noteId: string }>()
const { notes } = useRuntime()
const client = useQueryClient()
const attempt = useAttempt()
const levels = {
  changes: { level: 'everything', changes: true },
  everything: { level: 'everything', changes: false },
  usual: { level: 'usual', changes: false },
  mentions: { level: 'mentions', changes: false },
} satisfies Record<string, NotificationLevel>
const level = useQuery({ queryKey: keys.notificationLevel(props.noteId), queryFn: ({ signal }) => notes.notificationLevel(props.noteId, signal), staleTime: 0 })

const current = computed(() => (level.data.value?.changes ? 'changes' : level.data.value?.level))

async function choose(chosen: unknown) {
  const now = levels[chosen as keyof typeof levels]
  if (await attempt(() => notes.setNotificationLevel(props.noteId, now))) client.setQueryData(keys.notificationLevel(props.noteId), now)
}
</script>

<template>
  <DropdownMenuSub>
    <DropdownMenuSubTrigger class="row menu-item">
      <Bell class="size-4.5 text-muted" aria-hidden="true" /><span class="flex-1">{{ $t('inbox.level.title') }}</span>
      <ChevronRight class="size-4 text-muted rtl:-scale-x-100" aria-hidden="true" />
    </DropdownMenuSubTrigger>
    <DropdownMenuPortal>
      <DropdownMenuSubContent class="float z-60 w-60 rounded-lg bg-raised p-1 shadow-float outline-none">
        <DropdownMenuRadioGroup :model-value="current" @update:model-value="choose">
          <DropdownMenuRadioItem v-for="(_, one) in levels" :key="one" :value="one" class="row menu-item">
            <span class="size-4 shrink-0"><DropdownMenuItemIndicator><Check class="size-4" aria-hidden="true" /></DropdownMenuItemIndicator></span>{{ $t(`inbox.level.${one}`) }}
          </DropdownMenuRadioItem>
        </DropdownMenuRadioGroup>
      </DropdownMenuSubContent>
    </DropdownMenuPortal>
  </DropdownMenuSub>
</template>
