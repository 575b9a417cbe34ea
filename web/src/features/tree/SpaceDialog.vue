<script setup lang="ts">
import { ref } from 'vue'
import type { ShareRole } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { randomUUID } from '@/api/random'
import { useNoteCache } from '@/data/cache/cache'
import { useRuntime } from '@/data/runtime'
import { everybody, useGroupName, useGroups } from '../sharing/queries'
import RoleSelect from '../sharing/RoleSelect.vue'
import { useOpening } from './opening'

/** A space is a note at the top that is shared with a group. */
const emit = defineEmits<{ close: []; created: [] }>()
const { notes } = useRuntime()
const cache = useNoteCache()
const open = useOpening()
const groups = useGroups(() => true)
const groupName = useGroupName()
const id = randomUUID() // a second try creates no second note
const title = ref('')
const group = ref(everybody)
const role = ref<ShareRole>('editor')
const { busy, failure, run } = useSubmit()

const submit = () =>
  run(async () => {
    const note = await notes.create({ id, title: title.value.trim() })
    await notes.shareWithGroup(id, group.value, role.value)
    cache.add(note)
    cache.update(id, { shared: true })
    cache.tree.remove(id) // it is not private
    emit('created')
    emit('close')
    await open(id)
  })
</script>

<template>
  <AppDialog :open="true" :title="$t('tree.space.new')" :description="$t('tree.space.hint')" @update:open="emit('close')">
    <form @submit.prevent="submit">
      <div class="flex flex-col gap-4 px-5 pb-5">
        <label class="flex flex-col gap-1 font-medium">{{ $t('tree.space.name') }}<input v-model="title" class="field font-normal" required maxlength="300" /></label>
        <div class="flex flex-wrap items-end gap-2">
          <label class="flex min-w-40 flex-1 flex-col gap-1 font-medium">
            {{ $t('tree.space.for') }}
            <select v-model="group" class="field font-normal">
              <option :value="everybody">{{ groupName({ groupId: everybody, name: '' }) }}</option>
              <option v-for="one in groups.data.value" :key="one.id" :value="one.id">{{ one.name }}</option>
            </select>
          </label>
          <RoleSelect v-model="role" boxed :label="$t('share.role')" />
        </div>
        <ErrorNote v-if="failure" :error="failure" />
      </div>
      <footer class="flex justify-end gap-2 border-t border-line px-5 py-3">
        <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
        <AppButton type="submit" kind="primary" :busy="busy" :disabled="busy">{{ $t('tree.space.create') }}</AppButton>
      </footer>
    </form>
  </AppDialog>
</template>
