// How the three parts are built: main-side processes (one entry file each), the preload bridge, the renderer.
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { brotliCompressSync, constants } from 'node:zlib'
import vue from '@vitejs/plugin-vue'
import { parse, type Token } from 'acorn'
import { defineConfig } from 'electron-vite'
import type { Plugin } from 'vite'
import { COMPRESSED_SUFFIX, isCompressed } from './src-main/desktop/page-files'
import { mainConstants } from './src-main/setup/inline-script.mjs'

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url))
const alias = { '@shared': here('./src-shared') }

/**
 * Loads node:http without its WebSocket client. An `import` evaluates all exports of a built-in module, and this one
 * takes longer than the start of a small program.
 */
const quickHttp = {
  name: 'quick-http',
  renderChunk: (code: string): string =>
    code.replace(
      /^import \{([^}]*)\} from "node:http";$/m,
      (_, names: string) => `const {${names.replaceAll(' as ', ': ')}} = process.getBuiltinModule("node:http");`,
    ),
}

/** Returns a plugin that leaves some alphabets out of a font of Fontsource. */
const withoutAlphabets = (font: string, alphabets: readonly string[]): Plugin => ({
  name: `without-alphabets-of-${font}`,
  enforce: 'pre',
  transform: (css, id) =>
    id.includes(`${font}/index.css`)
      ? css.replace(new RegExp(String.raw`@font-face \{[^}]*${font}-(?:${alphabets.join('|')})[^}]*\}`, 'g'), '')
      : undefined,
})
/** Other fonts come first for these alphabets, so they would only take space. */
const onlyChinese = withoutAlphabets('noto-sans-sc', ['latin', 'cyrillic', 'vietnamese'])
/** No language of the window needs these. The system's font shows them in a user's own text. */
const onlyLatinAndGreek = withoutAlphabets('inter', ['cyrillic', 'greek-ext', 'vietnamese'])

/** Two tokens that would become another one without a blank between them, as in `let a`, `a + +b` or `1 .toFixed`. */
const JOINING = /^(?:[\w$\P{ASCII}][\w$\P{ASCII}]|\+\+|--|\/[/*\w]|\d\.|<!)$/u

/** Removes the indentation and the needless blanks of the bundles. Lines and template literals stay. */
const withoutBlanks: Plugin = {
  name: 'without-blanks',
  generateBundle(_, bundle) {
    for (const chunk of Object.values(bundle)) {
      if (chunk.type !== 'chunk') continue
      const { code } = chunk
      const parts: string[] = []
      let end = 0
      const onToken = (token: Token): void => {
        const gap = code.slice(end, token.start)
        const isNeedless = gap === ' ' && !JOINING.test(code[end - 1]! + code[token.start]!)
        parts.push(isNeedless ? '' : gap.replace(/\n\t+/g, '\n'), code.slice(token.start, token.end))
        end = token.end
      }
      parse(code, { ecmaVersion: 'latest', sourceType: 'module', onToken })
      chunk.code = parts.join('')
    }
  },
}

/** Stores the page's scripts and styles with Brotli, which makes them a fifth smaller than the package's gzip does. */
const compressed: Plugin = {
  name: 'compressed',
  writeBundle({ dir }, bundle) {
    const params = { [constants.BROTLI_PARAM_QUALITY]: 10 } // 11 takes twice the time for another 2 %
    for (const name of Object.keys(bundle).filter(isCompressed)) {
      const path = join(dir!, name)
      writeFileSync(path + COMPRESSED_SUFFIX, brotliCompressSync(readFileSync(path), { params }))
      rmSync(path)
    }
  },
}

export default defineConfig({
  main: {
    plugins: [quickHttp, withoutBlanks],
    resolve: { alias },
    define: await mainConstants(),
    build: {
      outDir: 'out/main',
      target: 'node20.18', // not derived from the declared Electron: the stand-in used where it can't be downloaded is older
      externalizeDeps: true,
      rolldownOptions: {
        experimental: { attachDebugInfo: 'none' }, // no comments with the paths of modules, which would make the package larger
        input: {
          app: here('src-main/desktop/start.ts'),
          cli: here('src-main/cli/main.ts'),
          engine: here('src-main/engine/main.ts'),
          files: here('src-main/engine/files.ts'),
          node: here('src-main/raft/node/main.ts'),
          workload: here('src-main/load/main.ts'),
          timer: here('src-main/load/timer-thread.ts'),
          janitor: here('src-main/lab/janitor/main.ts'),
          burner: here('src-main/lab/burner/main.ts'),
          links: here('src-main/systems/etcd/links.ts'),
          router: here('src-main/applications/links/router.ts'),
          relay: here('src-main/tap/relay/main.ts'),
          bridge: here('src-main/applications/compose/bridge/main.ts'),
          https: here('src-main/applications/third-parties/proxy-process.ts'),
          canned: here('src-main/applications/third-parties/canned-server.ts'),
          judge: here('src-main/judge/worker.ts'),
          sim: here('src-main/raft/sim/worker.ts'),
          english: here('src-main/report/english.ts'),
        },
        output: {
          format: 'es',
          entryFileNames: '[name].js',
          chunkFileNames: 'chunks/[name]-[hash].js',
          comments: { jsdoc: false, annotation: false },
          // Functions and classes keep their names, and each statement its line, so that a stack trace stays readable.
          minify: {
            compress: false,
            mangle: { toplevel: true, keepNames: true },
            codegen: { removeWhitespace: false },
          },
        },
      },
    },
  },
  preload: {
    resolve: { alias },
    build: {
      outDir: 'out/preload',
      target: 'node20.18',
      externalizeDeps: false, // a sandboxed preload is one CommonJS file
      rolldownOptions: {
        input: { preload: here('src-main/desktop/preload.ts') },
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: 'src-renderer',
    publicDir: false,
    resolve: { alias },
    define: {
      __VUE_OPTIONS_API__: 'false',
      __VUE_PROD_DEVTOOLS__: 'false',
      __VUE_PROD_HYDRATION_MISMATCH_DETAILS__: 'false',
    },
    plugins: [vue(), onlyChinese, onlyLatinAndGreek, compressed],
    build: {
      outDir: 'out/renderer',
      target: 'chrome130',
      minify: true,
      assetsInlineLimit: 0, // the content policy forbids fonts in a style sheet
      rolldownOptions: {
        input: here('src-renderer/index.html'),
        output: {
          // A PDF finds the style sheet by its name.
          assetFileNames: ({ names }) => `${names[0]?.endsWith('.woff2') ? 'fonts' : 'assets'}/[name][extname]`,
        },
      },
    },
  },
})
