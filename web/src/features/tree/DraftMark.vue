<script setup lang="ts">
import { EyeOff } from '@lucide/vue'
import { useQueryClient } from '@tanstack/vue-query'
import type { Note } from '@/api/gen/note'
import ConfirmButton from '@/ui/ConfirmButton.vue'
import { useNoteCache } from '@/data/cache/cache'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

const props = defineProps<{ note: Note }>()
const { notes } = useRuntime()
const client = useQueryClient()
const cache = useNoteCache()

async function clear() {
  const { id } = props.note
  await notes.clearDraft(id)
  cache.store(await notes.read(id))
  for (const queryKey of [keys.publicAbove(id), keys.withheld(id)]) void client.invalidateQueries({ queryKey })
}
</script>

<template>
  <span class="flex flex-wrap items-center gap-1" data-test="draft">
    <EyeOff class="size-3.5" aria-hidden="true" />{{ $t('tree.draft.mark') }}
    <ConfirmButton
      v-if="['owner', 'editor'].includes(note.role) && !note.trashedAt"
      :title="$t('tree.draft.title')"
      :body="$t('tree.draft.body')"
      :label="$t('tree.draft.clear')"
      :action="clear"
      kind="quiet"
      harmless
    />
  </span>
</template>
