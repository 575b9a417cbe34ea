<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import type { Note } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { copyText } from '@/ui/clipboard'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'
import { keys } from '@/data/runtime/keys'

const props = defineProps<{ session: EditSession; refusal: ApiError }>()
const { t } = useI18n()
const router = useRouter()
const editing = useEditing()
const notices = useNotices()

const client = useQueryClient()
const title = computed(() => {
  const owner = props.refusal.code === 'role-too-low' && client.getQueryData<Note>(keys.note(props.session.id ?? ''))?.owner.name
  return owner ? t('save.noLongerYours', { owner }) : t('save.refusedWhy')
})

async function copy() {
  const { title, body } = props.session.mine
  if (await copyText(`# ${title}\n\n${body}`)) notices.show(t('common.copied'))
}

async function keep() {
  const { mine } = props.session
  const copied = await editing.compose({ ...mine, title: t('save.copyOf', { title: mine.title || t('common.untitled') }).slice(0, 300) })
  await props.session.discard()
  notices.show(t('save.keptAsNew'))
  await router.push({ name: 'note', params: { id: copied.key } })
}
</script>

<template>
  <div>
    <ErrorNote :error="refusal" :title="title" />
    <div class="mt-2 flex flex-wrap gap-2">
      <AppButton v-if="refusal.full" @click="session.insist()">{{ $t('common.retry') }}</AppButton>
      <AppButton @click="copy">{{ $t('save.copyText') }}</AppButton>
      <AppButton v-if="session.id && !refusal.full" @click="keep">{{ $t('save.asNewNote') }}</AppButton>
    </div>
  </div>
</template>
