<script setup lang="ts">
import { computed } from 'vue'
import { t } from '@/i18n'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import { useEditing } from '@/data/saving/store'
import { useSession } from '@/data/session/store'
import { useShell } from '@/features/layout/panels'

const shell = useShell()
const session = useSession()
const editing = useEditing()
const unsent = computed(() => editing.unsent.length)
</script>

<template>
  <ConfirmDialog
    v-model:open="shell.signingOut"
    :title="t('signOut.title')"
    :body="t('signOut.body', Math.max(1, unsent))"
    :confirm="t('signOut.anyway')"
    :action="session.signOut"
  />
</template>
