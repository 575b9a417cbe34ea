<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { computed } from 'vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import SiteAddress from './SiteAddress.vue'

/** The addresses of a published note in the sites above it. */
const props = defineProps<{ noteId: string }>()
const { people } = useRuntime()
const { data: pages } = useQuery({
  queryKey: computed(() => [...keys.publicAbove(props.noteId), 'sites']),
  queryFn: ({ signal }) => people.sitePages(props.noteId, signal),
  staleTime: 0,
})
</script>

<template>
  <div v-for="{ url } in pages" :key="url" class="mt-2">
    <p class="font-medium">{{ $t('sites.above') }}</p>
    <SiteAddress :url="url" />
  </div>
</template>
