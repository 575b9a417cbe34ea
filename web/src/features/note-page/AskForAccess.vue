<script setup lang="ts">
import { ref } from 'vue'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useRuntime } from '../runtime'

/** Asks those who can share a note to do so. Nobody learns here whether there is such a note. */
const props = defineProps<{ id: string }>()
const { notes } = useRuntime()
const state = ref<'new' | 'busy' | 'asked'>('new')
const failure = ref<ApiError>()

async function ask() {
  state.value = 'busy'
  failure.value = undefined
  try {
    await notes.requestAccess(props.id)
    state.value = 'asked'
  } catch (err) {
    failure.value = apiErrorOf(err)
    state.value = 'new'
  }
}
</script>

<template>
  <p v-if="state === 'asked'" role="status" class="text-pretty">{{ $t('note.asked') }}</p>
  <template v-else>
    <AppButton kind="primary" :busy="state === 'busy'" @click="ask">{{ $t('note.ask') }}</AppButton>
    <ErrorNote v-if="failure" :error="failure" />
  </template>
</template>
