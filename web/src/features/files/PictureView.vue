<script setup lang="ts">
import { Maximize2 } from '@lucide/vue'
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue'
import { apiErrorOf } from '@/ui/failure'
import { saveFile } from '@/ui/file'
import { pictureAddressOf } from './address'
import PicturePreview from './PicturePreview.vue'
import SendingState from './SendingState.vue'
import { useFiles } from './store'

/** A picture from a note. Its size is known before it has loaded, so that the text does not move. */
const props = defineProps<{ id: string; name: string; width?: number; height?: number }>()
const files = useFiles()
const address = ref('')
/** With `:src`, Vue would set an empty address for a moment, which WebKit reports as a broken picture. */
const source = computed(() => (address.value ? { src: address.value } : {}))
const failure = ref<'absent' | 'away' | 'unknown'>()
const content = shallowRef<Blob>()
/** Undefined until the first preview: a note may have hundreds of pictures. */
const enlarged = ref<boolean>()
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

/** In the editor a click sets the cursor, and in a link it follows the link. */
function clicked({ target }: MouseEvent) {
  if (address.value && !(target as Element).closest('a, .cm-content')) enlarged.value = true
}
</script>

<template>
  <span class="picture">
    <button v-if="failure === 'unknown'" type="button" class="touch hint" @click="saveFile(content!, name)">
      {{ $t('files.unknown', { name }) }}
    </button>
    <button v-else-if="failure" type="button" class="touch hint" @click="load">
      {{ $t(`files.${failure}`, { name }) }}
    </button>
    <span v-else class="frame">
      <img v-bind="source" :alt="name" :width="width" :height="height" @error="failure = 'unknown'" @click="clicked" />
      <button
        v-if="address"
        type="button"
        class="enlarge touch-square"
        :aria-label="$t(name ? 'files.enlarge' : 'files.enlargeUnnamed', { name })"
        :title="$t(name ? 'files.enlarge' : 'files.enlargeUnnamed', { name })"
        @click.stop.prevent="enlarged = true"
      >
        <Maximize2 aria-hidden="true" />
      </button>
    </span>
    <PicturePreview
      v-if="enlarged !== undefined"
      v-model:open="enlarged"
      :name="name"
      :address="address"
      :content="content!"
    />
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
.frame {
  position: relative;
  display: inline-block;
  max-width: 100%;
  vertical-align: top;
}
.enlarge {
  position: absolute;
  top: 0;
  inset-inline-end: 0;
  display: grid;
  place-items: center;
  padding: 0.375rem;
}
.enlarge svg {
  box-sizing: content-box;
  width: 1rem;
  height: 1rem;
  padding: 0.375rem;
  border-radius: 6px;
  background: var(--surface-raised);
  color: var(--text-muted);
}
@media (hover: hover) {
  .frame:not(:hover, :focus-within) .enlarge {
    opacity: 0;
  }
}
@media print {
  .enlarge {
    display: none;
  }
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
