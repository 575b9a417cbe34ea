<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useSubmit } from '@/ui/submit'
import { useAdmission } from '@/data/session/admission'
import { domainsIn } from '../members/addresses'

const { query, choose } = useAdmission()
const admission = query.data
const notices = useNotices()

const choices = ['open', 'domains', 'invitation', 'closed'] as const
const choice = ref<(typeof choices)[number]>()
const domains = ref('')
watch(admission, (saved) => {
  if (!saved) return
  choice.value = saved.signUp === 'open' && saved.emailDomains.length ? 'domains' : saved.signUp
  domains.value = saved.emailDomains.join(', ')
}, { immediate: true })

const { busy, failure, run } = useSubmit()
const badDomains = computed(() => failure.value?.field?.startsWith('emailDomains'))

async function save() {
  const signUp = choice.value
  if (!signUp) return
  await run(async () => {
    await choose(signUp === 'domains' ? { signUp: 'open', emailDomains: domainsIn(domains.value) } : { signUp })
    notices.show(t('admission.saved'))
  })
}
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 id="admission" class="mb-4 text-l font-semibold">{{ $t('admission.title') }}</h2>
    <ErrorNote v-if="query.error.value" :error="apiErrorOf(query.error.value)" :title="$t('error.title.load')" :retry="query.refetch" />
    <SkeletonLines v-else-if="!admission" :rows="4" />
    <form v-else class="flex max-w-lg flex-col gap-4" @submit.prevent="save">
      <p v-if="admission.fixed" class="rounded-lg bg-accent-soft px-3 py-2.5">{{ $t('admission.fixed') }}</p>
      <fieldset class="flex flex-col gap-3" aria-labelledby="admission" :disabled="admission.fixed">
        <template v-for="one in choices" :key="one">
          <label class="touch flex items-start gap-3" :class="{ 'cursor-pointer': !admission.fixed }">
            <input v-model="choice" type="radio" name="admission" class="mt-1 size-4 shrink-0 accent-(--accent)" :value="one" />
            <span>
              <span class="font-medium">{{ $t(`admission.choice.${one}`) }}</span>
              <span class="block text-s text-muted">{{ $t(`admission.hint.${one}`) }}</span>
            </span>
          </label>
          <div v-if="one === 'domains' && choice === one" class="ps-7">
            <!-- Without a domain, anybody could join. -->
            <input v-model="domains" class="field" required pattern=".*\..*" placeholder="example.org, example.com" autocomplete="off" spellcheck="false" :aria-label="$t('admission.domains')" :aria-invalid="badDomains || undefined" />
          </div>
        </template>
      </fieldset>
      <p v-if="badDomains" role="alert" class="text-danger">{{ $t('admission.badDomains') }}</p>
      <ErrorNote v-else-if="failure" :error="failure" />
      <AppButton v-if="!admission.fixed" type="submit" class="w-fit" :busy="busy" :disabled="busy">{{ $t('admission.save') }}</AppButton>
    </form>
  </section>
</template>
