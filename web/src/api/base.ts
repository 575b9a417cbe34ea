/**
 * The path below which people reach the app, such as `/notes`, or empty. Built files are one folder
 * below it, and so know it from their own address.
 */
export const base = import.meta.env.PROD ? new URL(/* @vite-ignore */ '..', import.meta.url).pathname.slice(0, -1) : ''

/** The whole address of one of the app's pages, to hand to others. */
export const addressOf = (page: string) => location.origin + base + page

/** The reverse of `addressOf`. Other addresses stay as they are. */
export const pageAt = (address: string) => (address.startsWith(addressOf('/')) ? address.slice(addressOf('').length) : address)

/** A name for what this browser keeps, since other installations below the same host share its storage. */
export const ours = (name: string) => name + base
