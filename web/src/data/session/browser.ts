import Bowser from 'bowser'

/**
 * The names of the browser or program and of its system in a User-Agent. Either may be empty.
 */
export function browserOf(agent: string): { browser: string; system: string } {
  if (!agent) return { browser: '', system: '' }
  const { browser, os } = Bowser.parse(agent)
  return { browser: browser.name || agent.split(/[/ ]/, 1)[0]!, system: os.name ?? '' }
}
