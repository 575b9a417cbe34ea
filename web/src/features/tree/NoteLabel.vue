<script setup lang="ts">
import { splitIcon } from '@/ui/titleIcon'
import NoteIcon from './NoteIcon.vue'

/** A note's icon and title, for a row of a list. */
defineProps<{ title: string }>()
</script>

<template>
  <NoteIcon :title="title" />
  <bdi class="min-w-0 truncate">{{ splitIcon(title).text || $t('common.untitled') }}</bdi>
</template>
