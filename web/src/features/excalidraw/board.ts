// Excalidraw, which only somebody who draws loads. vite.libraries.ts adapts it to the content security policy.
import { Excalidraw, exportToSvg, hashElementsVersion, loadFromBlob, MainMenu } from '@excalidraw/excalidraw'
import type { ExcalidrawElement } from '@excalidraw/excalidraw/element/types'
import libraryStyles from '@excalidraw/excalidraw/index.css?inline'
import type { ExcalidrawImperativeAPI } from '@excalidraw/excalidraw/types'
import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { adoptStyles } from '@/ui/styles'
import ownStyles from './board.css?inline'
import { languages } from './languages'

export type Elements = readonly ExcalidrawElement[]

export interface Board {
  elements(): Elements
  close(): void
}

/** What was deleted must not be in a file that others get. Pictures and frames can come from a stranger's file. */
const kept = (elements: Elements) =>
  elements.filter(({ isDeleted, type }) => !isDeleted && !['image', 'embeddable', 'iframe'].includes(type))

export const elementsIn = async (drawing: Blob): Promise<Elements> =>
  kept((await loadFromBlob(drawing, null, null)).elements)

/** An SVG that contains its scene. */
export async function svgOf(elements: Elements): Promise<string> {
  const appState = { exportEmbedScene: true, exportBackground: true, viewBackgroundColor: '#ffffff' }
  const svg = await exportToSvg({ elements: kept(elements), files: null, appState, exportPadding: 16 })
  return new XMLSerializer().serializeToString(svg as SVGSVGElement)
}

/** `changed` is not called for scrolling or selecting. */
export function showBoard(
  host: HTMLElement,
  elements: Elements,
  { language, isDark }: { language: string; isDark: boolean },
  changed: (elements: Elements) => void,
): Board {
  const dropStyles = adoptStyles(libraryStyles + ownStyles)
  const root = createRoot(host)
  let api: ExcalidrawImperativeAPI | undefined
  let version: number | undefined
  const { SearchMenu, ClearCanvas, Help } = MainMenu.DefaultItems
  const menu = createElement(MainMenu, null, createElement(SearchMenu), createElement(ClearCanvas), createElement(Help))
  const canvasActions = { export: false, loadScene: false, saveToActiveFile: false, saveAsImage: false } as const
  const board = createElement(
    Excalidraw,
    {
      initialData: { elements, scrollToContent: true },
      excalidrawAPI: (given) => (api = given),
      onChange(now) {
        const before = version
        version = hashElementsVersion(now)
        if (before === undefined && now.length) api?.scrollToContent(now, { fitToContent: true })
        else if (before !== undefined && before !== version) changed(kept(now))
      },
      langCode: languages[language] ?? 'en',
      theme: isDark ? 'dark' : 'light',
      autoFocus: true,
      aiEnabled: false,
      validateEmbeddable: false,
      UIOptions: { tools: { image: false }, canvasActions: { ...canvasActions, changeViewBackgroundColor: false } },
    },
    menu,
  )
  root.render(board)
  return {
    elements: () => (version === undefined ? elements : kept(api!.getSceneElements())),
    close() {
      root.unmount()
      dropStyles()
    },
  }
}
