<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useSession } from '@/data/session/store'
import SlottedText from '@/i18n/SlottedText.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { problemOf, useBackupStatus } from './backup'

const session = useSession()
const { data: status, error, refetch } = useBackupStatus()
const problem = computed(() => problemOf(status.value))
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="backup">
    <h2 id="backup" class="mb-2 text-l font-semibold">{{ $t('backup.title') }}</h2>
    <ErrorNote v-if="error" :error="apiErrorOf(error)" :title="$t('error.title.load')" :retry="refetch" />
    <SkeletonLines v-else-if="!status" :rows="1" />
    <div v-else class="space-y-3">
      <p>
        <SlottedText v-if="status.backedUpAt" text="backup.last">
          <template #when><TimeAgo :date="status.backedUpAt" /></template>
        </SlottedText>
        <template v-else>{{ $t('backup.none') }}</template>
      </p>
      <p v-if="problem" class="rounded-md bg-warn-soft px-3 py-2">{{ problem }} {{ $t('backup.tell') }}</p>
      <p class="text-muted">{{ $t('backup.hint') }}</p>
      <RouterLink
        v-if="session.can('download-archive')"
        :to="{ name: 'moving' }"
        class="touch inline-flex items-center text-accent underline underline-offset-2"
      >
        {{ $t('backup.download') }}
      </RouterLink>
    </div>
  </section>
</template>
