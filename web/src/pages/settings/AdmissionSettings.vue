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
import { useWorkspace } from '@/data/session/workspace'
import { domainsIn } from '../members/addresses'

const { query, choose } = useAdmission()
const admission = query.data
const notices = useNotices()

const { data: workspace } = useWorkspace()
const provider = computed(() => workspace.value?.identityProvider)

const all = ['open', 'domains', 'provider', 'invitation', 'closed'] as const
type Choice = (typeof all)[number]
const choices = computed(() => all.filter((one) => one !== 'provider' || provider.value))
/** What verifies an address at one of the domains. */
const verifier = computed(() => (workspace.value?.sendsMail ? 'mail' : provider.value ? 'provider' : 'nothing'))
const hintOf = (one: Choice) =>
  t(one === 'domains' ? `admission.verifiedBy.${verifier.value}` : `admission.hint.${one}`, { name: provider.value })

const choice = ref<Choice>()
const domains = ref('')
watch(admission, (saved) => {
  if (!saved) return
  choice.value = saved.signUp === 'open' && saved.emailDomains.length ? 'domains' : saved.signUp
  if (saved.providerAdmits) choice.value = 'provider'
  domains.value = saved.emailDomains.join(', ')
}, { immediate: true })

const { busy, failure, run } = useSubmit()
const badDomains = computed(() => failure.value?.field?.startsWith('emailDomains'))

async function save() {
  const signUp = choice.value
  if (!signUp) return
  await run(async () => {
    if (signUp === 'domains') await choose({ signUp: 'open', emailDomains: domainsIn(domains.value) })
    else await choose(signUp === 'provider' ? { signUp: 'invitation', providerAdmits: true } : { signUp })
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
              <span class="font-medium">{{ $t(`admission.choice.${one}`, { name: provider }) }}</span>
              <span class="block text-s text-muted">{{ hintOf(one) }}</span>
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
