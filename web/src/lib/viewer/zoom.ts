interface Point {
  clientX: number
  clientY: number
}

/** 1 fits the screen. */
const [least, most, stepFactor] = [0.25, 16, 1.5]

const distance = (a: Point, b: Point) => Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY)

/**
 * Zooms a sheet by its variable `--zoom`. Its stage scrolls as any element does, by wheel, keys and one finger, and a
 * mouse drags it.
 */
export class Zoom {
  onChange = () => {}
  private factor = 1

  constructor(
    private readonly stage: HTMLElement,
    private readonly sheet: HTMLElement,
  ) {
    stage.addEventListener('wheel', (event) => this.wheel(event), { passive: false })
    this.followFingers()
    stage.onpointerdown = (event) => this.drag(event)
    stage.ondblclick = (event) => isText(event) || this.to(this.factor === 1 ? stepFactor ** 2 : 1, event)
  }

  /** What is at the point, or in the middle, stays there. */
  to(factor: number, at?: Point): void {
    const { stage, sheet } = this
    const screen = stage.getBoundingClientRect()
    const { clientX = screen.x + screen.width / 2, clientY = screen.y + screen.height / 2 } = at ?? {}
    const before = sheet.getBoundingClientRect()
    this.factor = Math.min(most, Math.max(least, factor))
    sheet.style.setProperty('--zoom', String(this.factor))
    const after = sheet.getBoundingClientRect()
    stage.scrollLeft += after.x + ((clientX - before.x) / before.width) * after.width - clientX
    stage.scrollTop += after.y + ((clientY - before.y) / before.height) * after.height - clientY
    this.onChange()
  }

  step(direction: 1 | -1): void {
    this.to(this.factor * stepFactor ** direction)
  }

  press(event: KeyboardEvent): void {
    if (event.target instanceof HTMLInputElement || event.altKey) return
    if (event.key === '+' || event.key === '=') this.step(1)
    else if (event.key === '-') this.step(-1)
    else if (event.key === '0') this.to(1)
    else return
    event.preventDefault()
  }

  /** Browsers report a pinch on a touchpad as a wheel with Ctrl. */
  private wheel(event: WheelEvent): void {
    if (!event.ctrlKey && !event.metaKey) return
    event.preventDefault()
    this.to(this.factor * Math.exp(-Math.max(-30, Math.min(30, event.deltaY)) / 100), event)
  }

  private followFingers(): void {
    let last = 0
    const follow = (event: TouchEvent) => {
      const [a, b] = event.touches
      if (!a || !b) return
      if (event.cancelable) event.preventDefault()
      const middle = { clientX: (a.clientX + b.clientX) / 2, clientY: (a.clientY + b.clientY) / 2 }
      if (event.type === 'touchmove' && last) this.to((this.factor * distance(a, b)) / last, middle)
      last = distance(a, b)
    }
    for (const type of ['touchstart', 'touchmove'] as const) {
      this.stage.addEventListener(type, follow, { passive: false })
    }
  }

  private drag(event: PointerEvent): void {
    const { stage, sheet } = this
    const isOnSheet = sheet.contains(event.target as Node)
    if (event.pointerType !== 'mouse' || event.button !== 0 || !isOnSheet || isText(event)) return
    stage.setPointerCapture(event.pointerId)
    stage.onpointermove = ({ movementX, movementY }) => stage.scrollBy(-movementX, -movementY)
    stage.onlostpointercapture = () => (stage.onpointermove = null)
  }
}

/** On the words of a PDF, the mouse selects. */
const isText = ({ target }: Event) => !!(target as Element).closest('.viewer-text span')
