<script setup lang="ts">
import { computed, ref, useId, type VNode, watchEffect } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import type { Source } from '@/lib/properties/filter'
import { useNames } from '@/data/cache/names'
import NotePicker from '../tree/NotePicker.vue'

/** Chooses the source of a view in the note `ownerId`. */
const props = defineProps<{ ownerId?: string }>()
const from = defineModel<Source | undefined>({ required: true })
const names = useNames()
const labelId = useId()
const isChoosing = ref(false)

function change(id: string | undefined, deep: boolean): void {
  from.value = id && (deep || id !== props.ownerId) ? { id, deep } : undefined
}

const id = computed({
  get: () => from.value?.id ?? props.ownerId ?? null,
  set: (chosen) => change(chosen ?? undefined, deep.value),
})
const deep = computed({ get: () => !!from.value?.deep, set: (is) => change(id.value ?? undefined, is) })
const isOwn = computed(() => !from.value || from.value.id === props.ownerId)
watchEffect(() => isOwn.value || void names.want(`/n/${id.value}`))
const title = computed(() => {
  if (isOwn.value) return t('noteView.source.own')
  const name = names.at(`/n/${id.value}`)
  return name ? name.present || t('common.untitled') : t('noteView.source.unknown')
})

const focusSearch = ({ el }: VNode) => (el as HTMLElement).querySelector('input')?.focus()
</script>

<template>
  <div role="group" class="flex flex-col gap-1" :aria-labelledby="labelId">
    <span :id="labelId" class="font-medium">{{ $t('noteView.source.label') }}</span>
    <div class="flex items-center gap-2">
      <bdi class="min-w-0 flex-1 truncate">{{ title }}</bdi>
      <AppButton :aria-expanded="isChoosing" @click="isChoosing = !isChoosing">
        {{ $t('noteView.source.choose') }}
      </AppButton>
    </div>
    <NotePicker v-if="isChoosing" v-model="id" no-top any-role @vue:mounted="focusSearch" />
    <label class="touch flex min-h-8 items-center gap-2">
      <input v-model="deep" type="checkbox" class="size-4 accent-accent" :disabled="!id" />
      {{ $t('noteView.source.deep') }}
    </label>
  </div>
</template>
