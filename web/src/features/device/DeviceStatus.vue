<script setup lang="ts">
import { HardDriveDownload } from '@lucide/vue'
import { computed, shallowRef, watch } from 'vue'
import { isOutage } from '@/api/problem'
import { locale, t } from '@/i18n'
import { shortDate } from '@/ui/dates'
import { type DeviceCopy, maxAge, records } from '@/data/offline/pinned/records'
import { sizeInWords } from '../files/size'
import { useDeviceCopy } from './copy'

/** Says which of the pinned notes can be read without the server. */
const { data, error, isFetching } = useDeviceCopy()
const stored = shallowRef<DeviceCopy>()
watch(data, async () => (stored.value = await records.summary.get('').catch(() => undefined)), { immediate: true })

const lines = computed(() => {
  const copy = data.value ?? stored.value
  const failure = error.value && !isOutage(error.value) ? [t('device.failed')] : []
  if (!copy?.ids.length || Date.now() - copy.syncedAt > maxAge) return isFetching.value ? [] : failure
  const when = shortDate(new Date(copy.syncedAt).toISOString(), locale.value)
  const titles = copy.incomplete.map(({ title }) => t('common.quoted', { text: title || t('common.untitled') }))
  return [
    t('device.has', { count: copy.ids.length, size: sizeInWords(copy.bytes), when }),
    titles.length ? t('device.incomplete', { titles: new Intl.ListFormat(locale.value).format(titles) }) : '',
    copy.missingPictures ? t('device.missingPictures', copy.missingPictures) : '',
    ...failure,
  ].filter(Boolean)
})
</script>

<template>
  <p v-if="lines.length" class="flex gap-2 text-s text-muted" data-test="device">
    <HardDriveDownload class="mt-0.5 size-4 shrink-0" aria-hidden="true" />
    <span class="min-w-0 wrap-anywhere">{{ lines.join(' ') }}</span>
  </p>
</template>
