// @vitest-environment jsdom
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { offerEmbeds } from './embeds'
import { frameFor } from './providers'
import { renderMarkdown } from './render'

const gateway = readFileSync('../services/gateway/internal/web/embeds.go', 'utf8')
const hosts = [...gateway.matchAll(/"([a-z.-]+\.com)"/g)].map(([, host]) => host!).concat('bi.example.org')

it.each([
  ['https://youtu.be/a-b_c?t=1m30s', 'https://www.youtube-nocookie.com/embed/a-b_c?start=90'],
  ['https://www.youtube.com/watch?list=x&v=abc#t=4', 'https://www.youtube-nocookie.com/embed/abc?list=x&start=4'],
  ['https://youtube.com/playlist?list=x&si=me', 'https://www.youtube-nocookie.com/embed/videoseries?list=x'],
  ['https://vimeo.com/123/ff00#t=9s', 'https://player.vimeo.com/video/123?dnt=1&h=ff00#t=9s'],
  ['https://www.loom.com/share/My-demo-0a1b?sid=1', 'https://www.loom.com/embed/0a1b?sid=1'],
  ['https://www.figma.com/file/K/A?node-id=1-2', 'https://embed.figma.com/design/K/A?node-id=1-2&embed-host=noteworks'],
  ['https://miro.com/app/board/uX=/?share=1', 'https://miro.com/app/live-embed/uX=/?share=1'],
  ['https://docs.google.com/spreadsheets/d/1x/edit#gid=7', 'https://docs.google.com/spreadsheets/d/1x/preview#gid=7'],
  ['https://drive.google.com/file/d/1x/view?resourcekey=k', 'https://drive.google.com/file/d/1x/preview?resourcekey=k'],
  ['https://bi.example.org/a?b#c', 'https://bi.example.org/a?b#c'],
  ['http://bi.example.org/', undefined],
  ['https://bi.example.org@example.org/', undefined],
  ['https://youtube.com.example.org/watch?v=abc', undefined],
  ['https://www.figma.com/pricing', undefined],
  ['javascript:alert(1)', undefined],
])('%s has the frame %s, which the gateway admits', (address, frame) => {
  expect(frameFor(address, hosts)?.href).toBe(frame)
})

it('only a link with the title "embed" that is alone on its line is one, and it loads nothing before a click', () => {
  document.head.append(Object.assign(document.createElement('meta'), { name: 'embed-hosts', content: hosts.join(' ') }))
  const link = '[Sales](https://bi.example.org/ "embed")'
  const text = renderMarkdown(`Above\n${link}\n\n- ${link}\n\nSee ${link}\n\n# ${link}\n\nhttps://bi.example.org/`)
  const words = text.textContent
  offerEmbeds(text)
  expect([...text.querySelectorAll('.embed')].map((one) => one.parentElement!.localName)).toEqual(['p', 'li'])
  expect([text.textContent, text.querySelector('iframe')]).toEqual([words, null])
  text.querySelector('button')!.click()
  expect(text.querySelector('iframe')!.getAttribute('sandbox')).not.toContain('top-navigation')
})
