<script setup lang="ts">
import { ref } from 'vue'
import type { Note } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import NotePicker from '../tree/NotePicker.vue'
import { useTrustActions } from './actions'

const props = defineProps<{ note: Note }>()
const emit = defineEmits<{ close: [] }>()
const actions = useTrustActions()
const { busy, failure, run } = useSubmit()
const replacement = ref(props.note.retirement?.replacement?.id ?? null)
const isReplaced = ref(!!replacement.value)

const submit = () =>
  run(async () => {
    await actions.retire(props.note.id, (isReplaced.value && replacement.value) || undefined)
    emit('close')
  })
</script>

<template>
  <AppDialog :open="true" :title="$t('trust.retireTitle')" @update:open="emit('close')">
    <form class="flex min-h-0 flex-col" @submit.prevent="submit">
      <div class="flex min-h-0 flex-col gap-3 px-5 pb-5">
        <p class="text-muted">{{ $t('trust.retireBody') }}</p>
        <label class="touch flex items-center gap-2">
          <input v-model="isReplaced" type="checkbox" class="size-4 accent-accent" />{{ $t('trust.isReplaced') }}
        </label>
        <NotePicker v-if="isReplaced" v-model="replacement" :hidden="[note.id]" no-top any-role />
        <ErrorNote v-if="failure" :error="failure" />
      </div>
      <footer class="flex flex-wrap justify-end gap-2 border-t border-line px-5 py-3">
        <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
        <AppButton type="submit" kind="primary" :busy="busy" :disabled="busy || (isReplaced && !replacement)">{{
          $t('trust.retire')
        }}</AppButton>
      </footer>
    </form>
  </AppDialog>
</template>
