/** Accepts every charge. */
import { serve } from './http.mjs'

serve(async () => ({ status: 'paid' }))
