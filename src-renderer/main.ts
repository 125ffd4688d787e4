/** Starts the page: that of the main window, or the game master's. */
import './validation'
import '@fontsource-variable/inter'
import '@fontsource-variable/noto-sans-sc'
import './theme/tokens.css'
import './theme/base.css'
import { createApp } from 'vue'
import { MASTER_PAGE } from '@shared/run/drills/game-day'
import App from './App.vue'
import { reportErrorsOf } from './errors'
import MasterWindow from './screens/master/MasterWindow.vue'
import { pinia } from './stores/store'

const app = createApp(location.hash === MASTER_PAGE ? MasterWindow : App).use(pinia)
reportErrorsOf(app)

/** The page waits for its font, since charts on a canvas would keep the fallback font. */
void document.fonts.load("13px 'Inter Variable'").finally(() => app.mount('#app'))
