// Excalidraw reports an error unless it gets a worker for its fonts.
onmessage = ({ data }: MessageEvent<{ arrayBuffer: ArrayBuffer }>) => postMessage(data.arrayBuffer)
