<script setup lang="ts">
import { useId } from 'vue'

/** For how many days a guest has access; 0 for ever. */
const days = defineModel<number>({ required: true })
const id = useId()
</script>

<template>
  <div class="flex flex-wrap items-center gap-2">
    <label :for="id">{{ $t('guests.ends') }}</label>
    <select :id="id" v-model="days" class="field w-auto!">
      <option v-for="n in [7, 30, 90, 365]" :key="n" :value="n">{{ $t('links.days', n) }}</option>
      <option :value="0">{{ $t('links.never') }}</option>
    </select>
  </div>
</template>
