<script setup lang="ts">
withDefaults(defineProps<{ kind?: 'primary' | 'plain' | 'quiet' | 'danger'; busy?: boolean; type?: 'button' | 'submit' }>(), {
  kind: 'plain',
  type: 'button',
})
const looks = {
  primary: 'bg-accent text-accent-text hover:opacity-90 border-transparent',
  plain: 'bg-raised text-text border-control/45 hover:bg-hover',
  quiet: 'bg-transparent text-text border-transparent hover:bg-hover',
  danger: 'bg-raised text-danger border-danger hover:bg-danger-soft',
}
</script>

<template>
  <button
    :type="type"
    class="touch inline-flex min-h-9 max-w-full shrink-0 items-center justify-center gap-2 rounded-md border px-3"
    :class="['text-m font-medium disabled:opacity-60', looks[kind]]"
    :aria-busy="busy || undefined"
  >
    <slot />
  </button>
</template>
