<script setup lang="ts">
// Says what visitors miss although members see it in the text.
import { EyeOff } from '@lucide/vue'
import { useQuery } from '@tanstack/vue-query'
import { computed } from 'vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

const props = defineProps<{ noteId: string }>()
const { notes } = useRuntime()
const { data } = useQuery({
  queryKey: computed(() => keys.withheld(props.noteId)),
  queryFn: ({ signal }) => notes.withheld(props.noteId, signal),
  staleTime: 0,
})
const parts = computed(() => (['draft', 'section', 'rows'] as const).filter((part) => data.value?.withheld?.[part]))
</script>

<template>
  <div aria-live="polite">
    <p v-for="part in parts" :key="part" class="mb-3 flex items-center gap-3 rounded-lg bg-warn-soft px-2 py-2">
      <EyeOff class="size-4 shrink-0" aria-hidden="true" />{{ $t(`links.withheld.${part}`) }}
    </p>
  </div>
</template>
