<script setup lang="ts">
import { computed } from 'vue'
import type { GroupShare, Share } from '@/api/gen/note'
import { t } from '@/i18n'
import SlottedText from '@/i18n/SlottedText.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { usePeople } from '@/data/people/store'
import { useGroupName } from './queries'

/** Says where a role comes from: "can edit, through Design, from Handbook", or who gave it in this note. */
const props = defineProps<{ share: Share | GroupShare }>()
const people = usePeople()
const groupName = useGroupName()

const why = computed(() => {
  const { role, reason } = props.share
  if (!reason) return ''
  const { groupId, groupName: name = '', above, note } = reason
  const from = note ? t('share.why.from', { title: note.title || t('common.untitled') }) : t('share.why.above')
  return [t(`share.can.${role}`), groupId && t('share.why.through', { group: groupName({ groupId, name }) }), above && from].filter(Boolean).join(', ')
})
</script>

<template>
  <p class="text-s text-muted">
    <bdi v-if="why">{{ why }}</bdi>
    <SlottedText v-else text="share.why.sharedBy">
      <template #name><bdi>{{ people.label(share.sharedBy) }}</bdi></template>
      <template #when><TimeAgo :date="share.createdAt" /></template>
    </SlottedText>
  </p>
</template>
