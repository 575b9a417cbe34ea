import { shallowRef } from 'vue'
import { ApiError } from '@/api/problem'

export interface Question {
  title: string
  body: string
  confirm: string
}

/** While it is set, `QuestionDialog` asks the person, and calls `decide` with their decision. */
export const asked = shallowRef<Question & { decide: (agrees: boolean) => void }>()

function ask(question: Question): Promise<boolean> {
  asked.value?.decide(false)
  return new Promise((decide) => (asked.value = { ...question, decide }))
}

/** Sends a request. If it is refused with a code, it is sent again once the person agrees. */
export async function askingOn<T>(
  code: string,
  question: (refusal: ApiError) => Question,
  request: (agrees?: true) => Promise<T>,
): Promise<T> {
  try {
    return await request()
  } catch (err) {
    if (!(err instanceof ApiError) || err.code !== code) throw err
    if (!(await ask(question(err)))) throw err
    return request(true)
  }
}
