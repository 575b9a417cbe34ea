import { shallowRef } from 'vue'
import { ApiError } from '@/api/problem'

/** While it is set, `WithheldQuestion` asks the person, and calls it with their decision. */
export const decide = shallowRef<(agrees: boolean) => void>()

/** Sends an edit. If it would show withheld text to visitors, it is sent again once the person agrees. */
export async function askingBeforeShowing<T>(edit: (showWithheld?: true) => Promise<T>): Promise<T> {
  try {
    return await edit()
  } catch (err) {
    if (!(err instanceof ApiError) || err.code !== 'shows-withheld') throw err
    decide.value?.(false)
    const agrees = await new Promise<boolean>((resolve) => (decide.value = resolve))
    if (!agrees) throw err
    return edit(true)
  }
}
