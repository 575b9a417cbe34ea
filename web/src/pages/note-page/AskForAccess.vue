<script setup lang="ts">
import { ref } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'

/** Asks those who can share a note to do so. Nobody learns here whether there is such a note. */
const props = defineProps<{ id: string }>()
const { notes } = useRuntime()
const asked = ref(false)
const { busy, failure, run } = useSubmit()

const ask = () =>
  run(async () => {
    await notes.requestAccess(props.id)
    asked.value = true
  })
</script>

<template>
  <p v-if="asked" role="status" class="text-pretty">{{ $t('note.asked') }}</p>
  <template v-else>
    <AppButton kind="primary" :busy="busy" @click="ask">{{ $t('note.ask') }}</AppButton>
    <ErrorNote v-if="failure" :error="failure" />
  </template>
</template>
