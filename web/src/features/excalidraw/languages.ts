/** Excalidraw's names for the languages of the app. English is built in, and the build leaves out all others. */
export const languages: Record<string, string> = { de: 'de-DE', es: 'es-ES', fr: 'fr-FR' }
