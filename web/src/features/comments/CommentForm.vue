<script setup lang="ts">
import { Globe } from '@lucide/vue'
import { computed, nextTick, onMounted, ref, shallowRef, useId, useTemplateRef, watch } from 'vue'
import type { Note } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { useChoice } from '@/ui/choice'
import ErrorNote from '@/ui/ErrorNote.vue'
import { hasCommand } from '@/ui/platform'
import { isForInputMethod } from '@/ui/inputMethod'
import { mentionAddress } from '@/lib/markdown/links'
import { usePublicComments } from '../sharing/public'
import MentionBadge from './MentionBadge.vue'
import { useMentionable } from './mentionable'
import { wantedName, withLinks, withNames, type Mentionable } from './mentions'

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
/** Markdown. The field shows names in place of links to people and groups. */
const body = defineModel<string>({ required: true })
const emit = defineEmits<{ send: [isPublic: boolean]; cancel: [] }>()
const field = useTemplateRef('field')
const list = useId()
const hint = useId()
const isPublic = usePublicComments(() => props.note, () => !props.isPrivate)

const known = new Map<string, string>()
const text = ref(withNames(body.value, known))
watch(body, (now) => {
  if (now !== withLinks(text.value, known)) text.value = withNames(now, known)
})

const people = useMentionable(() => props.note.id)
const wanted = ref<string>()
const offered = shallowRef<Mentionable[]>([])
watch(wanted, async (now) => {
  if (now === undefined) return void (offered.value = [])
  const found = await people.find(now).catch(() => [])
  if (wanted.value === now) offered.value = found
})
const { active, onKey, option } = useChoice(offered, mention)

function typed() {
  const { value, selectionStart } = field.value!
  text.value = value
  body.value = withLinks(value, known)
  wanted.value = wantedName(value.slice(0, selectionStart))
}

async function mention(one: Mentionable) {
  const { name } = one
  const at = field.value!.selectionStart
  const before = text.value.slice(0, at - wanted.value!.length)
  known.set(name, mentionAddress(one))
  text.value = `${before}${name} ${text.value.slice(at)}`
  body.value = withLinks(text.value, known)
  wanted.value = undefined
  people.offerShare(one)
  await nextTick()
  field.value!.focus()
  field.value!.setSelectionRange(before.length + name.length + 1, before.length + name.length + 1)
}

function press(event: KeyboardEvent) {
  if (isForInputMethod(event)) return
  if (offered.value.length && !hasCommand(event)) {
    if (event.key === 'Escape') wanted.value = undefined
    else onKey(event)
    if (event.key !== 'Escape' && !event.defaultPrevented) return
  } else if (event.key === 'Escape' && !(props.isDraft && (props.ready || body.value.trim()))) emit('cancel')
  else if (event.key === 'Enter' && hasCommand(event)) send()
  else return
  event.preventDefault()
  event.stopPropagation()
}
const canSend = computed(() => !props.busy && (props.ready ?? body.value.trim() !== ''))
function send() {
  if (canSend.value) emit('send', isPublic.value)
}

onMounted(() => props.focused && field.value?.focus())
defineExpose({ focus: () => field.value?.focus() })
</script>

<template>
  <form class="flex flex-col gap-2" @submit.prevent="send">
    <textarea
      ref="field"
      :value="text"
      class="field comment-field"
      rows="2"
      maxlength="10000"
      dir="auto"
      :aria-label="label"
      :placeholder="label"
      :aria-describedby="isPublic ? hint : undefined"
      :aria-controls="offered.length ? list : undefined"
      :aria-activedescendant="offered.length ? `${list}-${active}` : undefined"
      @input="typed"
      @keydown="press"
      @blur="wanted = undefined"
    />
    <ul v-if="offered.length" :id="list" role="listbox" :aria-label="$t('comments.mention')" class="rounded-lg border border-line p-1">
      <li
        v-for="(one, index) in offered"
        :id="`${list}-${index}`"
        :key="one.id"
        v-bind="option(index)"
        class="row cursor-pointer"
        :class="index === active && 'bg-hover'"
      >
        <MentionBadge :one="one" /><bdi class="min-w-0 flex-1 truncate">{{ one.name }}</bdi>
        <span v-if="one.outside" class="text-s text-muted">{{ $t('comments.noAccess') }}</span>
      </li>
    </ul>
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

<style scoped>
.comment-field {
  field-sizing: content;
  min-height: 4rem;
  max-height: 40vh;
  resize: vertical;
}
</style>
