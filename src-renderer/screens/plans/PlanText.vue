<!-- The text of the plan. The store holds the editor's state, so that changes from lanes and forms have the same history. -->
<script setup lang="ts">
import { EditorView } from '@codemirror/view'
import { onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { offsetOf } from '@shared/plan/fix'
import { planner } from '../../stores/planner'

const root = ref<HTMLElement>()
let view: EditorView | null = null

onMounted(() => {
  if (!root.value || !planner.state) return
  view = new EditorView({
    state: planner.state,
    parent: root.value,
    dispatch: (transaction) => planner.dispatch(transaction),
  })
})
onBeforeUnmount(() => view?.destroy())

watch(
  () => planner.state,
  (state) => {
    if (!view || !state || state === view.state) return
    // An update keeps what an input method, a tooltip or a list of completions has begun. A new state ends all of them.
    if (planner.last?.startState === view.state && planner.last.state === state) view.update([planner.last])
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
  reveal(offsetOf(planner.text, line, column))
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
