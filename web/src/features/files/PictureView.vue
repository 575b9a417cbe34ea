<script setup lang="ts">
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue'
import { apiErrorOf } from '@/ui/failure'
import { saveFile } from '@/ui/file'
import { enlargeLabel, viewPicture } from '@/lib/viewer/open'
import { pictureAddressOf } from './address'
import SendingState from './SendingState.vue'
import { useFiles } from './store'

/** A picture from a note. Its size is known before it has loaded, so that the text does not move. */
const props = defineProps<{ id: string; name: string; width?: number; height?: number }>()
const files = useFiles()
const address = ref('')
/** With `:src`, Vue would set an empty address for a moment, which WebKit reports as a broken picture. */
const source = computed(() => (address.value ? { src: address.value } : {}))
const failure = ref<'absent' | 'away' | 'unknown'>()
const content = shallowRef<File>()
/** In pixels. The button would cover a narrower picture. */
const leastWithButton = 120
/** Milliseconds until a picture is asked for again that may still be on its way. */
let pause = 1_000
let timer: ReturnType<typeof setTimeout> | undefined

async function load() {
  clearTimeout(timer)
  failure.value = undefined
  try {
    content.value = await files.read(props.id)
    address.value = await pictureAddressOf(content.value)
  } catch (err) {
    failure.value = apiErrorOf(err).status === 404 ? 'absent' : 'away'
    if (pause < 60_000) timer = setTimeout(load, (pause *= 2))
  }
}
void load()
onBeforeUnmount(() => {
  clearTimeout(timer)
  URL.revokeObjectURL(address.value)
})

const enlarge = () => viewPicture({ name: props.name, address: address.value, content: content.value })

/** In the editor a click sets the cursor, and in a link it follows the link. */
function clicked({ target }: MouseEvent) {
  if (address.value && !(target as Element).closest('a, .cm-content')) void enlarge()
}
</script>

<template>
  <span class="picture">
    <button v-if="failure === 'unknown'" type="button" class="touch hint" @click="saveFile(content!)">
      {{ $t('files.unknown', { name }) }}
    </button>
    <button v-else-if="failure" type="button" class="touch hint" @click="load">
      {{ $t(`files.${failure}`, { name }) }}
    </button>
    <span v-else class="enlargeable">
      <img v-bind="source" :alt="name" :width="width" :height="height" @error="failure = 'unknown'" @click="clicked" />
      <button
        v-if="address && (width ?? Infinity) >= leastWithButton"
        type="button"
        class="enlarge touch-square"
        :aria-label="enlargeLabel(name)"
        :title="enlargeLabel(name)"
        @click.stop.prevent="enlarge"
      />
    </span>
    <SendingState :id="id" />
  </span>
</template>

<style scoped>
.picture {
  display: block;
}
.picture > .state {
  display: block;
}
img {
  max-width: 100%;
  height: auto;
  border-radius: 6px;
  background: var(--surface-sunken);
}
.hint {
  padding: 0.5rem 0.875rem;
  border: 1px dashed var(--control);
  border-radius: 6px;
  color: var(--text-muted);
  font-family: var(--font-sans);
  font-size: var(--text-m);
  text-align: start;
}
</style>
