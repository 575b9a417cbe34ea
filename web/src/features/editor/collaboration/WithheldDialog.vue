<script setup lang="ts">
import type { EditorView } from '@codemirror/view'
import { ref } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import { useNotices } from '@/ui/notices'
import { useIsPublic } from '../../sharing/public'
import { WithheldGuard } from './withheld'

/** Asks before an edit of a public note shows withheld text to visitors. */
const props = defineProps<{ note?: Note; view: () => EditorView | undefined }>()
const notices = useNotices()
const isPublic = useIsPublic()
const open = ref(false)
const words = ref('')

function ask(published: string) {
  words.value = published
  open.value = true
}
const guard = new WithheldGuard({
  view: () => props.view(),
  isPublic: () => !!props.note && isPublic(props.note),
  ask,
})

function agree() {
  const view = props.view()
  if (view && !guard.agree(view)) notices.show(t('editor.withheld.repeat'))
  return Promise.resolve()
}

defineExpose({ allows: guard.allows })
</script>

<template>
  <ConfirmDialog
    v-model:open="open"
    :title="$t(words ? 'editor.withheld.title' : 'editor.withheld.titleOfEnd')"
    :body="$t(words ? 'editor.withheld.body' : 'editor.withheld.bodyOfEnd')"
    :confirm="$t('editor.withheld.confirm')"
    :action="agree"
  >
    <p v-if="words" class="rounded-md bg-hover px-3 py-2 whitespace-pre-wrap wrap-anywhere" dir="auto">{{ words }}</p>
  </ConfirmDialog>
</template>
