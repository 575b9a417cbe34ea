<script setup lang="ts">
import { onBeforeUnmount, reactive, ref } from 'vue'
import { everyPage } from '@/api/notes'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import { useSubmit } from '@/ui/submit'
import type { Renaming } from '@/lib/properties/rename'
import { maxName } from '@/lib/properties/set'
import { useRefresh } from '@/data/cache/refresh'
import { keys } from '@/data/runtime/keys'
import { useProperties } from '../properties/store'
import { changeFor, renameIn } from './rename'
import { maxPage } from './rows'

/** Renames one of `names`, or a `value` of the first, in the children of a note. Closing it stops that. */
const props = defineProps<{ parent: string; names: string[]; value?: string }>()
const emit = defineEmits<{ renamed: [renaming: Renaming]; close: [] }>()
const { api } = useProperties()
const refresh = useRefresh()
const notices = useNotices()
const { busy, failure, run } = useSubmit()

const title = props.value ? t('noteView.rename.value', { value: props.value }) : t('noteView.rename.property')
const property = ref(props.names[0]!)
const to = ref(props.value ?? '')
const progress = reactive({ done: 0, of: 0 })
let isClosed = false
onBeforeUnmount(() => (isClosed = true))

async function rename(): Promise<void> {
  const renaming = { property: property.value, value: props.value, to: to.value.trim() }
  const children = await everyPage((cursor) => api.rows(props.parent, { cursor, limit: maxPage }))
  const rows = children.filter(({ properties }) => changeFor(properties, renaming))
  const counts = { changed: 0, skipped: 0 }
  Object.assign(progress, { done: 0, of: rows.length })
  try {
    for (const row of rows) {
      if (isClosed) break
      const outcome = await renameIn(api, row, renaming)
      if (outcome) counts[outcome]++
      progress.done++
    }
  } finally {
    if (progress.done && progress.done < rows.length) notices.fail(t('list.stopped', { what: title, ...progress }))
  }
  if (progress.done < rows.length) return
  const skipped = counts.skipped ? t('noteView.rename.skipped', counts.skipped) : ''
  notices.show(`${t('tags.changed', counts.changed)} ${skipped}`.trim())
  if (counts.changed || !counts.skipped) emit('renamed', renaming)
  emit('close')
}

const submit = () => run(() => rename().finally(() => refresh.stale(keys.rows)))
</script>

<template>
  <AppDialog
    :open="true"
    :title="title"
    :description="value ? $t('noteView.rename.hint') : `${$t('noteView.rename.hint')} ${$t('noteView.rename.taken')}`"
    @update:open="emit('close')"
  >
    <form class="flex flex-col gap-3 px-5 pt-1 pb-5" @submit.prevent="submit">
      <select v-if="!value" v-model="property" class="field" :aria-label="$t('noteView.property')">
        <option v-for="name in names" :key="name" :value="name">{{ name }}</option>
      </select>
      <input
        v-model="to"
        class="field"
        required
        pattern=".*\S.*"
        dir="auto"
        :maxlength="value ? undefined : maxName"
        :aria-label="$t('noteView.rename.name')"
        :placeholder="$t('noteView.rename.name')"
      />
      <progress
        v-if="busy"
        class="w-full accent-accent"
        :value="progress.done"
        :max="progress.of || 1"
        :aria-label="$t('common.loading')"
      />
      <ErrorNote v-if="failure" :error="failure" />
      <div class="flex justify-end gap-2">
        <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
        <AppButton type="submit" kind="primary" :busy="busy">{{ $t('noteView.rename.submit') }}</AppButton>
      </div>
    </form>
  </AppDialog>
</template>
