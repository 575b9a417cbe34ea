<script setup lang="ts">
import { LockKeyhole } from '@lucide/vue'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import { useMinute } from '@/ui/minute'
import { useTrustActions } from './actions'
import { stateOf } from './state'
import StatusMark from './StatusMark.vue'

/** The verification and the lock of the open note. `version` is that of the text on the screen. */
const props = defineProps<{ note: Note; version: number; isEditor: boolean }>()
const actions = useTrustActions()
const minute = useMinute()
const verification = computed(() => {
  const given = props.note.verification
  return given && { ...given, changed: props.version > given.version }
})
const state = computed(() => verification.value && stateOf(verification.value, Math.max(minute.value, Date.now())))
</script>

<template>
  <div class="flex flex-col gap-1 text-s">
    <div
      v-if="verification"
      class="flex min-h-8 flex-wrap items-center gap-x-3 gap-y-1"
      :class="state === 'overdue' && 'rounded-lg bg-warn-soft px-3 py-2'"
    >
      <StatusMark :verification="verification" />
      <span v-if="state === 'overdue'">
        {{ $t('trust.reviewerIs', { name: verification.reviewer.name || $t('common.someone') }) }}
      </span>
      <AppButton v-if="isEditor && state !== 'verified'" @click="actions.renew(note)">
        {{ $t('trust.stillCorrect') }}
      </AppButton>
    </div>
    <div v-if="note.locked" class="flex min-h-8 items-center gap-x-3 text-muted" data-test="locked">
      <span class="flex items-center gap-1">
        <LockKeyhole class="size-3.5" aria-hidden="true" />{{ $t('trust.locked') }}
      </span>
      <AppButton v-if="isEditor" @click="actions.lock(note.id, false)">{{ $t('trust.unlock') }}</AppButton>
    </div>
  </div>
</template>
