<script setup lang="ts">
import { computed, onBeforeUnmount, watch } from 'vue'
import { locale, t } from '@/i18n'
import { usePhone } from '@/ui/media'
import PersonBadge from '@/ui/PersonBadge.vue'
import { useLive } from '@/data/live/store'
import { usePeople } from '@/data/people/store'

const props = defineProps<{ noteId: string }>()
const live = useLive()
const people = usePeople()
const phone = usePhone()

watch(() => props.noteId, live.showNote, { immediate: true })
onBeforeUnmount(() => {
  if (live.note === props.noteId) live.showNote('')
})

const all = computed(() => (live.state === 'live' ? live.present : []))
watch(all, (ids) => ids.forEach((id) => void people.nameOf(id)))
const shown = computed(() => all.value.slice(0, phone.value ? 1 : 3))
const words = computed(() => {
  const names = all.value.map((id) => people.known(id) || t('common.someone'))
  return t('note.here', { names: new Intl.ListFormat(locale.value).format(names) })
})
</script>

<template>
  <div v-if="all.length" role="img" :aria-label="words" :title="words" class="me-1 flex shrink-0 items-center">
    <PersonBadge v-for="id in shown" :id="id" :key="id" :name="people.known(id)" small class="-ms-1.5 ring-2 ring-surface first:ms-0" />
    <span v-if="all.length > shown.length" class="ms-1 text-s text-muted" aria-hidden="true">+{{ all.length - shown.length }}</span>
  </div>
</template>
