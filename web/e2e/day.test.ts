import { it } from 'vitest'
import { type Hands, spendsADay } from './day'
import { keys } from './webDriver'
import { newAccount, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const keyNames = new Map<string, string>([
  [keys.enter, 'Enter'],
  [keys.escape, 'Escape'],
  [keys.end, 'End'],
  [keys.home, 'Home'],
  [keys.left, 'ArrowLeft'],
])
const modifiers = new Map<string, string>([
  [keys.shift, 'Shift'],
  [keys.control, 'Control'],
])

function handsOf(person: Person, width: number, hasTouch: boolean): Hands {
  const { page } = person
  const visible = (path: string) => page.locator(`xpath=${path}`).filter({ visible: true }).first()
  const click = (path: string) => (hasTouch ? visible(path).tap() : visible(path).click())
  return {
    open: (url) => page.goto(url),
    reload: () => page.reload(),
    find: (path) => visible(path).waitFor(),
    click,
    async type(text) {
      let held = ''
      for (const key of text) {
        if (key === keys.release) held = ''
        else if (modifiers.has(key)) held += `${modifiers.get(key)}+`
        else await page.keyboard.press(held + (keyNames.get(key) ?? key))
      }
    },
    async choosesFile(button, file) {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(button)])
      await chooser.setFiles(file)
    },
    reads: (expression) => page.evaluate(expression),
    screenshot: (name) => person.screenshot(`day-${width}-${name}`),
  }
}

it.each([
  { width: 390, hasTouch: true },
  { width: 1100, hasTouch: false },
  { width: 1400, hasTouch: false },
])('a day of work at $width px loses no key and no tap', async ({ width, hasTouch }) => {
  const ben = await signedUp('Ben')
  const ann = await at(newAccount('Ann'), { viewport: { width, height: 844 }, hasTouch, isMobile: hasTouch })
  await spendsADay(handsOf(ann, width, hasTouch), ben, `Budget${width}`)
})
