<script setup lang="ts">
import { ArchiveX } from '@lucide/vue'
import { RouterLink } from 'vue-router'
import type { Retirement } from '@/api/gen/note'
import { locale } from '@/i18n'
import SlottedText from '@/i18n/SlottedText.vue'
import AppButton from '@/ui/AppButton.vue'
import { dayOf } from '@/ui/dates'
import { useTrustActions } from './actions'

defineProps<{ noteId: string; retirement: Retirement; isEditor: boolean }>()
/** The person has chosen to edit the note nevertheless. */
const isEdited = defineModel<boolean>('edited', { required: true })
const actions = useTrustActions()
</script>

<template>
  <div class="flex gap-3 rounded-lg bg-warn-soft px-3 py-2.5" role="note" data-test="retired">
    <ArchiveX class="mt-0.5 size-5 shrink-0 text-warn" aria-hidden="true" />
    <div class="min-w-0 flex-1 wrap-anywhere">
      <p class="font-semibold">
        {{
          $t('trust.retiredBy', { name: retirement.by.name || $t('common.someone'), day: dayOf(retirement.at, locale) })
        }}
      </p>
      <template v-for="kind in ['above', 'replacement'] as const" :key="kind">
        <p v-if="retirement[kind]">
          <SlottedText :text="`trust.${kind}`">
            <template #title>
              <RouterLink :to="{ name: 'note', params: { id: retirement[kind].id } }" class="underline">
                <bdi>{{ retirement[kind].title || $t('common.untitled') }}</bdi>
              </RouterLink>
            </template>
          </SlottedText>
        </p>
      </template>
      <div v-if="isEditor && !(retirement.inherited && isEdited)" class="mt-2 flex flex-wrap gap-2 print:hidden">
        <AppButton v-if="!retirement.inherited" @click="actions.reinstate(noteId)">{{
          $t('trust.reinstate')
        }}</AppButton>
        <AppButton v-if="!isEdited" @click="isEdited = true">{{ $t('trust.editAnyway') }}</AppButton>
      </div>
    </div>
  </div>
</template>
