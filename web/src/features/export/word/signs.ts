import { t } from '@/i18n'

/** Turns what only the app's style sheet shows into content, and removes what it hides. */
export function spellOut(body: HTMLElement): void {
  const all = (selector: string) => body.querySelectorAll<HTMLElement>(selector)
  for (const box of all('.box')) replaceBox(box)
  for (const due of all('.due')) due.textContent = t('export.due', { day: due.textContent })
  for (const link of all('a:empty')) link.textContent = link.getAttribute('href')
  for (const link of all('[data-dead]')) link.after(` (${link.dataset.dead})`)
  for (const source of all('.diagram > code')) source.remove()
  for (const problem of all('.diagram-problem')) problem.append('\n')
  for (const holder of all('[data-image]')) {
    if (!holder.firstElementChild) holder.textContent = `[${t('export.noPicture')}] ${holder.textContent}`
  }
  // A remote picture has become a link, which would end a link around it.
  for (const inner of all('a a')) if (!inner.closest('sup')) inner.replaceWith(...inner.childNodes)
}

/** A box is a character. Without the font MS Gothic, the library's control can show an open box as crossed. */
function replaceBox(box: HTMLElement): void {
  const task = box.parentElement!
  box.remove()
  const line = task.firstElementChild?.matches('p') ? task.firstElementChild : task
  if (box.matches('.box-started')) line.prepend(`(${t('export.started')}) `)
  if (box.matches('.box-cancelled')) line.prepend(`(${t('export.cancelled')}) `)
  line.prepend(box.matches('.box-done') ? '☒ ' : '☐ ')
}
