/** The screens of the window, and which of them is shown. */
import { ref } from 'vue'
import { clearNotice } from './notice'
import { createStore } from './store'

/**
 * All screens, in the order of the navigation. The component of `home` is `HomeScreen.vue` in a folder of `screens`.
 * Its name is `app.nav.home` in `src-shared/languages/en/window/app.ts`.
 *
 * `icon` is an SVG path in a box of 20 by 20. A screen with a `parent` is not in the navigation, which highlights the
 * parent instead. Ctrl and `key` open a screen. Live comes last, so that the others stay in place when it appears.
 * Only Help follows it, at the foot of the navigation.
 */
const screens = {
  home: { key: '1', icon: 'M3 9.5 10 3l7 6.5V17h-5v-4H8v4H3z' },
  systems: { key: 'D', icon: 'M2 8h5v4H2zM13 3h5v4h-5zM13 13h5v4h-5zM7 10h3M13 5h-3v10h3' },
  checkup: { key: 'U', parent: 'systems' },
  plans: { key: '2', icon: 'M7 3h6M8 3v5l-4.5 9h13L12 8V3M5.5 13h9' },
  compare: { key: '5', parent: 'plans' },
  scenarios: { key: '6', parent: 'plans' },
  faults: { key: '8', parent: 'plans' },
  runs: { key: '4', icon: 'M4 5h12M4 10h12M4 15h12' },
  result: { parent: 'runs' },
  postmortem: { parent: 'runs' },
  repeat: { parent: 'runs' },
  sideBySide: { parent: 'runs' },
  drills: { key: '7', icon: 'M5 14V9a5 5 0 0 1 10 0v5M3 14h14M8.5 17h3M10 2v2' },
  settings: { key: '9', icon: 'M3 6h9M15 6h2M3 14h2M8 14h9M12 4v4M5 12v4' },
  live: { key: '3', icon: 'M2 10h4l2-6 4 12 2-6h4' },
  handbook: { key: '/', icon: 'M10 2a8 8 0 1 0 0 16 8 8 0 0 0 0-16M7.7 8a2.3 2.3 0 1 1 3.3 2q-1 .5-1 1.4M10 14v.1' },
} as const

export type Screen = keyof typeof screens
type ScreenWith<Part> = { [S in Screen]: (typeof screens)[S] extends Part ? S : never }[Screen]
/** the screens in the navigation */
export type MainScreen = ScreenWith<{ icon: string }>

/** The entries of the navigation. */
export const navigationItems = Object.entries(screens).flatMap(([screen, entry]) =>
  'icon' in entry ? [{ screen: screen as MainScreen, icon: entry.icon, key: entry.key }] : [],
)

/** The screens that a keyboard shortcut or the palette opens. */
export const shortcuts = Object.entries(screens).flatMap(([screen, entry]) =>
  'key' in entry ? [{ screen: screen as ScreenWith<{ key: string }>, key: entry.key }] : [],
)

export const iconOf = (screen: MainScreen): string => screens[screen].icon

function parentOf(screen: Screen): MainScreen {
  const entry = screens[screen]
  return 'parent' in entry ? entry.parent : (screen as MainScreen)
}

export const navigation = createStore('navigation', () => {
  const screen = ref<Screen>('home')
  /** the entry that the navigation highlights, and to which a screen outside the navigation leads back */
  const current = ref<MainScreen>('home')
  const isHelpOpen = ref(false)
  const isPaletteOpen = ref(false)
  /** @param parent replaces the usual parent of the screen */
  function go(to: Screen, parent: MainScreen = parentOf(to)): void {
    screen.value = to
    current.value = parent
    clearNotice()
  }
  return { screen, current, isHelpOpen, isPaletteOpen, go }
})
