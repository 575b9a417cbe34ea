<script setup lang="ts">
import { Check, CloudUpload, LoaderCircle, TriangleAlert } from '@lucide/vue'
import { onBeforeUnmount, ref, watch } from 'vue'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import type { SaveState } from '@/data/saving/session'

const props = defineProps<{ state: SaveState | 'elsewhere' }>()
const notices = useNotices()
const looks = {
  saved: { icon: Check, tone: 'text-muted' },
  saving: { icon: LoaderCircle, tone: 'text-muted' },
  local: { icon: CloudUpload, tone: 'text-warn' },
  elsewhere: { icon: CloudUpload, tone: 'text-warn' },
  refused: { icon: TriangleAlert, tone: 'text-danger' },
}

/** While people type together, text is saved many times a second: this many milliseconds end it. */
const calm = 500
const shown = ref(props.state)
let timer: ReturnType<typeof setTimeout> | undefined
watch(
  () => props.state,
  (now) => {
    clearTimeout(timer)
    if (now === 'saved' && shown.value === 'saving') timer = setTimeout(() => (shown.value = now), calm)
    else shown.value = now
  },
)
onBeforeUnmount(() => clearTimeout(timer))

const isProblem = (state: typeof props.state) => state !== 'saved' && state !== 'saving'
watch(
  () => props.state,
  (now, before) => {
    if (isProblem(now) || (now === 'saved' && isProblem(before))) notices.say(t(`save.${now}`))
  },
)
</script>

<template>
  <span class="inline-flex min-w-0 items-center gap-1.5 text-s" :class="looks[shown].tone" data-test="save-state" :data-state="shown">
    <component :is="looks[shown].icon" class="size-4 shrink-0" aria-hidden="true" />
    <span class="line-clamp-2 leading-4 hyphens-auto [overflow-wrap:anywhere]">{{ $t(`save.${shown}`) }}</span>
  </span>
</template>
