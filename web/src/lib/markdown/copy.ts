import { copyText } from '@/ui/clipboard'

/** Milliseconds for which the button says that it has worked. */
const thanks = 1_500

/** A button that copies a text. Its sign comes from the style sheet, so it adds no words to the page. */
export function copyButton(label: string, text: () => string): HTMLButtonElement {
  const button = document.createElement('button')
  button.type = 'button'
  button.className = 'copy'
  button.ariaLabel = button.title = label
  button.onclick = async () => {
    if (!(await copyText(text()))) return
    button.classList.add('copied')
    setTimeout(() => button.classList.remove('copied'), thanks)
  }
  return button
}
