<!-- The text of a plan or a description. Its store holds the editor's state, so that changes from lanes and forms have the same history. -->
<script setup lang="ts">
import type { EditorState, Transaction } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { offsetOf } from '@shared/plan/editing/fix'

/** `last`: the transaction that led to `state` */
const { store } = defineProps<{
  store: { state: EditorState | null; last: Transaction | null; text: string; dispatch(transaction: Transaction): void }
}>()

const root = ref<HTMLElement>()
let view: EditorView | null = null

onMounted(() => {
  if (!root.value || !store.state) return
  view = new EditorView({
    state: store.state,
    parent: root.value,
    dispatch: (transaction) => store.dispatch(transaction),
  })
})
onBeforeUnmount(() => view?.destroy())

watch(
  () => store.state,
  (state) => {
    if (!view || !state || state === view.state) return
    // An update keeps what an input method, a tooltip or a list of completions has begun. A new state ends all of them.
    if (store.last?.startState === view.state && store.last.state === state) view.update([store.last])
    else view.setState(state)
  },
  { flush: 'sync' },
)

/** Moves the cursor to an offset in the text. The focus stays where it is. */
function reveal(at: number): void {
  view?.dispatch({ selection: { anchor: at }, effects: EditorView.scrollIntoView(at, { y: 'center' }) })
}

/** Moves cursor and focus to a position in the text, counted from 1. */
function go({ line, column }: { line: number; column: number }): void {
  reveal(offsetOf(store.text, line, column))
  view?.focus()
}
defineExpose({ go, reveal })
</script>

<template>
  <div ref="root" class="text" />
</template>

<style scoped>
.text {
  min-height: 0;
  height: 100%;
  overflow: hidden;
}
</style>
