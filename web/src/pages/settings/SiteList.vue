<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { ref } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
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
const chosen = ref('')
const asking = ref(false)

function ask(name: string) {
  chosen.value = name
  asking.value = true
}

async function end() {
  await people.endSite(chosen.value).finally(refetch)
  client.removeQueries({ queryKey: ['links'] })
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
        class="flex items-center gap-3 border-b border-line py-3"
        data-test="site"
      >
        <div class="min-w-0 flex-1 wrap-anywhere">
          <a :href="site.url" target="_blank" rel="noopener" class="touch flex items-center text-accent underline">{{
            site.url
          }}</a>
          <p class="text-s text-muted">{{ $t('sites.by', { name: site.createdBy.name, count: site.visits }) }}</p>
          <p v-if="site.paused" class="text-s text-muted">{{ $t('sites.paused') }}</p>
        </div>
        <AppButton :aria-label="$t('sites.endOf', { name: site.name })" @click="ask(site.name)">{{
          $t('sites.end')
        }}</AppButton>
      </li>
    </ul>
    <ConfirmDialog
      v-model:open="asking"
      :title="$t('sites.endTitle', { name: chosen })"
      :body="$t('sites.endBody')"
      :confirm="$t('sites.end')"
      :action="end"
    />
  </section>
</template>
