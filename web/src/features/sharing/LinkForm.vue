<script setup lang="ts">
import { Link2 } from '@lucide/vue'
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import type { Note } from '@/api/gen/note'
import type { LinkRole, LinkWithAddress } from '@/api/gen/user'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { shortDate } from '@/ui/dates'
import ErrorNote from '@/ui/ErrorNote.vue'
import HandOver from '@/ui/HandOver.vue'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'
import { useLinks, usePublicAbove } from './queries'
import WithheldHint from './WithheldHint.vue'

const props = defineProps<{ note: Note }>()
const { people } = useRuntime()

/** Days; 0 for links that do not expire. */
const lifetimes = [0, 1, 7, 30, 90, 365]
const open = ref(false)
const role = ref<LinkRole>('viewer')
const days = ref(0)
const password = ref('')
const preview = ref(false)
const below = ref(false)
const { busy, failure, run } = useSubmit()
/** The last link. The server returns its address only once; it is kept while the dialog is open. */
const last = ref<LinkWithAddress>()
const links = useLinks(() => props.note)
const publicAbove = usePublicAbove(() => props.note)
const isPublic = computed(() => !!links.data.value?.length || publicAbove.data.value)
const made = computed(() => (links.data.value?.some(({ id }) => id === last.value?.id) ? last.value : undefined))
const badPassword = computed(() => failure.value?.field === 'password')
const ends = computed(() => (made.value?.expiresAt ? t('links.until', { when: shortDate(made.value.expiresAt, locale.value) }) : t('links.untilEnded')))

watch(open, () => {
  role.value = 'viewer'
  days.value = 0
  password.value = ''
  preview.value = below.value = false
  failure.value = undefined
})

const firstField = useTemplateRef('firstField')
async function start() {
  open.value = true
  await nextTick()
  firstField.value?.focus()
  firstField.value?.form?.scrollIntoView({ block: 'nearest' })
}

const submit = () =>
  run(async () => {
    last.value = await people.createLink(props.note.id, {
      role: role.value,
      expiresInDays: days.value || undefined,
      password: password.value || undefined,
      preview: preview.value && !password.value,
      below: below.value,
    })
    await links.refetch()
    open.value = false
  })
</script>

<template>
  <section class="mt-4 border-t border-line pt-4" :aria-label="$t('links.title')">
    <WithheldHint v-if="open || isPublic" :note-id="note.id" />
    <HandOver
      v-if="made && !open"
      :key="made.id"
      class="-mx-5"
      :link="made.url"
      :label="$t('links.address')"
      :copy-label="$t('links.copy')"
      :hint="$t('links.handOver')"
      :ends="ends"
    />
    <form v-if="open" class="flex flex-col gap-4" @submit.prevent="submit">
      <p class="text-muted">{{ $t('links.hint') }}</p>
      <div class="flex flex-col gap-1">
        <label for="link-role" class="font-medium">{{ $t('links.role') }}</label>
        <select id="link-role" ref="firstField" v-model="role" class="field">
          <option v-for="value in ['viewer', 'commenter'] as const" :key="value" :value="value">{{ $t(`links.can.${value}`) }}</option>
        </select>
      </div>
      <div class="flex flex-wrap gap-4">
        <div class="flex min-w-40 flex-1 flex-col gap-1">
          <label for="link-expiry" class="font-medium">{{ $t('links.expiry') }}</label>
          <select id="link-expiry" v-model="days" class="field">
            <option v-for="n in lifetimes" :key="n" :value="n">{{ n ? $t('links.days', n) : $t('links.never') }}</option>
          </select>
        </div>
        <div class="flex min-w-40 flex-1 flex-col gap-1">
          <label for="link-password" class="font-medium">{{ $t('links.password') }}</label>
          <input
            id="link-password"
            v-model="password"
            class="field"
            maxlength="128"
            autocomplete="off"
            spellcheck="false"
            :aria-invalid="badPassword || undefined"
            aria-describedby="link-password-hint"
          />
        </div>
      </div>
      <p id="link-password-hint" :role="badPassword ? 'alert' : undefined" class="text-s" :class="badPassword ? 'text-danger' : 'text-muted'">
        {{ $t(badPassword ? 'error.field.password' : 'links.passwordHint') }}
      </p>
      <label class="touch flex items-center gap-2"><input v-model="below" type="checkbox" class="size-4 shrink-0 accent-(--accent)" />{{ $t('links.below') }}</label>
      <label class="touch flex items-center gap-2" :class="password && 'text-muted'">
        <input v-model="preview" type="checkbox" class="size-4 accent-(--accent)" :disabled="!!password" />{{ $t('links.preview') }}
      </label>
      <ErrorNote v-if="failure && !badPassword" :error="failure" />
      <div class="sticky -bottom-5 -my-2 flex gap-2 bg-raised py-2">
        <AppButton type="submit" kind="primary" class="min-h-10" :busy="busy" :disabled="busy">{{ $t('links.create') }}</AppButton>
        <AppButton class="min-h-10" @click="open = false">{{ $t('common.cancel') }}</AppButton>
      </div>
    </form>
    <AppButton v-else class="w-full" @click="start">
      <Link2 class="size-4" aria-hidden="true" />{{ $t(made ? 'links.another' : 'links.new') }}
    </AppButton>
  </section>
</template>
