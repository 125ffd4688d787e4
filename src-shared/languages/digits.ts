/** Writes numbers with only their significant digits. */

export const signed = (value: number, decimals: number): string => value.toFixed(decimals).replace('-', '−')

/** Returns a number without trailing zeros. */
export const trimmed = (value: number, decimals: number): string =>
  String(Number(value.toFixed(decimals))).replace('-', '−')

/** m:ss */
export function clock(ms: number): string {
  const wholeS = Math.round(Math.abs(ms) / 1_000)
  return `${ms < 0 ? '−' : ''}${Math.floor(wholeS / 60)}:${String(wholeS % 60).padStart(2, '0')}`
}

/** "2 分钟 7 秒", where English has 2:07 min */
function inUnits(ms: number, language: string): string {
  const named = (unit: string): string =>
    new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'narrow' }).format(2).replace(/[2\s]/g, '')
  const wholeS = Math.round(Math.abs(ms) / 1_000)
  const parts = { hour: Math.floor(wholeS / 3_600), minute: Math.floor(wholeS / 60) % 60, second: wholeS % 60 }
  const texts = Object.entries(parts)
    .filter(([, count]) => count > 0)
    .map(([unit, count]) => `${count} ${named(unit)}`)
  return `${ms < 0 ? '−' : ''}${texts.join(' ')}`
}

/** Returns the formats that differ between languages. English has a space before %, as before other units. */
export function numbersIn(language: string) {
  /** Looked up when it is needed, since that takes long. */
  let sign = language === 'en' ? ' %' : null
  const percent = (): string =>
    (sign ??= new Intl.NumberFormat(language, { style: 'percent' }).format(0).replace('0', ''))

  function duration(ms: number): string {
    const size = Math.abs(ms)
    if (size >= 119_950) return language === 'en' ? `${clock(ms)} min` : inUnits(ms, language)
    if (size >= 1_000 && size % 1_000 === 0) return `${signed(ms / 1_000, 0)} s`
    if (size >= 999.5) return `${signed(ms / 1_000, size >= 9_995 ? 1 : 2)} s`
    if (size >= 99.95 || Number.isInteger(ms)) return `${signed(ms, 0)} ms`
    return `${trimmed(ms, size >= 9.995 ? 1 : 2)} ms`
  }

  function share(ratio: number): string {
    if (ratio === 1) return `100${percent()}`
    const decimals = ratio >= 0.9995 && ratio < 1 ? 4 : 2
    return `${signed(Math.floor(ratio * 100 * 10 ** decimals + 1e-9) / 10 ** decimals, decimals)}${percent()}`
  }

  const roughShare = (ratio: number): string =>
    ratio >= 0.995 ? share(ratio) : `${Number((ratio * 100).toPrecision(2))}${percent()}`

  return { percent, duration, share, roughShare }
}
