<script setup lang="ts">
import { useQueryClient } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import type { EditSession } from '@/data/saving/session'
import { keys } from '@/data/runtime/keys'
import { useRescue } from './rescue'

const props = defineProps<{ session: EditSession; refusal: ApiError }>()
const { copy, keep } = useRescue(() => props.session)

const client = useQueryClient()
const title = computed(() => {
  const owner = props.refusal.code === 'role-too-low' && client.getQueryData<Note>(keys.note(props.session.id ?? ''))?.owner.name
  return owner ? t('save.noLongerYours', { owner }) : t('save.refusedWhy')
})
</script>

<template>
  <div>
    <ErrorNote :error="refusal" :title="title" />
    <div class="mt-2 flex flex-wrap gap-2">
      <AppButton v-if="refusal.code === 'shows-withheld'" kind="danger" @click="session.showWithheld()">
        {{ $t('editor.withheld.confirm') }}
      </AppButton>
      <AppButton v-if="refusal.full" @click="session.retryNow()">{{ $t('common.retry') }}</AppButton>
      <AppButton @click="copy">{{ $t('save.copyText') }}</AppButton>
      <AppButton v-if="session.id && !refusal.full" @click="keep">{{ $t('save.asNewNote') }}</AppButton>
    </div>
  </div>
</template>
