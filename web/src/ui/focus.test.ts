// @vitest-environment jsdom
import { beforeEach, expect, it, vi } from 'vitest'
import { keepFocus } from './focus'

const element = (id: string) => document.getElementById(id) as HTMLButtonElement

async function focusedId(): Promise<string> {
  await vi.runAllTimersAsync()
  return document.activeElement!.id
}

beforeEach(() => {
  vi.useFakeTimers()
  vi.spyOn(Element.prototype, 'clientHeight', 'get').mockReturnValue(10)
  document.body.innerHTML = `
    <main id="page"><input id="field"></main>
    <aside id="panel"><ul id="list"><li id="row"><button id="button"></button></li><li id="next"></li></ul></aside>`
  const stop = keepFocus()
  element('button').focus()
  return stop
})

it.each([
  ['button', 'row'],
  ['row', 'next'],
  ['list', 'panel'],
  ['panel', 'page'],
])('moves the focus from a removed %s to the %s', async (removed, wanted) => {
  element(removed).remove()
  expect(await focusedId()).toBe(wanted)
})

it('moves the focus from a removed menu to its button', async () => {
  const menu = '<div id="menu" role="menu" aria-labelledby="button"><button id="item"></button></div>'
  document.body.insertAdjacentHTML('beforeend', menu)
  element('item').focus()
  element('menu').remove()
  expect(await focusedId()).toBe('button')
})

it('leaves the focus where a component has put it', async () => {
  element('panel').remove()
  element('field').focus()
  expect(await focusedId()).toBe('field')
})

it('does nothing after the person has left an element', async () => {
  element('button').blur()
  expect(await focusedId()).toBe('')
  element('button').remove()
  expect(await focusedId()).toBe('')
})

it('returns the focus to a button that was busy', async () => {
  element('button').blur() // as browsers do
  element('button').disabled = true
  expect(await focusedId()).toBe('')
  element('button').disabled = false
  expect(await focusedId()).toBe('button')
})
