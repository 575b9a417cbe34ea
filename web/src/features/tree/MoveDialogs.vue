<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useMoving } from './moving'

const MoveDialog = defineAsyncComponent(() => import('./MoveDialog.vue'))
const MoveQuestion = defineAsyncComponent(() => import('./MoveQuestion.vue'))
const moving = useMoving()
</script>

<template>
  <MoveDialog v-if="moving.choosing" :notes="moving.choosing" @close="moving.choosing = undefined" />
  <MoveQuestion v-if="moving.question" :question="moving.question" />
</template>
