<script setup lang="ts">
import { ref } from 'vue'
import type { FactorProof } from '@/api/factors'
import type { FactorQuestion } from '@/api/gen/user'
import AppButton from '@/ui/AppButton.vue'
import { apiErrorOf } from '@/ui/failure'
import FactorForm from './FactorForm.vue'

/** The page after the password. `answer` repeats the request that was not enough. */
const props = defineProps<{ answer: (proof: FactorProof) => Promise<unknown> }>()
defineEmits<{ back: [] }>()
const question = defineModel<FactorQuestion>({ required: true })
const askedAgain = ref(false)

async function send(proof: FactorProof) {
  askedAgain.value = false
  try {
    await props.answer(proof)
  } catch (err) {
    const next = apiErrorOf(err).secondFactor
    if (!next) throw err
    question.value = next
    askedAgain.value = true
  }
}
</script>

<template>
  <main class="scroll grid h-full place-items-center px-5 py-10">
    <div class="w-full max-w-88">
      <p class="mb-8 flex items-center gap-2.5 text-s font-medium text-muted">
        <img src="/icon.svg" alt="" width="24" height="24" />{{ $t('app.name') }}
      </p>
      <h1 class="text-xl font-semibold tracking-tight text-balance">
        {{ $t(question.offer ? 'factors.setUp' : 'factors.confirm') }}
      </h1>
      <p v-if="question.offer" class="mt-1 text-muted">{{ $t('factors.setUpHint') }}</p>
      <p v-if="askedAgain" role="status" class="mt-5 rounded-lg bg-warn-soft px-3 py-2.5">{{ $t('factors.again') }}</p>
      <FactorForm class="mt-7" :question="question" :answer="send" />
      <AppButton kind="quiet" class="mt-2 min-h-11 w-full" @click="$emit('back')">{{ $t('factors.back') }}</AppButton>
      <p v-if="!question.offer" class="mt-6 text-s text-muted">{{ $t('factors.lost') }}</p>
    </div>
  </main>
</template>
