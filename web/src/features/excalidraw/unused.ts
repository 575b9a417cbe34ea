// Stands for Excalidraw's other languages, and for its own Mermaid. Without that, what is pasted stays text.
export const parseMermaidToExcalidraw = (): Promise<never> => Promise.reject(new Error('Mermaid is off'))
