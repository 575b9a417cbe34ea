<script setup lang="ts">
import { computed } from 'vue'
import { locale, t } from '@/i18n'
import { useMinute } from './minute'
import { fullDate, relativeDate } from './dates'

const props = defineProps<{ date: string }>()
const now = useMinute()
const words = computed(() => relativeDate(props.date, Math.max(now.value, Date.now()), locale.value, t('time.now')))
</script>

<template>
  <time :datetime="date" :title="fullDate(date, locale)">{{ words }}</time>
</template>
