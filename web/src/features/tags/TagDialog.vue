<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'
import { everyPage } from '@/api/notes'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import { useSubmit } from '@/ui/submit'
import { useNoteCache } from '@/data/cache/cache'
import { unique } from '@/data/cache/queries'
import { useRefresh } from '@/data/cache/refresh'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { tagLocation } from '@/data/cache/tags'
import { useBulk } from '../actions/bulk'
import { canEdit } from '../tree/queries'
import { renamed } from './folding'
import { retag } from './retag'

/** Adds a tag to `notes`, or renames the tag `rename`, in the notes that the person can edit. Closing it stops that. */
const props = defineProps<{ notes?: NoteItem[]; rename?: string }>()
const emit = defineEmits<{ close: [] }>()
const { notes: api } = useRuntime()
const cache = useNoteCache()
const refresh = useRefresh()
const notices = useNotices()
const router = useRouter()
const name = ref(props.rename ?? '')
const title = props.rename ? t('tags.renameTitle', { tag: props.rename }) : t('tags.addTitle', props.notes!.length)
const progress = ref({ done: 0, of: 0 })
const bulk = useBulk()
const { busy, failure, run } = useSubmit()
let stopped = false

function close() {
  stopped = true
  emit('close')
}

async function tagged(tag: string): Promise<NoteItem[]> {
  const filter = { tag, includeSubtags: true, includeArchived: true, limit: 100 }
  return unique(await everyPage((cursor) => api.list({ ...filter, cursor })))
}

async function apply() {
  const [from, to] = [props.rename, name.value.trim()]
  progress.value = { done: 0, of: 0 }
  const all = from ? await tagged(from) : props.notes!
  progress.value.of = all.length
  let changed = 0
  await bulk(title, all, async (item) => {
    if (stopped) return false
    const note = canEdit(item) && (await retag(api, item, (tags) => (from ? tags.map((tag) => renamed(tag, from, to)) : [...tags, to])))
    progress.value.done++
    if (!note) return
    cache.store(note)
    changed++
  })
  if (progress.value.done < all.length) return
  notices.show([t('tags.changed', changed), changed < all.length ? t('tags.skipped', all.length - changed) : ''].join(' ').trim())
  close()
  if (from && changed) await router.push(tagLocation(to))
}

const submit = () => run(() => apply().finally(() => refresh.stale(keys.tags)))
</script>

<template>
  <AppDialog :open="true" :title="title" :description="rename && $t('tags.renameHint')" @update:open="close">
    <form @submit.prevent="submit">
      <div class="flex flex-col gap-3 px-5 pt-1 pb-5">
        <input v-model="name" class="field" required pattern=".*\S.*" maxlength="64" autocomplete="off" :aria-label="$t('tags.name')" :placeholder="$t('tags.name')" />
        <progress v-if="busy" class="w-full accent-(--accent)" :value="progress.done" :max="progress.of || 1" :aria-label="$t('common.loading')" />
        <ErrorNote v-if="failure" :error="failure" />
      </div>
      <footer class="flex justify-end gap-2 border-t border-line px-5 py-3">
        <AppButton kind="quiet" @click="close">{{ $t('common.cancel') }}</AppButton>
        <AppButton type="submit" kind="primary" :busy="busy" :disabled="busy">{{ $t(rename ? 'tags.rename' : 'tags.add') }}</AppButton>
      </footer>
    </form>
  </AppDialog>
</template>
