import { DOMParser as Parser } from 'linkedom/worker'
import { parseHtml } from '@/features/import/convert/parse'

class DOMParser {
  parseFromString(text: string, type: 'text/html' | 'text/xml') {
    return type === 'text/html' ? parseHtml(text) : new Parser().parseFromString(text, type)
  }
}

Object.assign(globalThis, { DOMParser })
