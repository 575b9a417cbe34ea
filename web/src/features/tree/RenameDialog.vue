<script setup lang="ts">
import { ref } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'
import { useEditing } from '@/data/saving/store'

const props = defineProps<{ item: NoteItem }>()
const emit = defineEmits<{ close: [] }>()
const { notes } = useRuntime()
const editing = useEditing()
const title = ref(props.item.title)
const { busy, failure, run } = useSubmit()

/** The title is saved as if it were typed in the note, so it agrees with a page that has the note open. */
const submit = () =>
  run(async () => {
    const { id } = props.item
    if (!editing.find(id)) await editing.open(await notes.read(id))
    const session = editing.find(id)
    if (!session) throw new Error('the code for editing did not load')
    const release = editing.hold(session)
    session.edit({ title: title.value.trim() })
    emit('close')
    await session.flush().finally(release)
  })
</script>

<template>
  <AppDialog :open="true" :title="$t('tree.rename')" @update:open="emit('close')">
    <form @submit.prevent="submit">
      <div class="flex flex-col gap-4 px-5 pb-5">
        <label class="flex flex-col gap-1 font-medium">
          {{ $t('tree.space.name') }}
          <input
            v-model="title"
            class="field font-normal"
            maxlength="300"
            @focus="($event.target as HTMLInputElement).select()"
          />
        </label>
        <ErrorNote v-if="failure" :error="failure" />
      </div>
      <footer class="flex justify-end gap-2 border-t border-line px-5 py-3">
        <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
        <AppButton type="submit" kind="primary" :busy="busy" :disabled="busy">{{ $t('tree.rename') }}</AppButton>
      </footer>
    </form>
  </AppDialog>
</template>
