import { shallowRef } from 'vue'
import { ApiError } from '@/api/problem'

export interface Question {
  title: string
  body: string
  confirm: string
}

/** While it is set, `QuestionDialog` asks the person, and calls `decide` with their decision. */
export const asked = shallowRef<Question & { decide: (agrees: boolean) => void }>()

/** Sends a request. If it is refused with a code, it is sent again once the person agrees. */
export async function askingOn<T>(
  code: string,
  question: () => Question,
  request: (agrees?: true) => Promise<T>,
): Promise<T> {
  try {
    return await request()
  } catch (err) {
    if (!(err instanceof ApiError) || err.code !== code) throw err
    asked.value?.decide(false)
    const agrees = await new Promise<boolean>((decide) => (asked.value = { ...question(), decide }))
    if (!agrees) throw err
    return request(true)
  }
}
