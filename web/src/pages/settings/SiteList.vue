<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import type { ManagedSite } from '@/api/gen/user'
import { t } from '@/i18n'
import ConfirmButton from '@/ui/ConfirmButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useRuntime } from '@/data/runtime'
import { useSites } from '@/features/sharing/queries'

const { people } = useRuntime()
const client = useQueryClient()
const notices = useNotices()
const { data: sites, error, refetch } = useSites()

function refresh(): void {
  client.removeQueries({ queryKey: ['links'] })
  void refetch()
}

async function takeOver({ noteId, name }: ManagedSite) {
  await people.publishSite(noteId!, name).finally(refresh)
  notices.show(t('sites.takenOver'))
}

async function end({ name }: ManagedSite) {
  await people.endSite(name).finally(refresh)
  notices.show(t('sites.ended'))
}
</script>

<template>
  <section class="border-t border-line py-7" aria-labelledby="sites">
    <h2 id="sites" class="mb-2 text-l font-semibold">{{ $t('settings.workspace.sites') }}</h2>
    <ErrorNote v-if="error" :error="apiErrorOf(error)" :title="$t('error.title.load')" :retry="refetch" />
    <SkeletonLines v-else-if="!sites" :rows="1" />
    <p v-else-if="!sites.length" class="text-muted">{{ $t('sites.none') }}</p>
    <ul v-else>
      <li
        v-for="site in sites"
        :key="site.name"
        class="flex flex-wrap items-center gap-3 border-b border-line py-3"
        data-test="site"
      >
        <div class="min-w-48 flex-1 wrap-anywhere">
          <a :href="site.url" target="_blank" rel="noopener" class="touch flex items-center text-accent underline">{{
            site.url
          }}</a>
          <p class="text-s text-muted">
            {{ $t('sites.by', { name: site.createdBy.name || $t('common.someone'), count: site.visits }) }}
          </p>
          <p v-if="site.paused" class="text-s text-muted">
            {{ $t(site.createdBy.id ? 'sites.paused' : 'sites.withoutPublisher') }}
            <template v-if="!site.noteId">{{ $t('sites.askToEdit') }}</template>
          </p>
        </div>
        <ConfirmButton
          v-if="site.paused && site.noteId"
          harmless
          :aria-label="$t('sites.takeOverOf', { name: site.name })"
          :label="$t('sites.takeOver')"
          :title="$t('sites.takeOverTitle', { name: site.name })"
          :body="$t('sites.warning')"
          :action="() => takeOver(site)"
        />
        <ConfirmButton
          :aria-label="$t('sites.endOf', { name: site.name })"
          :label="$t('sites.end')"
          :title="$t('sites.endTitle', { name: site.name })"
          :body="$t('sites.endBody')"
          :action="() => end(site)"
        />
      </li>
    </ul>
  </section>
</template>
