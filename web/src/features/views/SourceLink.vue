<script setup lang="ts">
import { FolderTree } from '@lucide/vue'
import { watchEffect } from 'vue'
import { RouterLink } from 'vue-router'
import { useNames } from '@/data/cache/names'

/** Names the source of a view, if the reader can open it. */
const props = defineProps<{ id: string }>()
const names = useNames()
watchEffect(() => void names.want(`/n/${props.id}`))
</script>

<template>
  <RouterLink v-if="names.at(`/n/${id}`)" :to="{ name: 'note', params: { id } }" class="row min-w-0 text-s">
    <FolderTree class="size-4 shrink-0 text-muted" role="img" :aria-label="$t('noteView.source.label')" />
    <bdi class="truncate">{{ names.at(`/n/${id}`)!.present || $t('common.untitled') }}</bdi>
  </RouterLink>
</template>
