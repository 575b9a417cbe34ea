<script setup lang="ts">
import { Users, X } from '@lucide/vue'
import type { GroupShare, ShareRole } from '@/api/gen/note'
import IconButton from '@/ui/IconButton.vue'
import { useGroupName } from './queries'
import RoleSelect from './RoleSelect.vue'
import ShareReason from './ShareReason.vue'

defineProps<{ share: GroupShare; canShare: boolean }>()
const emit = defineEmits<{ role: [role: ShareRole]; remove: [] }>()
const groupName = useGroupName()
</script>

<template>
  <li class="flex flex-wrap items-center gap-x-3 py-1.5" data-test="group-share">
    <span class="inline-flex size-8 shrink-0 items-center justify-center rounded-full bg-hover text-muted"><Users class="size-4" aria-hidden="true" /></span>
    <div class="min-w-32 flex-1">
      <p class="font-medium [overflow-wrap:anywhere]">
        <bdi>{{ groupName(share) }}</bdi>{{ ' ' }}
        <span class="font-normal whitespace-nowrap text-muted">· {{ $t('groups.count', share.members) }}</span>
      </p>
      <ShareReason :share="share" />
    </div>
    <div class="ms-auto flex items-center gap-1">
      <RoleSelect v-if="canShare" :model-value="share.role" :at-least="share.reason && share.role" :label="$t('share.roleOf', { name: groupName(share) })" @update:model-value="emit('role', $event)" />
      <span v-else class="px-2 text-s text-muted">{{ $t(`share.can.${share.role}`) }}</span>
      <IconButton v-if="canShare && share.ownRole" :label="$t('share.remove', { name: groupName(share) })" @click="emit('remove')"><X class="size-4" aria-hidden="true" /></IconButton>
    </div>
  </li>
</template>
