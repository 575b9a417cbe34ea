// @vitest-environment jsdom
import { expect, it, onTestFinished } from 'vitest'
import { TestEditor } from '../testing'
import { finishComposition, prepareComposition } from './composition'

it.each(['‸---\n\nText', '‸----\nPay: 5\n---\nText', 'Above\n\n---‸\n\nText'])(
  'in %j, composed text lands where a key would put it',
  (marked) => {
    const [typed, composed] = [new TestEditor(marked), new TestEditor(marked)]
    onTestFinished(() => [typed, composed].forEach(({ view }) => view.destroy()))
    const { view } = composed
    prepareComposition(view)
    view.dispatch(view.state.replaceSelection('茶'), { userEvent: 'input.type.compose' })
    finishComposition(view)
    expect(composed.marked).toBe(typed.type('茶').marked)
  },
)
