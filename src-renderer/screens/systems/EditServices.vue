<!-- A button, and its dialog that changes how the services of the open description start, and adds or removes servers. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { failureOf } from '@shared/api/contract'
import { translated } from '@shared/languages/translated'
import { isContainer, type Service, servicesAndSteps } from '@shared/descriptions/description'
import {
  FORM_KEYS,
  readServiceForm,
  type ServerPart,
  type ServiceForm,
  withoutService,
  withPart,
  withServiceForm,
} from '@shared/drafts/adjusting'
import { valueAt } from '@shared/yaml/edit'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import { ownSystems } from '../../stores/ownSystems'
import { trial } from '../../stores/trial'

/** `first`: the service that the dialog begins with */
const props = defineProps<{ first?: string }>()

const say = t.ownSystems.services
const isOpen = ref(false)
const chosen = ref('')
const forms = ref<Record<string, ServiceForm>>({})
/** the description with the servers that were added or removed, and without the values of the forms */
const base = ref('')
/** the description when the dialog was opened */
let original = ''
const servers = ref<{ name: string; use: string }[]>([])

const all = computed(() => (ownSystems.valid ? servicesAndSteps(ownSystems.valid) : []))
const editable = computed(() => all.value.filter(({ part, canned }) => part === null && !canned))
const isOffered = computed(() => editable.value.some(({ name }) => name === (props.first ?? name)))
const service = computed(() => editable.value.find(({ name }) => name === chosen.value))
const form = computed(() => forms.value[chosen.value]!)
const keys = computed(() => FORM_KEYS.filter((key) => form.value[key] !== null && takes(service.value!, key)))

const takes = (one: Service, key: (typeof FORM_KEYS)[number]): boolean =>
  ({ run: !one.at && !isContainer(one), at: Boolean(one.at), port: !one.at, ready: true })[key]

const edited = computed(() => {
  try {
    const text = Object.entries(forms.value).reduce((now, [name, one]) => withServiceForm(now, name, one), base.value)
    return { text, problem: ownSystems.errorIn(text) }
  } catch (error) {
    return { text: base.value, problem: failureOf(error).message }
  }
})

/** By default, it begins with the service at which the trial has failed. */
function open(): void {
  const { text } = ownSystems
  const failed = trial.state?.steps.find(({ ok, warning }) => !ok && !warning)?.node ?? ''
  base.value = original = text
  forms.value = Object.fromEntries(editable.value.map(({ name }) => [name, readServiceForm(text, name)]))
  servers.value = all.value.flatMap(({ name, part }) =>
    part === null ? [] : { name, use: valueAt(text, `services.${name}.use`) ?? '' },
  )
  const isFirst = (one: Service): boolean =>
    props.first ? one.name === props.first : one.description.nodes.includes(failed)
  chosen.value = (editable.value.find(isFirst) ?? editable.value[0]!).name
  isOpen.value = true
}

const added = ref<ServerPart | null>(null)
watch(added, (part) => {
  if (!part) return
  const taken = [...editable.value, ...servers.value].map(({ name }) => name)
  const { text, name, variable } = withPart(base.value, part, taken)
  base.value = text
  servers.value.push({ name, use: part.use })
  const isTaken = form.value.env.some((one) => one.name === variable.name)
  form.value.env.push(isTaken ? { ...variable, name: `${name.toUpperCase()}_SERVER_URL` } : variable)
  added.value = null
})

/** The variables and ports that lead to the server go with it. */
function removeServer(name: string): void {
  base.value = withoutService(base.value, name)
  servers.value = servers.value.filter((one) => one.name !== name)
  for (const one of Object.values(forms.value)) {
    one.env = one.env.filter(({ value }) => !value.includes(`\${${name}}`) && !value.includes(`\${${name}.`))
    delete one.calls?.[name]
  }
}

function save(): void {
  void ownSystems.apply(edited.value.text, original)
  isOpen.value = false
}
</script>

<template>
  <button v-if="isOffered" type="button" class="action" :disabled="!ownSystems.isValid" @click="open">
    {{ say.open }}
  </button>
  <DialogBox v-model:open="isOpen" is-wide :title="say.title" :hint="say.hint">
    <div v-if="service" class="fields gap-2">
      <label for="service-name">{{ t.ownSystems.requests.to }}</label>
      <select id="service-name" v-model="chosen">
        <option v-for="{ name } in editable" :key="name" :value="name">{{ name }}</option>
      </select>
      <template v-for="key in keys" :key="key">
        <label :for="`service-${key}`">{{ say.fields[key] }}</label>
        <input
          :id="`service-${key}`"
          v-model="form[key]"
          type="text"
          spellcheck="false"
          :placeholder="key === 'port' && isContainer(service) ? say.foundPort : say.empty[key]"
        />
      </template>
      <span id="service-variables">{{ say.variables }}</span>
      <div class="in-column gap-2" role="group" aria-labelledby="service-variables">
        <div v-for="(variable, index) in form.env" :key="index" class="row gap-2">
          <input v-model="variable.name" type="text" spellcheck="false" :aria-label="say.variableName(index + 1)" />
          <input v-model="variable.value" type="text" spellcheck="false" :aria-label="say.variableValue(index + 1)" />
          <button
            type="button"
            class="action quiet"
            :aria-label="say.removeOne(variable.name)"
            @click="form.env.splice(index, 1)"
          >
            {{ say.remove }}
          </button>
        </div>
        <button type="button" class="action add" @click="form.env.push({ name: '', value: '' })">
          {{ say.addVariable }}
        </button>
      </div>
      <template v-if="!isContainer(service)">
        <span id="service-servers">{{ say.servers }}</span>
        <div class="in-column gap-2" role="group" aria-labelledby="service-servers">
          <div v-for="{ name, use } in servers" :key="name" class="row gap-2">
            <span> <b>{{ name }}</b> <span class="soft">{{ use }}</span> </span>
            <input
              v-if="form.calls"
              v-model="form.calls[name]"
              type="text"
              :aria-label="say.fixedPortOf(name)"
              :placeholder="say.fixedPort(chosen)"
            />
            <span v-else />
            <button type="button" class="action quiet" :aria-label="say.removeOne(name)" @click="removeServer(name)">
              {{ say.remove }}
            </button>
          </div>
          <select v-model="added" class="add" :aria-label="say.addServer">
            <option :value="null">{{ say.addServer }}</option>
            <option v-for="part in ownSystems.serverParts" :key="part.use" :value="part">
              {{ [part.use, ...part.names].join(' / ') }}
            </option>
          </select>
          <p class="soft small">{{ say.serversHint }}</p>
        </div>
      </template>
    </div>
    <p v-if="edited.problem" class="caution" role="alert">{{ translated(edited.problem) }}</p>
    <template #buttons>
      <button type="button" class="action" @click="isOpen = false">{{ t.systems.trust.cancel }}</button>
      <button
        type="button"
        class="action primary"
        :disabled="edited.problem !== null || edited.text === ownSystems.text"
        @click="save"
      >
        {{ t.plans.save }}
      </button>
    </template>
  </DialogBox>
</template>

<style scoped>
.fields {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  align-items: baseline;
  max-height: 62vh;
  padding: var(--gap-1);
  overflow-y: auto;
}

.row {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) max-content;
  align-items: baseline;
}

input {
  width: 100%;
}

.add {
  align-self: start;
}
</style>
