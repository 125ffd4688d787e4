<!-- What a trainee can look at: graphs of the service and of its nodes, the metrics, status and log of each node, and the handbook. The engine records each look. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, ref, toRef, useTemplateRef, watch } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { callsTable, requestsTable } from '@shared/result/live/services'
import { drillViewsFor } from '@shared/run/drills/drill'
import type { DrillView } from '@shared/vocabulary/drills'
import { t } from '../../i18n'
import { drills } from '../../stores/drills'
import LiveCharts from '../live/LiveCharts.vue'
import LiveTable from '../live/LiveTable.vue'
import ChangesTab from './ChangesTab.vue'
import NodeGraphs from './NodeGraphs.vue'
import OperatorHandbook from './OperatorHandbook.vue'

const props = defineProps<{ frame: LiveFrame }>()

const say = texts.liveServices
const WIDTHS = ['34%', '18%', '15%', '17%', '16%']
const drillViews = drillViewsFor(props.frame.capabilities)
const ofNodes = ['metrics', 'status', 'node-log'] as const satisfies readonly DrillView[]
const tab = toRef(drills, 'view')
const node = ref(props.frame.leader?.node ?? props.frame.nodes[0]!.id)
const text = ref('')
const command = ref<string | null>(null)
const search = ref('')
const isCopied = ref(false)

const lines = computed(() =>
  text.value.split('\n').filter((line) => line.toLowerCase().includes(search.value.toLowerCase())),
)

async function look(): Promise<void> {
  const [at, isOfNode] = [tab.value, ofNodes.some((one) => one === tab.value)]
  isCopied.value = false
  const shown = await drills.move({ kind: 'look', at, node: isOfNode ? node.value : null })
  if (at !== tab.value) return // another tab was opened meanwhile
  text.value = translated(shown?.text ?? '')
  command.value = shown?.command ?? null
}
watch([tab, node], look, { immediate: true })

const shownCommand = useTemplateRef('shownCommand')

/** The page has no permission for the clipboard, but may copy what is selected. */
function copy(): void {
  shownCommand.value?.[0]?.select()
  isCopied.value = document.execCommand('copy')
}
</script>

<template>
  <TabsRoot v-model="tab" class="look panel in-column" :aria-label="t.drills.look">
    <TabsList class="tab-list" :aria-label="t.drills.look">
      <TabsTrigger v-for="name in drillViews" :key="name" :value="name" class="tab">{{
        t.drills.looks[name]
      }}</TabsTrigger>
    </TabsList>
    <TabsContent value="graphs" class="content in-column gap-2 grow"><LiveCharts :frame="frame" /></TabsContent>
    <TabsContent value="nodes" class="content in-column gap-1 grow"><NodeGraphs :frame="frame" /></TabsContent>
    <TabsContent value="calls" class="content scrolling in-column gap-2 grow">
      <LiveTable class="rigid" :table="callsTable(frame.calls)" :name="say.links" :widths="WIDTHS" />
      <LiveTable class="rigid" :table="requestsTable(frame)" :name="say.requests" :widths="WIDTHS.slice(0, 3)" />
      <p class="soft small rigid">{{ say.caption }}</p>
    </TabsContent>
    <TabsContent value="changes" class="content scrolling in-column gap-3 grow">
      <ChangesTab :controls="frame.drill!.controls" :now-ms="frame.nowMs" />
    </TabsContent>
    <TabsContent v-for="name in ofNodes" :key="name" :value="name" class="content in-column gap-2 grow">
      <div class="in-row gap-1 rigid">
        <select v-model="node" :aria-label="t.live.node">
          <option v-for="{ id } in frame.nodes" :key="id">{{ id }}</option>
        </select>
        <input
          v-model="search"
          class="grow"
          type="search"
          :placeholder="t.drills.search"
          :aria-label="t.drills.search"
        />
        <button type="button" class="action" @click="look">{{ t.drills.reload }}</button>
      </div>
      <pre class="grow selectable" tabindex="0" :aria-label="t.drills.looks[name]">{{
        lines.length === 0 ? t.drills.nothing : lines.join('\n')
      }}</pre>
      <div class="in-row gap-1 rigid">
        <template v-if="command">
          <input ref="shownCommand" class="mono grow" readonly :value="command" :aria-label="t.drills.copy" />
          <button type="button" class="action" @click="copy">
            {{ isCopied ? t.drills.copied : t.drills.copy }}
          </button>
        </template>
        <span class="soft small">{{ t.drills.lines(lines.length) }}</span>
      </div>
    </TabsContent>
    <TabsContent value="handbook" class="content in-column gap-2 grow"
      ><OperatorHandbook :capabilities="frame.capabilities"
    /></TabsContent>
  </TabsRoot>
</template>

<style scoped>
.look {
  min-width: 0;
  min-height: 0;
  padding: 4px var(--gap-4) var(--gap-3);
}

.content {
  padding-top: var(--gap-2);
}

.scrolling {
  overflow-y: auto;
}

pre {
  overflow: auto;
  font-size: var(--text-tiny);
  line-height: 16px;
  white-space: pre-wrap;
}
</style>
