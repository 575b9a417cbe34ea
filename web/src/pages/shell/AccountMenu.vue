<script setup lang="ts">
import { ArrowDownUp, Building, Check, ChevronsUpDown, Keyboard, LogOut, Monitor, Moon, ScrollText, Settings, Sun, Users } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuItemIndicator,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRadioGroup,
  DropdownMenuRadioItem,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui'
import { useRouter } from 'vue-router'
import PersonBadge from '@/ui/PersonBadge.vue'
import { useSession } from '@/data/session/store'
import { themes, useSettings } from '@/features/layout/settings'
import { useSignOut } from '@/features/actions/signOut'
import { useShell } from '@/features/layout/panels'

const session = useSession()
const settings = useSettings()
const shell = useShell()
const router = useRouter()
const signOut = useSignOut()
const themeIcons = { system: Monitor, light: Sun, dark: Moon }
</script>

<template>
  <div class="border-t border-line p-2">
    <DropdownMenuRoot :modal="false">
      <DropdownMenuTrigger class="row w-full py-1.5" :aria-label="`${$t('rail.account')}: ${session.user?.name}`">
        <PersonBadge :id="session.user?.id ?? ''" :name="session.user?.name ?? ''" small />
        <bdi class="min-w-0 flex-1 truncate font-medium">{{ session.user?.name }}</bdi>
        <ChevronsUpDown class="size-4 shrink-0 text-muted" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent side="top" align="start" :side-offset="4" class="float z-60 min-w-60 max-w-72 rounded-lg bg-raised p-1 shadow-float outline-none">
          <DropdownMenuLabel class="truncate px-2.5 py-1.5 text-s text-muted">{{ session.user?.email }}</DropdownMenuLabel>
          <DropdownMenuItem class="row menu-item" @select="router.push('/settings/account')">
            <Settings class="size-4.5 text-muted" aria-hidden="true" />{{ $t('rail.settings.account') }}
          </DropdownMenuItem>
          <DropdownMenuItem v-if="session.can('manage-settings')" class="row menu-item" @select="router.push('/settings/workspace')">
            <Building class="size-4.5 text-muted" aria-hidden="true" />{{ $t('rail.settings.workspace') }}
          </DropdownMenuItem>
          <DropdownMenuItem class="row menu-item" @select="router.push({ name: 'moving' })">
            <ArrowDownUp class="size-4.5 text-muted" aria-hidden="true" />{{ $t('rail.moving') }}
          </DropdownMenuItem>
          <DropdownMenuItem v-if="session.can('manage-people')" class="row menu-item" @select="router.push({ name: 'members' })">
            <Users class="size-4.5 text-muted" aria-hidden="true" />{{ $t('rail.members') }}
          </DropdownMenuItem>
          <DropdownMenuItem v-if="session.can('read-audit')" class="row menu-item" @select="router.push({ name: 'audit' })">
            <ScrollText class="size-4.5 text-muted" aria-hidden="true" />{{ $t('rail.audit') }}
          </DropdownMenuItem>
          <DropdownMenuItem class="row menu-item" @select="shell.shortcuts = true">
            <Keyboard class="size-4.5 text-muted" aria-hidden="true" />{{ $t('rail.shortcuts') }}
          </DropdownMenuItem>
          <DropdownMenuSeparator class="my-1 h-px bg-line" />
          <DropdownMenuRadioGroup v-model="settings.saved.theme" :aria-label="$t('rail.theme')">
            <DropdownMenuRadioItem v-for="theme in themes" :key="theme" :value="theme" class="row menu-item" @select.prevent>
              <component :is="themeIcons[theme]" class="size-4.5 text-muted" aria-hidden="true" />
              <span class="flex-1">{{ $t(`theme.${theme}`) }}</span>
              <DropdownMenuItemIndicator><Check class="size-4" aria-hidden="true" /></DropdownMenuItemIndicator>
            </DropdownMenuRadioItem>
          </DropdownMenuRadioGroup>
          <DropdownMenuSeparator class="my-1 h-px bg-line" />
          <DropdownMenuItem class="row menu-item" @select="signOut">
            <LogOut class="size-4.5 text-muted rtl:-scale-x-100" aria-hidden="true" />{{ $t('rail.signOut') }}
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>
