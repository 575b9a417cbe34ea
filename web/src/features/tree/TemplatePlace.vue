<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { useCreating } from './creating'
import NotePicker from './NotePicker.vue'
import { canAddBelow, useCachedNote } from './queries'

/** Asks where a note from a template belongs, and proposes the template's parent. */
const props = defineProps<{ template: NoteItem }>()
const emit = defineEmits<{ close: [] }>()
const creating = useCreating()
const proposed = useCachedNote(() => props.template.parentId, true)
const chosen = shallowRef<string | null>()
const parentId = computed({
  get() {
    if (chosen.value !== undefined) return chosen.value
    return proposed.value && !canAddBelow(proposed.value) ? null : (props.template.parentId ?? null)
  },
  set: (id) => (chosen.value = id),
})
const parent = useCachedNote(() => parentId.value, true)
const place = computed(() => {
  if (!parentId.value) return t('tree.template.atTop')
  return parent.value ? t('tree.template.belowNote', { title: parent.value.title || t('common.untitled') }) : ''
})

function submit(): void {
  void creating.below(parentId.value ? { id: parentId.value } : undefined, props.template.id)
  emit('close')
}
</script>

<template>
  <AppDialog :open="true" :title="$t('tree.template.place')" @update:open="emit('close')">
    <NotePicker v-model="parentId" class="px-5" :hidden="[template.id]" @confirm="place && submit()" />
    <form class="flex flex-wrap items-center justify-end gap-2 border-t border-line px-5 py-3" @submit.prevent="submit">
      <p role="status" class="min-w-32 flex-1 text-s wrap-anywhere text-muted">{{ place }}</p>
      <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
      <AppButton type="submit" kind="primary" :disabled="!place">{{ $t('tree.template.create') }}</AppButton>
    </form>
  </AppDialog>
</template>
