/**
 * The locale for dates and times: the words of a language, in the formats of the browser's region. So English is
 * `en-GB` in a British browser, and `en-DE` in a German one.
 */
export function withRegion(language: string, browser = globalThis.navigator?.language ?? language): string {
  try {
    const { region } = new Intl.Locale(browser).maximize()
    return new Intl.Locale(language, { region }).toString()
  } catch {
    return language // some systems report a malformed tag
  }
}
