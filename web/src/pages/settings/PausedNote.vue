<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { appsApi } from '@/api/apps'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

// Tokens, apps and webhooks pause together, and the list of apps says so.
const api = appsApi(useRuntime().send)
const { data } = useQuery({ queryKey: keys.apps, queryFn: ({ signal }) => api.list(signal), staleTime: 0 })
</script>

<template>
  <p v-if="data?.paused" class="my-2 text-danger" data-test="paused">{{ $t('tokens.paused') }}</p>
</template>
