<script setup lang="ts">
import { Globe } from '@lucide/vue'
import { computed, nextTick, onMounted, useId, useTemplateRef } from 'vue'
import type { Note } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { hasCommand } from '@/ui/platform'
import { isForInputMethod } from '@/ui/inputMethod'
import { usePublicComments } from '../sharing/public'
import CommentField from './CommentField.vue'

/**
 * `ready` says whether it can be sent, if that does not depend on the text. With `isDraft`, Esc keeps a text, and
 * is left to the panel, which closes. With `isPrivate`, the text is not for visitors, also if they read comments.
 * `send` says whether the form has said that they can read it.
 */
const props = withDefaults(
  defineProps<{
    note: Note
    label: string
    submit: string
    busy: boolean
    waits?: boolean
    failure?: ApiError
    focused?: boolean
    ready?: boolean
    isDraft?: boolean
    isPrivate?: boolean
  }>(),
  { ready: undefined, failure: undefined },
)
const body = defineModel<string>({ required: true })
const emit = defineEmits<{ send: [isPublic: boolean]; cancel: [] }>()
const field = useTemplateRef('field')
const hint = useId()
const isPublic = usePublicComments(
  () => props.note,
  () => !props.isPrivate,
)

function press(event: KeyboardEvent) {
  if (isForInputMethod(event)) return
  if (event.key === 'Escape' && !(props.isDraft && (props.ready || body.value.trim()))) emit('cancel')
  else if (event.key === 'Enter' && hasCommand(event)) void send()
  else return
  event.preventDefault()
  event.stopPropagation()
}
const canSend = computed(() => !props.busy && (props.ready ?? body.value.trim() !== ''))
async function send() {
  field.value?.finish()
  await nextTick() // until the draft has that edit
  if (canSend.value) emit('send', isPublic.value)
}

onMounted(() => props.focused && field.value?.focus())
defineExpose({ focus: () => field.value?.focus() })
</script>

<template>
  <form class="flex flex-col gap-2" @submit.prevent="send">
    <CommentField ref="field" v-model="body" :note-id="note.id" :label="label" :described-by="hint" @key="press" />
    <p v-if="isPublic" :id="hint" class="flex items-center gap-1 text-s font-medium text-warn">
      <Globe class="size-3.5 shrink-0" aria-hidden="true" />{{ $t('comments.public') }}
    </p>
    <p v-if="waits" role="status" class="text-s text-muted">{{ $t('comments.waits') }}</p>
    <ErrorNote v-else-if="failure" :error="failure" />
    <div class="flex justify-end gap-2">
      <AppButton kind="quiet" @click="emit('cancel')">{{ $t('common.cancel') }}</AppButton>
      <AppButton kind="primary" type="submit" :busy="busy" :disabled="!canSend">{{ submit }}</AppButton>
    </div>
  </form>
</template>
