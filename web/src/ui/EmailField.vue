<script setup lang="ts">
/** A field for an e-mail address. With `type="email"`, browsers refuse or rewrite letters such as ü. */
const address = defineModel<string>({ required: true })
</script>

<template>
  <input
    v-model.trim="address"
    class="field"
    inputmode="email"
    autocapitalize="none"
    autocorrect="off"
    spellcheck="false"
    maxlength="254"
  />
</template>
