import { pageLanguage } from '@/i18n/reader'

/**
 * The language tag of a document, for spelling, hyphens and screen readers. It has a region only if the browser
 * names one for that language.
 */
export async function languageOf(sections: HTMLElement[]): Promise<string> {
  const browser = navigator.languages.map((tag) => tag.split('-')[0]!)
  const language = await import('./detectLanguage').then(
    ({ detectLanguage }) => detectLanguage(proseIn(sections), [pageLanguage(), ...browser]),
    pageLanguage, // offline
  )
  return navigator.languages[browser.indexOf(language)] ?? language
}

/** As much as the detection reads. */
const enough = 2_048

function proseIn(sections: HTMLElement[]): string {
  let prose = ''
  for (const section of sections) {
    const texts = document.createTreeWalker(section, NodeFilter.SHOW_TEXT)
    while (prose.length < enough && texts.nextNode()) {
      const { parentElement, textContent } = texts.currentNode
      if (!parentElement!.closest('code, .formula, nav')) prose += `${textContent} `
    }
  }
  return prose
}
