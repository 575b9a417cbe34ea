import { describe, expect, it } from 'vitest'
import { eventually, sharedBrowser } from './world'

const { signedUp } = sharedBrowser()

describe('behind a proxy that passes no WebSockets', () => {
  it('people see what others write, and write with them', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    ben.mayComplain(/WebSocket connection/)
    await ben.page.addInitScript(() => {
      const Real = WebSocket
      window.WebSocket = class extends Real {
        constructor(url: string | URL) {
          super(String(url).replace('/live', '/workspace')) // which answers, but not with a WebSocket
        }
      }
    })
    await ben.page.reload()
    await ann.writes('Relay', 'One.')
    await ann.shares(ben.account, 'can edit')
    await ann.closesDialog()
    await ben.opens('Relay')
    await ann.cursorAfter('One.')
    await ann.types(' Two.')
    await eventually(async () => expect(await ben.text()).toBe('One. Two.'))
    await ben.cursorAfter('Two.')
    await ben.types(' Three.')
    for (const person of [ann, ben]) await eventually(async () => expect(await person.text()).toBe('One. Two. Three.'))
  })
})
