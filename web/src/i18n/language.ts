// Each folder in locales is a language, named by its BCP 47 tag. English is part of the scripts.
import { addTexts, type Texts } from './catalog'

const files = import.meta.glob<Texts>(['./locales/*/*.json', '!./locales/en/*'], { import: 'default' })

export const languages = [...new Set(['en', ...Object.keys(files).map((path) => path.split('/')[2]!)])]

/** Loads a file of a language, if it has that one. */
export async function loadTexts(language: string, name: 'app' | 'reader'): Promise<void> {
  const load = files[`./locales/${language}/${name}.json`]
  if (load) addTexts(language, await load())
}

/** The best match for the first wanted language that is available; otherwise English. */
export function preferredLanguage(wanted = navigator.languages, available = languages): string {
  for (const tag of wanted) {
    const alike = available.filter((one) => languageAndScript(one) === languageAndScript(tag))
    const best = alike.find((one) => one === tag) ?? alike.find((one) => !one.includes('-')) ?? alike[0]
    if (best) return best
  }
  return 'en'
}

/** Such as zh-Hant for zh-TW. */
function languageAndScript(tag: string): string {
  try {
    const { language, script } = new Intl.Locale(tag).maximize()
    return `${language}-${script}`
  } catch {
    return tag // some systems report a malformed one
  }
}
