import { t } from '@/i18n/reader'
import { element } from '@/ui/element'
import { openFrame } from './frame'
import type { Picture } from './open'

export function showPicture({ name, address, content }: Picture): Promise<void> {
  const { sheet, closed } = openFrame(name || t('viewer.picture'), t('viewer.savePicture'), content)
  const image = Object.assign(element('img', 'viewer-picture'), { alt: name, src: address, draggable: false })
  const fit = () => sheet.style.setProperty('--ratio', String(image.naturalWidth / image.naturalHeight || 1))
  image.onload = fit
  fit()
  sheet.append(image)
  return closed
}
