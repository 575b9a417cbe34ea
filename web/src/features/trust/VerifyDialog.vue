<script setup lang="ts">
import { keepPreviousData, useQuery } from '@tanstack/vue-query'
import { computed, ref } from 'vue'
import type { Note } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useSession } from '@/data/session/store'
import { useTrustActions } from './actions'

const props = defineProps<{ note: Note }>()
const emit = defineEmits<{ close: [] }>()
const { notes } = useRuntime()
const actions = useTrustActions()
const { busy, failure, run } = useSubmit()
const { id, owner, verification } = props.note
const me = useSession().user!

const months = ref(verification ? (verification.months ?? 0) : 6)
const periods = [...new Set([1, 3, 6, 12, months.value])].filter(Boolean).sort((a, b) => a - b)

const search = ref('')
const { data: readers } = useQuery({
  queryKey: computed(() => [...keys.readers(id), 'search', search.value.trim()]),
  queryFn: ({ signal }) => notes.readers(id, { q: search.value.trim() }, signal),
  placeholderData: keepPreviousData,
  staleTime: 0,
})
const chosen = ref(verification?.reviewer ?? { id: me.id, name: me.name })
const editors = computed(() => {
  const others = readers.value?.items.filter(({ role }) => role === 'editor') ?? []
  const all = [chosen.value, me, owner, ...others.map(({ userId, name }) => ({ id: userId, name }))]
  return [...new Map(all.map(({ id, name }) => [id, name]))].sort((a, b) => a[1].localeCompare(b[1]))
})
const reviewerId = computed({
  get: () => chosen.value.id,
  set: (id) => (chosen.value = { id, name: new Map(editors.value).get(id)! }),
})

const andClose = (request: () => Promise<void>) => run(() => request().then(() => emit('close')))
const submit = () =>
  andClose(() => actions.verify(id, { months: months.value || undefined, reviewerId: reviewerId.value }))
</script>

<template>
  <AppDialog :open="true" :title="$t('trust.verifyTitle')" @update:open="emit('close')">
    <form @submit.prevent="submit">
      <div class="flex flex-col gap-4 px-5 pb-5">
        <p class="text-muted">{{ $t('trust.verifyBody') }}</p>
        <label class="flex flex-col gap-1 font-medium">
          {{ $t('trust.period') }}
          <select v-model="months" class="field font-normal">
            <option v-for="count in periods" :key="count" :value="count">{{ $t('trust.months', count) }}</option>
            <option :value="0">{{ $t('trust.never') }}</option>
          </select>
        </label>
        <label class="flex flex-col gap-1 font-medium">
          {{ $t('trust.reviewer') }}
          <select v-model="reviewerId" class="field font-normal">
            <option v-for="[id, name] in editors" :key="id" :value="id">{{ name }}</option>
          </select>
        </label>
        <input
          v-if="search || readers?.nextCursor"
          v-model="search"
          type="search"
          class="field"
          :aria-label="$t('trust.findReviewer')"
          :placeholder="$t('trust.findReviewer')"
          @keydown.enter.prevent
        />
        <ErrorNote v-if="failure" :error="failure" />
      </div>
      <footer class="flex flex-wrap justify-end gap-2 border-t border-line px-5 py-3">
        <AppButton v-if="verification" kind="quiet" class="me-auto" @click="andClose(() => actions.unverify(id))">
          {{ $t('trust.unverify') }}
        </AppButton>
        <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
        <AppButton type="submit" kind="primary" :busy="busy" :disabled="busy">{{ $t('trust.verify') }}</AppButton>
      </footer>
    </form>
  </AppDialog>
</template>
