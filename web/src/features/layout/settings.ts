import { defineStore } from 'pinia'
import { ref, watch } from 'vue'

export type Theme = 'system' | 'light' | 'dark'
export const themes: Theme[] = ['system', 'light', 'dark']

interface Saved {
  theme: Theme
  /** Versions up to 0.6.0 kept the language on the device. It counts until the person chooses again. */
  language?: string
  /** The choice of the last person here, for the time before they are signed in. */
  accountLanguage?: string
  singleKeys: boolean
  /** The editor shows the text as it is stored. */
  markdown: boolean
  railOpen: boolean
  /** The open note came from a list, which stays beside it; not so from a tree. */
  listBeside: boolean
  railWidth: number
}

const key = 'nw-settings'
export const railLimits = { min: 200, max: 400 }

function read(): Saved {
  const defaults: Saved = {
    theme: 'system',
    singleKeys: true,
    markdown: false,
    railOpen: true,
    listBeside: true,
    railWidth: 260,
  }
  try {
    const saved = JSON.parse(localStorage.getItem(key) ?? '{}') as Partial<Saved>
    const merged = { ...defaults, ...saved }
    if (!themes.includes(merged.theme)) merged.theme = defaults.theme
    merged.railWidth = Math.min(railLimits.max, Math.max(railLimits.min, Number(merged.railWidth) || defaults.railWidth))
    return merged
  } catch {
    return defaults
  }
}

/** A person's preferences on this device. */
export const useSettings = defineStore('settings', () => {
  const saved = ref(read())

  watch(saved, (value) => localStorage.setItem(key, JSON.stringify(value)), { deep: true })
  watch(
    () => saved.value.theme,
    (theme) => {
      if (theme === 'system') delete document.documentElement.dataset.theme
      else document.documentElement.dataset.theme = theme
    },
    { immediate: true },
  )

  function isDark(): boolean {
    const { theme } = saved.value
    return theme === 'dark' || (theme === 'system' && matchMedia('(prefers-color-scheme: dark)').matches)
  }

  function toggleTheme(): void {
    saved.value.theme = isDark() ? 'light' : 'dark'
  }

  return { saved, isDark, toggleTheme }
})
