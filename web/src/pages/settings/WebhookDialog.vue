<script setup lang="ts">
import { computed, ref } from 'vue'
import type { WebhookDraft } from '@/api/gen/note'
import { webhooksApi } from '@/api/webhooks'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import HandOver from '@/ui/HandOver.vue'
import { useRuntime } from '@/data/runtime'
import NotePicker from '@/features/tree/NotePicker.vue'

const emit = defineEmits<{ created: []; close: [] }>()
const api = webhooksApi(useRuntime().send)

const formats = ['json', 'slack', 'mattermost', 'teams'] as const
const events = ['note.created', 'note.changed', 'note.commented', 'note.moved', 'note.trashed']
const draft = ref<WebhookDraft>({ url: '', format: 'json', events: [...events] })
const allChosen = ref(true)
/** Everybody in a chat reads the titles, so it gets only one tree. */
const forChat = computed(() => draft.value.format !== 'json')
const everywhere = computed(() => allChosen.value && !forChat.value)
const choices = computed(() => (forChat.value ? [] : [true, false]))
const top = ref<string | null>(null)
const complete = computed(() => draft.value.events.length > 0 && (everywhere.value || !!top.value))

const { busy, failure, run } = useSubmit()
/** The server returns it only once. Chats do not check signatures. */
const secret = ref<string>()

async function submit() {
  if (!complete.value) return
  await run(async () => {
    const made = await api.create({ ...draft.value, noteId: everywhere.value ? undefined : top.value! })
    emit('created')
    if (made.format === 'json') secret.value = made.secret
    else emit('close')
  })
}
</script>

<template>
  <AppDialog open top :title="$t(secret ? 'webhooks.secret' : 'webhooks.create')" @update:open="emit('close')">
    <HandOver v-if="secret" :link="secret" :label="$t('webhooks.secret')" :hint="$t('webhooks.secretHint')" :ends="$t('webhooks.signed')" :copy-label="$t('factors.copy')" :copied="$t('common.copied')" />
    <form v-else class="scroll flex flex-col gap-4 px-5 pt-1 *:shrink-0" @submit.prevent="submit">
      <div class="flex flex-col gap-1">
        <label for="webhook-url" class="font-medium">{{ $t('webhooks.url') }}</label>
        <input id="webhook-url" v-model.trim="draft.url" class="field" type="url" required maxlength="2000" autocomplete="off" aria-describedby="webhook-hint" :aria-invalid="failure?.field === 'url' || undefined" />
        <p id="webhook-hint" class="text-s text-muted">{{ $t('webhooks.urlHint') }}</p>
      </div>
      <div class="flex flex-col gap-1">
        <label for="webhook-format" class="font-medium">{{ $t('webhooks.format') }}</label>
        <select id="webhook-format" v-model="draft.format" class="field">
          <option v-for="format in formats" :key="format" :value="format">{{ $t(`webhooks.formats.${format}`) }}</option>
        </select>
      </div>
      <fieldset>
        <legend class="mb-1 font-medium">{{ $t('webhooks.events') }}</legend>
        <div class="flex flex-wrap gap-x-5 gap-y-1">
          <label v-for="event in events" :key="event" class="touch flex cursor-pointer items-center gap-2">
            <input v-model="draft.events" type="checkbox" class="size-4 accent-(--accent)" :value="event" />{{ $t(`webhooks.${event}`) }}
          </label>
        </div>
      </fieldset>
      <fieldset class="flex min-w-0 flex-col gap-1">
        <legend class="mb-1 font-medium">{{ $t(forChat ? 'webhooks.subtree' : 'webhooks.notes') }}</legend>
        <label v-for="all in choices" :key="String(all)" class="touch flex cursor-pointer items-center gap-2">
          <input v-model="allChosen" type="radio" name="webhook-notes" class="size-4 accent-(--accent)" :value="all" />
          {{ $t(all ? 'webhooks.all' : 'webhooks.subtree') }}
        </label>
        <NotePicker v-if="!everywhere" v-model="top" class="mt-1" no-top any-role />
      </fieldset>
      <div class="sticky bottom-0 flex flex-col gap-3 bg-raised pt-1 pb-5">
        <p v-if="failure?.field === 'url'" role="alert" class="text-danger">{{ $t(failure.code === 'private-address' ? 'webhooks.failures.private-address' : 'webhooks.badUrl') }}</p>
        <ErrorNote v-else-if="failure" :error="failure" />
        <AppButton type="submit" kind="primary" class="min-h-10 w-fit" :busy="busy" :disabled="busy || !complete">{{ $t('webhooks.create') }}</AppButton>
      </div>
    </form>
  </AppDialog>
</template>
