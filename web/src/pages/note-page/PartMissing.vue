<script setup lang="ts">
import AppButton from '@/ui/AppButton.vue'

defineEmits<{ retry: [] }>()
</script>

<template>
  <div role="alert" class="rounded-lg bg-danger-soft p-3">
    <p class="font-medium">{{ $t('error.title.load') }}</p>
    <p>{{ $t('error.unreachable') }}</p>
    <AppButton class="mt-2" @click="$emit('retry')">{{ $t('common.retry') }}</AppButton>
  </div>
</template>
