<script setup lang="ts">
import { computed } from 'vue'
import { useFiles } from './store'

/** How far a new file was sent, or why it was refused. Nothing once it has arrived. */
const props = defineProps<{ id: string }>()
const files = useFiles()
const state = computed(() => files.progress.get(props.id))
const percent = computed(() => state.value && Math.floor((100 * state.value.sent) / Math.max(state.value.size, 1)))
</script>

<template>
  <span v-if="state?.refused" role="alert" class="state">
    {{ $t('files.refused', { reason: state.refused }) }}
    <button type="button" class="touch" @click="files.retry(id)">{{ $t('common.retry') }}</button>
    <button type="button" class="touch" @click="files.forget(id)">{{ $t('files.giveUp') }}</button>
  </span>
  <span v-else-if="state" class="state" data-test="sending">{{ $t('files.sending', { percent }) }}</span>
</template>

<style scoped>
.state {
  color: var(--text-muted);
  font-family: var(--font-sans);
  font-size: var(--text-s);
}
button {
  margin-inline-start: 0.5em;
  color: var(--accent);
  text-decoration: underline;
}
</style>
