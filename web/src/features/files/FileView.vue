<script setup lang="ts">
import { Paperclip } from '@lucide/vue'
import { onBeforeUnmount, ref } from 'vue'
import { apiErrorOf } from '@/ui/failure'
import { saveFile } from '@/ui/file'
import { pdfType, viewPdf } from '@/lib/viewer/open'
import { playerFor } from './player'
import { whyNotSearchable } from './searchable'
import SendingState from './SendingState.vue'
import { useFiles } from './store'

/** A file in a text. A PDF opens in the viewer, and sound and films below the name, unless it `isCompact`. */
const props = defineProps<{ id: string; name: string; size: string; isCompact?: boolean }>()
const files = useFiles()
const address = ref('')
const kind = ref<'audio' | 'video'>()
const state = ref<'loading' | 'absent' | 'away'>()
let release = () => {}

async function open() {
  if (address.value) return close()
  if (state.value === 'loading') return
  state.value = 'loading'
  try {
    const type = await files.typeOf(props.id)
    kind.value = playerFor(type)
    if (type === pdfType) void viewPdf(await files.read(props.id))
    else if (!kind.value || props.isCompact) saveFile(await files.read(props.id))
    else ({ address: address.value, release } = await files.lend(props.id))
    state.value = undefined
  } catch (err) {
    state.value = apiErrorOf(err).status === 404 ? 'absent' : 'away'
  }
}
function close() {
  if (address.value) release()
  address.value = ''
}
/** A format that the browser cannot play is saved. */
async function failed({ target }: Event) {
  const { code } = (target as HTMLMediaElement).error!
  close()
  const content = code === MediaError.MEDIA_ERR_NETWORK ? undefined : await files.read(props.id).catch(() => undefined)
  if (content) saveFile(content)
  else state.value = 'away'
}
onBeforeUnmount(close)
</script>

<template>
  <span class="file">
    <button type="button" class="name" :aria-expanded="address ? true : undefined" @click="open">
      <Paperclip class="icon" aria-hidden="true" />{{ name }}
    </button>
    <span class="note">{{ state ? $t(`files.${state}`, { name }) : size }}</span>
    <span v-if="whyNotSearchable(id)" class="note">{{ whyNotSearchable(id) }}</span>
    <SendingState :id="id" />
    <component :is="kind" v-if="address" :src="address" controls autoplay playsinline @error="failed" />
  </span>
</template>

<style scoped>
.name {
  color: var(--accent);
  text-decoration: underline;
  text-underline-offset: 2px;
}
.icon {
  display: inline;
  width: 0.9em;
  height: 0.9em;
  margin-inline-end: 0.25em;
}
.note {
  margin-inline-start: 0.5em;
  color: var(--text-muted);
  font-family: var(--font-sans);
  font-size: var(--text-s);
}
:is(audio, video) {
  display: block;
  width: 100%;
  margin-top: 0.5rem;
  border-radius: 6px;
}
</style>
