<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { useMoving, type Moved } from './moving'
import NotePicker from './NotePicker.vue'
import { useLevel } from './queries'

const props = defineProps<{ notes: Moved[] }>()
const emit = defineEmits<{ close: [] }>()
const moving = useMoving()
const ids = props.notes.map(({ id }) => id)
const owned = props.notes.every(({ role }) => role === 'owner')
const parent = ref<string | null>(props.notes[0]!.parentId ?? null)
/** 'last', 'first', or the id of the sibling to follow. */
const position = ref('last')
const level = useLevel(() => parent.value ?? 'private')
const siblings = computed(() => level.items.value.filter(({ id }) => !ids.includes(id)))
watch(parent, () => (position.value = 'last'))

function submit() {
  const after = position.value === 'last' ? undefined : position.value === 'first' ? null : position.value
  void moving.move(props.notes, { parentId: parent.value, after })
  emit('close')
}

const heading = computed(() => {
  if (props.notes.length > 1) return t('tree.moveSeveral', props.notes.length)
  return t('tree.moveTitle', { title: props.notes[0]!.title || t('common.untitled') })
})
</script>

<template>
  <AppDialog :open="true" :title="heading" @update:open="emit('close')">
    <NotePicker v-model="parent" class="px-5" :hidden="ids" :no-top="!owned" />
    <form class="flex flex-wrap items-center justify-end gap-2 border-t border-line px-5 py-3" @submit.prevent="submit">
      <select v-model="position" class="field w-auto! min-w-32 flex-1 truncate" :aria-label="$t('tree.position.label')">
        <option value="first">{{ $t('tree.position.first') }}</option>
        <option v-for="{ id, title } in siblings" :key="id" :value="id">{{ $t('tree.position.after', { title: title || $t('common.untitled') }) }}</option>
        <option value="last">{{ $t('tree.position.last') }}</option>
      </select>
      <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
      <AppButton type="submit" kind="primary" :disabled="!parent && !owned">{{ $t('tree.move') }}</AppButton>
    </form>
  </AppDialog>
</template>
