<script setup lang="ts">
import type { EditorView } from '@codemirror/view'
import { ref } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import { useNotices } from '@/ui/notices'
import { usePublicState } from '../../sharing/public'
import { WithheldGuard } from './withheld'

/** Asks before an edit shows withheld text to visitors. If the page does not know of them, the server refuses it. */
const props = defineProps<{ note?: Note; view: () => EditorView | undefined }>()
const emit = defineEmits<{ agreed: [] }>()
const notices = useNotices()
const publicState = usePublicState()
const open = ref(false)
const words = ref('')

function ask(published: string) {
  words.value = published
  open.value = true
}
const guard = new WithheldGuard({
  mayBePublic: () => !!props.note && publicState.mayBePublic(props.note),
  prepare: () => props.note && publicState.refresh(props.note),
  ask,
})

function agree() {
  const view = props.view()
  emit('agreed')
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
