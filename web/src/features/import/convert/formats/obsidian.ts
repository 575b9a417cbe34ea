import { templateTag } from '../../../tree/templateTag'
import type { Folders } from '../../read/folders'
import type { Found } from '../note'
import { resolved } from '../../read/paths'

/** The settings that name a vault's folder of templates, and their field for it. */
const settings = {
  '.obsidian/templates.json': 'folder',
  '.obsidian/plugins/templater-obsidian/data.json': 'templates_folder',
}

/** Makes a note in such a folder a template, so that its tasks are in no list. */
export async function withTemplateTag(note: Found, folders: Folders): Promise<Found> {
  for (const [name, field] of Object.entries(settings)) {
    const file = folders.above(note.path, name)
    const named = file && (await folders.once(file, (text) => (JSON.parse(text) as Record<string, unknown>)[field]))
    if (typeof named !== 'string' || !resolved('', named)) continue
    const folder = resolved(file!.path.slice(0, -name.length), named)
    if (note.path.startsWith(`${folder}/`)) return { ...note, tags: [templateTag, ...note.tags] }
  }
  return note
}
