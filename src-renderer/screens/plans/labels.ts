/** Measures the labels of the timeline, so that each can be placed where it has room. */
const canvas = document.createElement('canvas').getContext('2d')!

/** @param size the name of a CSS variable */
export function textPx(text: string, size: '--text-tiny' | '--text-small', weight = 400): number {
  const style = getComputedStyle(document.body)
  canvas.font = `${weight} ${style.getPropertyValue(size)} ${style.fontFamily}`
  return Math.ceil(canvas.measureText(text).width)
}
