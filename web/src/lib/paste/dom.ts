const blocks = new Set(
  (
    'address article aside blockquote body caption center dd details div dl dt fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 ' +
    'header hr li main nav ol p pre section summary table tbody td tfoot th thead tr ul'
  ).split(' '),
)

export const isElement = (node: Node | null): node is HTMLElement => node?.nodeType === Node.ELEMENT_NODE

export const isBreak = (node: Node | null): node is HTMLElement => isElement(node) && node.localName === 'br'

export const isBlock = (element: Element): boolean => blocks.has(element.localName)

/** Whether an element, or one inside it, passes a test. */
function has(element: Element, test: (element: Element) => boolean): boolean {
  if (test(element)) return true
  for (let child = element.firstElementChild; child; child = child.nextElementSibling) if (has(child, test)) return true
  return false
}

/** The node is part of a line of text. */
export const isInline = (node: Node): boolean => !isElement(node) || (!isBreak(node as Node) && !has(node, isBlock))

export const isBlank = (node: Node): boolean => !node.textContent!.trim() && !(isElement(node) && has(node, ({ localName }) => localName === 'img' || localName === 'input'))

/**
 * Visits all nodes inside `root` in their order, at any depth. `enter` returns false to skip what is in
 * a node; `leave` follows the content of the others.
 */
export function walk(root: Node, enter: (node: Node, depth: number) => boolean | void, leave?: (node: Node) => void): void {
  let [node, depth]: [Node | null, number] = [root.firstChild, 1]
  while (node) {
    const isEntered = enter(node, depth) !== false
    if (isEntered && node.firstChild) {
      node = node.firstChild
      depth++
      continue
    }
    if (isEntered) leave?.(node)
    while (!node.nextSibling && --depth) {
      node = node.parentNode!
      leave?.(node)
    }
    node = depth ? node.nextSibling : null
  }
}

/** Elements that only hold others are kept down to the first depth, and all others down to the second. */
const [deepWrapper, deepest] = [40, 80]

/** Removes elements that are nested too deep, but not their text. Each level costs a pass over its content. */
export function limitDepth(root: Element): void {
  const surplus: Element[] = []
  const path: Node[] = []
  walk(
    root,
    (node) => {
      if (!isElement(node) || !node.firstElementChild) return false
      if (path.length >= (/^(?:div|span|font|section|center)$/.test(node.localName) ? deepWrapper : deepest)) surplus.push(node)
      else path.push(node)
    },
    (node) => node === path.at(-1) && path.pop(),
  )
  // From the inside, an element would hand on all that it got from those in it.
  for (const element of surplus) {
    if (isBlock(element)) {
      element.before(root.ownerDocument.createElement('div'))
      element.after(root.ownerDocument.createElement('div'))
    }
    unwrap(element)
  }
}

/**
 * Copies the styles that a style sheet gives to a class into an attribute of its elements. Excel
 * writes formats that way.
 */
export function keepStyles(page: Document): void {
  const sheet = [...page.querySelectorAll('style')].map((style) => style.textContent).join('\n')
  const rules = new Map([...sheet.matchAll(/(?:^|[}\s])\.([\w-]+)\s*\{([^{}]*)(?=\})/g)].map(([, name, styles]) => [name!, styles!]))
  if (!rules.size) return
  for (const element of page.querySelectorAll('[class]')) {
    const styles = element.getAttribute('class')!.split(/\s+/).flatMap((name) => rules.get(name) ?? [])
    if (styles.length) element.setAttribute('data-style', styles.reverse().join(';'))
  }
}

const patterns: Record<string, RegExp> = {}

/**
 * A style of an element. Read from the attribute, because the content security policy keeps it from
 * becoming a style.
 */
export function styleOf(element: Element, property: string): string | undefined {
  const styles = `${element.getAttribute('style') ?? ''};${element.getAttribute('data-style') ?? ''}`
  return (patterns[property] ??= new RegExp(`(?:^|[;\\s])${property}:\\s*([^;]+)`, 'i')).exec(styles)?.[1]?.trim().toLowerCase()
}

export function moveChildren(from: Node, to: Node): void {
  while (from.firstChild) to.appendChild(from.firstChild)
}

export function rename(element: Element, tag: string): HTMLElement {
  const renamed = element.ownerDocument.createElement(tag)
  moveChildren(element, renamed)
  element.replaceWith(renamed)
  return renamed
}

export function unwrap(element: Element): void {
  const parent = element.parentNode!
  while (element.firstChild) parent.insertBefore(element.firstChild, element)
  element.remove()
}

/** Wraps each run of neighbours that belong together, without the blank ones at its ends. */
export function wrapRuns(parent: Element, belongs: (node: Node) => boolean, wrapper: () => Element): void {
  let run: ChildNode[] = []
  const wrap = () => {
    while (run.length && isBlank(run.at(-1)!)) run.pop()
    if (run.length) {
      const element = wrapper()
      run[0]!.before(element)
      for (const node of run) element.appendChild(node)
    }
    run = []
  }
  for (const child of [...parent.childNodes]) {
    if (isInline(child) && (isBlank(child) || belongs(child))) {
      if (run.length || !isBlank(child)) run.push(child)
      continue
    }
    wrap()
    if (isElement(child)) wrapRuns(child, belongs, wrapper)
  }
  wrap()
}
