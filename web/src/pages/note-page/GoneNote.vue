<script setup lang="ts">
import { FileX } from '@lucide/vue'
import { computed, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { copyText } from '@/ui/clipboard'
import EmptyState from '@/ui/EmptyState.vue'
import { useNotices } from '@/ui/notices'
import { useEditing } from '@/data/saving/store'
import type { EditSession } from '@/data/saving/session'
import { useCurrentList } from '@/data/cache/currentList'
import AskForAccess from './AskForAccess.vue'
import { useSessionView } from './view'

const props = defineProps<{
  session?: EditSession
  /** The id of a note that the person may ask for. */
  id?: string
}>()
const router = useRouter()
const currentList = useCurrentList()
const editing = useEditing()
const notices = useNotices()
const view = useSessionView(shallowRef(props.session))
const kept = computed(() => (view.value?.unsent ? view.value.mine : undefined))

async function copy() {
  if (kept.value && (await copyText(`# ${kept.value.title}\n\n${kept.value.body}`))) notices.show(t('common.copied'))
}

async function keep() {
  if (!props.session || !kept.value) return
  const copy = await editing.compose({ ...kept.value, title: t('save.copyOf', { title: kept.value.title || t('common.untitled') }).slice(0, 300) })
  await props.session.discard()
  notices.show(t('save.keptAsNew'))
  await router.push({ name: 'note', params: { id: copy.key } })
}
</script>

<template>
  <div class="scroll grid flex-1 place-items-center p-6" role="status">
    <div v-if="kept" class="w-full max-w-xl">
      <h1 class="text-l font-semibold">{{ $t('note.gone') }}</h1>
      <p class="mt-1 text-muted">{{ $t('note.goneUnsent') }}</p>
      <div class="mt-4 flex gap-2">
        <AppButton kind="primary" @click="keep">{{ $t('save.asNewNote') }}</AppButton>
        <AppButton @click="copy">{{ $t('save.copyText') }}</AppButton>
      </div>
      <pre
        class="mt-4 max-h-96 overflow-auto rounded-lg border border-line p-4 font-sans whitespace-pre-wrap"
        tabindex="0"
        >{{ kept.body }}</pre
      >
    </div>
    <EmptyState v-else :icon="FileX" :text="session ? `${$t('note.gone')}. ${$t('note.goneBody')}` : `${$t('note.missing')}. ${$t('note.missingBody')}`">
      <AskForAccess v-if="id" :id="id" />
      <AppButton @click="router.push(currentList.location)">{{ $t('missing.home') }}</AppButton>
    </EmptyState>
  </div>
</template>
