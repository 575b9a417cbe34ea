import { useQuery, useQueryClient } from '@tanstack/vue-query'
import type { AdmissionChoice } from '@/api/gen/user'
import { keys } from '../runtime/keys'
import { useRuntime } from '../runtime'
import { codeLink, type CodeKind } from './codes'

/** Who can join the workspace. Only for those who manage it. */
export function useAdmission() {
  const { people } = useRuntime()
  const client = useQueryClient()
  const query = useQuery({ queryKey: keys.admission, queryFn: ({ signal }) => people.admission(signal) })

  async function choose(choice: AdmissionChoice) {
    client.setQueryData(keys.admission, await people.setAdmission(choice))
    await client.invalidateQueries({ queryKey: keys.workspace })
  }

  /** The link for a code that the owner hands over. */
  const linkFor = (kind: CodeKind, code: string) => codeLink(kind, code, originForOthers(location, query.data.value?.publicUrl))

  return { query, choose, linkFor }
}

/** The page's own origin, unless only this machine can open it and the workspace has a public one. */
export function originForOthers(page: Pick<Location, 'hostname' | 'origin'>, publicUrl?: string): string {
  return publicUrl && /^(localhost|127\.[\d.]+|\[::1\])$/.test(page.hostname) ? new URL(publicUrl).origin : page.origin
}
