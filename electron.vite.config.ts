// How the three parts are built: main-side processes (one entry file each), the preload bridge, the renderer.
import { fileURLToPath } from 'node:url'
import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'electron-vite'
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

export default defineConfig({
  main: {
    plugins: [quickHttp],
    resolve: { alias },
    define: await mainConstants(),
    build: {
      outDir: 'out/main',
      target: 'node20.18', // not derived from the declared Electron: the substitute used where it can't be downloaded is older
      externalizeDeps: true,
      rolldownOptions: {
        input: {
          app: here('src-main/desktop/start.ts'),
          cli: here('src-main/cli/main.ts'),
          'command-line': here('src-main/cli/command-line.ts'), // tests call it without starting a process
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
    plugins: [vue()],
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
