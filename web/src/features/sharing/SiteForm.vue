<script setup lang="ts">
import { Globe } from '@lucide/vue'
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'
import { useLinks } from './queries'
import WithheldHint from './WithheldHint.vue'

const props = defineProps<{ note: Note }>()
const { people } = useRuntime()
const notices = useNotices()
const { busy, failure, run } = useSubmit()
const links = useLinks(() => props.note)
const hasSite = computed(() => links.data.value?.some(({ site }) => site))

const maxLength = 63
const open = ref(false)
const name = ref('')
const field = useTemplateRef('field')
const badName = computed(() => failure.value?.field === 'site' || failure.value?.code === 'site-name-taken')

function nameFor(title: string): string {
  const plain = title.normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '').replaceAll('ß', 'ss')
  const words = plain.match(/[a-z0-9]+/g) ?? []
  return words.join('-').slice(0, maxLength).replace(/-$/, '')
}

async function start() {
  name.value = nameFor(props.note.title)
  failure.value = undefined
  open.value = true
  await nextTick()
  field.value?.focus()
  field.value?.form?.scrollIntoView({ block: 'nearest' })
}

const submit = () =>
  run(async () => {
    await people.publishSite(props.note.id, name.value)
    await links.refetch()
    notices.show(t('sites.published'))
    open.value = false
  })
</script>

<template>
  <form
    v-if="open"
    class="mt-4 flex flex-col gap-4 border-t border-line pt-4"
    :aria-label="$t('sites.new')"
    @submit.prevent="submit"
  >
    <p id="site-warning" class="rounded-lg bg-warn-soft p-3">{{ $t('sites.warning') }}</p>
    <WithheldHint v-if="!links.data.value?.length" :note-id="note.id" />
    <div class="flex flex-col gap-1">
      <label for="site-name" class="font-medium">{{ $t('sites.name') }}</label>
      <input
        id="site-name"
        ref="field"
        v-model.trim="name"
        class="field"
        required
        :maxlength="maxLength"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        :aria-invalid="badName || undefined"
        aria-describedby="site-warning site-name-hint"
      />
      <p id="site-name-hint" class="text-s text-muted">{{ $t('sites.nameHint') }}</p>
    </div>
    <ErrorNote v-if="failure" :error="failure" />
    <div class="flex gap-2">
      <AppButton type="submit" kind="primary" class="min-h-10" :busy="busy" :disabled="busy">
        {{ $t('sites.publish') }}
      </AppButton>
      <AppButton class="min-h-10" @click="open = false">{{ $t('common.cancel') }}</AppButton>
    </div>
  </form>
  <AppButton v-else-if="!hasSite" class="mt-2 w-full" @click="start">
    <Globe class="size-4" aria-hidden="true" />{{ $t('sites.new') }}
  </AppButton>
</template>
