/** Prints HTML pages as PDF in a hidden window. */
import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { app, BrowserWindow, protocol, session } from 'electron'
import { writeNew } from '../files/write'
import { CONTENT_SECURITY_POLICY } from '../report/html'
import { ORIGIN, SCHEME, servePage } from './pages'
import { builtPage } from './window'

export type Paper = 'A4' | 'Letter'

/** Countries that use the Letter format. Source: Unicode CLDR, measurementData */
const LETTER_COUNTRIES = new Set(['BZ', 'CA', 'CL', 'CO', 'CR', 'GT', 'MX', 'NI', 'PA', 'PH', 'PR', 'SV', 'US', 'VE'])

/** @param country ISO 3166, e.g. "US" */
export const paperIn = (country: string): Paper => (LETTER_COUNTRIES.has(country) ? 'Letter' : 'A4')

const MARGINS_INCH = { top: 0.7, bottom: 0.65, left: 0.55, right: 0.55 }

/** Chromium replaces the content of these classes. Its own style has a font size of 0. */
const line = (content: string): string =>
  `<div style="width:100%;margin:0 ${MARGINS_INCH.left}in;display:flex;justify-content:space-between;font:8px sans-serif;color:#57616c">${content}</div>`
/** Without a Chinese title: header and footer can't load fonts, and not every computer has one for it. */
const headerFor = (title: string): string =>
  line(`<span${/\p{Script=Han}/u.test(title) ? '' : ' class="title"'}></span><span>Faultline</span>`)
const FOOTER = line('<span></span><span><span class="pageNumber"></span> / <span class="totalPages"></span></span>')

let printed = 0

/**
 * Adds the window's Chinese font: a PDF contains its fonts, and not every computer has one. Users' text is escaped, so
 * these are the report's own tags.
 */
async function withFont(html: string): Promise<string> {
  const styles = await readFile(join(builtPage(), 'assets', 'index.css'), 'utf8')
  const faces = styles.match(/@font-face\{[^}]*Noto Sans SC[^}]*\}/g)!
  return html
    .replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, '')
    .replace('</head>', `<style>${faces.join('')}</style></head>`)
}

export async function printPdf(html: string, pageSize: Paper): Promise<Uint8Array> {
  // A session in memory, in which this page is the only one.
  const own = session.fromPartition(`print-${++printed}`)
  const page = new Response(await withFont(html), {
    headers: {
      'Content-Security-Policy': `${CONTENT_SECURITY_POLICY}; font-src 'self'`,
      'Content-Type': 'text/html; charset=utf-8',
    },
  })
  own.protocol.handle(SCHEME, (request) => (request.url === `${ORIGIN}/` ? page : servePage(request, builtPage())))
  // Without a display, Chromium can only create offscreen windows.
  const window = new BrowserWindow({ show: false, webPreferences: { session: own, sandbox: true, offscreen: true } })
  try {
    await window.loadURL(`${ORIGIN}/`)
    await window.webContents.executeJavaScript(
      'document.fonts.load("13px \'Noto Sans SC Variable\'", document.body.textContent).then(() => null)',
    )
    return await window.webContents.printToPDF({
      ...{
        pageSize,
        margins: MARGINS_INCH,
        printBackground: true,
        generateTaggedPDF: true,
        generateDocumentOutline: true,
      },
      ...{ displayHeaderFooter: true, headerTemplate: headerFor(window.getTitle()), footerTemplate: FOOTER },
    })
  } finally {
    window.destroy()
  }
}

/**
 * Prints a PDF for the command line, which starts the app with `--print-report HTML PDF PAPER`, and ends the app. Must
 * be called before the app is ready.
 */
export async function printReport(): Promise<void> {
  const [html, pdf, paper] = process.argv.slice(-3) as [string, string, Paper]
  app.disableHardwareAcceleration()
  protocol.registerSchemesAsPrivileged([{ scheme: SCHEME, privileges: { standard: true, secure: true } }])
  app.on('window-all-closed', () => undefined) // the file is not written yet
  await app.whenReady()
  try {
    writeNew(pdf, await printPdf(readFileSync(html, 'utf8'), paper))
    app.exit(0)
  } catch (error) {
    process.stderr.write(`${String(error)}\n`)
    app.exit(1)
  }
}
