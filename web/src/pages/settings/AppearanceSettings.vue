<script setup lang="ts">
import { themes, useSettings, type Theme } from '@/features/layout/settings'
import LanguageSelect from './LanguageSelect.vue'

const settings = useSettings()
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 class="mb-4 text-l font-semibold">{{ $t('settings.look') }}</h2>
    <div class="flex max-w-sm flex-col gap-5">
      <fieldset>
        <legend class="mb-1.5 font-medium">{{ $t('settings.theme') }}</legend>
        <div class="flex flex-wrap gap-2">
          <label v-for="theme in themes" :key="theme" class="touch flex cursor-pointer items-center gap-2 rounded-md border px-3 py-1.5 has-checked:border-accent has-checked:bg-accent-soft has-focus-visible:outline-2 has-focus-visible:outline-accent" :class="settings.saved.theme === theme ? '' : 'border-control'">
            <input v-model="settings.saved.theme" type="radio" name="theme" class="accent-(--accent)" :value="theme as Theme" />{{ $t(`theme.${theme}`) }}
          </label>
        </div>
      </fieldset>
      <LanguageSelect />
      <label class="touch flex cursor-pointer items-start gap-3">
        <input v-model="settings.saved.singleKeys" type="checkbox" class="mt-1 size-4 accent-(--accent)" />
        <span>
          <span class="font-medium">{{ $t('settings.singleKeys') }}</span>
          <span class="block text-s text-muted">{{ $t('settings.singleKeysHint') }}</span>
        </span>
      </label>
    </div>
  </section>
</template>
