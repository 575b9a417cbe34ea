<script setup lang="ts">
import { Crown } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import { ref } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import IconButton from '@/ui/IconButton.vue'
import { useNotices } from '@/ui/notices'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

const props = defineProps<{ note: Note; to: string; name: string }>()
const { notes } = useRuntime()
const client = useQueryClient()
const notices = useNotices()
const asking = ref(false)

async function give() {
  const { note: { id }, to, name } = props
  await notes.setOwner(id, to)
  notices.show(t('giving.done', { name }))
  await Promise.all([keys.note(id), keys.notes, keys.tree, ...keys.access(id)].map((queryKey) => client.invalidateQueries({ queryKey })))
}
</script>

<template>
  <IconButton :label="$t('giving.make', { name })" @click="asking = true"><Crown class="size-4" aria-hidden="true" /></IconButton>
  <ConfirmDialog v-model:open="asking" :title="$t('giving.title', { name })" :body="$t('giving.body', { name })" :confirm="$t('giving.confirm')" :action="give" />
</template>
