<script setup lang="ts">
import { ref } from 'vue'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useSettings } from '@/features/layout/settings'
import { t } from '@/i18n'
import { languages, preferredLanguage } from '@/i18n/language'
import unreviewed from '@/i18n/locales/unreviewed.json'
import { useAttempt } from '@/ui/attempt'

const { people } = useRuntime()
const session = useSession()
const { saved } = useSettings()
const attempt = useAttempt()

const storedChoice = () => (session.user?.language ? preferredLanguage([session.user.language]) : '')
const choice = ref(storedChoice())

async function save(): Promise<void> {
  const isSaved = await attempt(async () => (session.user = await people.updateMe({ language: choice.value })))
  if (isSaved) saved.language = undefined
  else choice.value = storedChoice()
}

/** Arrow keys choose in quick succession, and the last choice must arrive last. */
let saving = Promise.resolve()
const choose = () => (saving = saving.then(save))

/** A language has its own name, so that people find it in any other. */
function labelOf(tag: string): string {
  const name = new Intl.DisplayNames(tag, { type: 'language' }).of(tag) ?? tag
  const language = name.replace(/^./, (first) => first.toLocaleUpperCase(tag))
  return (unreviewed as string[]).includes(tag) ? t('settings.unreviewed', { language }) : language
}
</script>

<template>
  <div class="flex flex-col gap-1">
    <label for="language" class="font-medium">{{ $t('settings.language') }}</label>
    <select id="language" v-model="choice" class="field" aria-describedby="language-hint" @change="choose">
      <option value="">{{ $t('settings.automatic') }}</option>
      <option v-for="tag in languages" :key="tag" :value="tag" :lang="tag">{{ labelOf(tag) }}</option>
    </select>
    <p id="language-hint" class="text-s text-muted">{{ $t('settings.languageHint') }}</p>
  </div>
</template>
