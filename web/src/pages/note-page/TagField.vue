<script setup lang="ts">
import { Hash, X } from '@lucide/vue'
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { RouterLink } from 'vue-router'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { handleKey, isForInputMethod } from '@/ui/inputMethod'
import { useTags } from '@/data/cache/queries'
import { tagLocation } from '@/data/cache/tags'

const props = defineProps<{ tags: string[]; readonly: boolean }>()
const emit = defineEmits<{ change: [tags: string[]] }>()
const notices = useNotices()
const adding = ref(false)
const known = useTags(adding)
const text = ref('')
const input = useTemplateRef('input')
const adder = useTemplateRef('adder')
const limit = 32

const suggestions = computed(() => (known.data.value ?? []).map(({ tag }) => tag).filter((tag) => !props.tags.includes(tag)))

async function begin() {
  adding.value = true
  await nextTick()
  input.value?.focus()
}

function add() {
  const words = text.value.split(',').map((tag) => tag.trim().replace(/^#/, '').slice(0, 64)).filter(Boolean)
  const next = [...new Set([...props.tags, ...words])]
  text.value = ''
  if (next.length > limit) return notices.show(t('note.tooManyTags'))
  if (next.length > props.tags.length) emit('change', next)
}

function finish(event: KeyboardEvent) {
  if (isForInputMethod(event)) return
  event.preventDefault()
  if (text.value.trim()) return add()
  void end()
}

async function end() {
  add()
  adding.value = false
  await nextTick()
  adder.value?.focus()
}

function leave() {
  add()
  adding.value = false
}

function backspace() {
  if (!text.value && props.tags.length) emit('change', props.tags.slice(0, -1))
}
</script>

<template>
  <ul class="flex flex-wrap items-center gap-1.5 text-s" :aria-label="$t('note.tags')">
    <li v-for="tag in tags" :key="tag" class="inline-flex rounded-full bg-hover">
      <RouterLink
        :to="tagLocation(tag)"
        class="touch-square inline-flex min-h-6 max-w-52 items-center rounded-full ps-2.5 hover:underline"
        :class="readonly && 'pe-2.5'"
      >
        <bdi class="truncate">{{ tag }}</bdi>
      </RouterLink>
      <button
        v-if="!readonly"
        type="button"
        class="touch-square ms-0.5 inline-flex size-6 items-center justify-center rounded-full text-muted hover:text-text"
        :aria-label="$t('note.removeTag', { tag })"
        @click="emit('change', tags.filter((other) => other !== tag))"
      >
        <X class="size-3.5" aria-hidden="true" />
      </button>
    </li>
    <li v-if="!readonly" class="flex">
      <input
        v-if="adding"
        ref="input"
        v-model="text"
        class="touch min-h-6 w-32 rounded-full border border-control bg-raised px-2.5 outline-none focus:border-accent"
        list="known-tags"
        :aria-label="$t('note.addTag')"
        maxlength="64"
        @keydown.enter="finish"
        @keydown.,.prevent="add"
        @keydown.esc.stop="handleKey($event, end)"
        @keydown.backspace="backspace"
        @blur="leave"
      />
      <button v-else ref="adder" type="button" class="touch inline-flex min-h-6 items-center gap-1 rounded-full px-2 text-muted hover:bg-hover hover:text-text" @click="begin">
        <Hash class="size-3.5" aria-hidden="true" />{{ $t('note.addTag') }}
      </button>
      <datalist id="known-tags"><option v-for="tag in suggestions" :key="tag" :value="tag" /></datalist>
    </li>
  </ul>
</template>
