/**
 * The help of the command line. An option's text leaves out what its declaration says: choices, range and default are
 * added to it.
 */
import { callReport } from './call-report'
import { openQuestions } from './open-questions'
import { timeouts } from './timeouts'
import { checkups } from './checkups'
import { recording } from './recording'
import { listed } from './grammar'

export const help = {
  title: (version: string) => `Faultline ${version}: chaos engineering for services and clusters`,
  inCheckout: '(in a checkout)',
  more: '`faultline VERB --help` shows the options of a verb. With --json, it prints one JSON document.',
  /** makes a sentence of a verb's summary */
  sentence: (summary: string) => `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`,
  headings: {
    actions: 'Actions:',
    arguments: 'Arguments:',
    options: 'Options:',
    optionsOf: (command: string) => `Options of ${command}:`,
    exits: 'Exit codes:',
    example: 'Example:',
  },
  required: 'required',
  repeatable: 'can be repeated',
  list: 'comma-separated',
  needs: (option: string) => `only with --${option}`,
  range: (least: number, most: number) => `${least} to ${most}`,
  default: (value: string) => `default: ${value}`,
  welcome: {
    what: 'Faultline breaks real services or a cluster on this computer, and shows what their users notice.',
    quick: 'crash a leader under load, and judge the result (about 30 s)',
    open: 'open the window: plan, watch, compare and train',
    plans: 'list the built-in plans',
    compose: 'find out what the compose project in this folder survives',
    new: 'start a plan of your own',
    help: 'list all verbs',
    question: 'Run the quick experiment now? [Y/n]',
  },
  groups: {
    start: 'Get started:',
    write: 'Write your own experiment:',
    results: 'Review and compare results:',
    ci: 'Catch regressions in CI:',
    train: 'Train for incidents:',
    learn: 'Learn and explore:',
    elsewhere: 'Test a cluster that runs elsewhere:',
    maintain: 'Maintain this installation:',
  },
  exits: {
    held: 'done, or the expectations were met',
    internalError: 'internal error',
    usage: 'invalid arguments, or an error in the plan',
    missing: 'something is missing or busy; `faultline doctor` shows what',
    inconclusive: 'no verdict: the run was inconclusive, invalid, stopped by a guard, or failed',
    notHeld: 'an expectation was not met',
    canceled: 'canceled with Ctrl-C',
  },
  /** arguments and options that several verbs have */
  options: {
    json: 'print one JSON document on stdout, and everything else on stderr',
    lang: "use this language instead of FAULTLINE_LANG or the system's",
    help: 'show this help',
    wait: 'if another run is measuring, wait in a queue until it has ended',
    plan: 'a file, the name of a built-in plan, or - for standard input',
    plans: 'files, or names of built-in plans',
    id: 'a run, a repeat or a comparison; `faultline runs` lists the runs and repeats',
    set: 'override a value of the plan, e.g. cluster.nodes=3 or timeline[0].for=5s',
    variant: 'use this variant of the plan',
    seed: "use this seed instead of the plan's",
    runFolder: 'write report.json, report.html and history.jsonl to DIR instead of runs/RUN in the data folder',
    format: 'also write the report in these formats',
    paper: 'paper size of a PDF',
    trust: 'run the commands of a new or changed system description without asking',
    verbose: 'print every event: processes, elections, the stages of faults, and clean-up',
  },
  verbs: {
    run: {
      summary: 'run a plan and report whether its expectations were met',
      repeat:
        'run the plan N times with consecutive seeds, and summarize the runs; the same command resumes a stopped repeat',
      new: 'start over instead of resuming',
      allowConcurrent: 'start even if another run is measuring, which makes both invalid',
    },
    open: { summary: 'open the window' },
    plans: { summary: 'list the built-in plans, comparisons, scenarios and drills' },
    handbook: { summary: 'read the handbook', page: 'the page to print; without it, all pages are listed' },
    schema: {
      summary: 'print a JSON Schema, with which an editor completes and checks your files',
      plan: 'the schema of plans, comparisons, scenarios and drills',
      description: 'the schema of system descriptions',
      path: 'print the path of the installed file instead of its content',
      notes:
        'Name the schema in the first line of your file: `# yaml-language-server: $schema=plan.schema.json` for VS Code, `# $schema: plan.schema.json` for JetBrains editors.',
    },
    new: {
      summary: 'create a first plan, a description of your services, or a CI pipeline',
      file: 'the file to create; optional with --from, --run, --system and --ci',
      from: 'draft a description of services from a compose file, a Procfile, a package.json, an OpenAPI file, a Postman collection, a HAR file or curl commands; - reads what you paste',
      run: "in a draft, set the command of a service, or add the service: --run 'web=npm start'",
      ci: 'create a pipeline instead of a plan',
      notes:
        '--ci github writes .github/workflows/faultline.yml, and --ci gitlab writes .gitlab-ci.yml. Both run a gate for each pull or merge request. --ci container writes a Containerfile for an image that needs neither root nor a display.',
    },
    plan: {
      summary: 'check a plan, or show what it would do without running it',
      check: 'list each error with its position and a suggested fix',
      expand: 'dry run: show when each fault is injected, and with which calls',
      variant: 'expand this variant of the plan',
      seed: "check or expand with this seed instead of the plan's",
    },
    faults: {
      summary: 'list or search the faults that a plan can inject',
      argument: 'a fault to describe with its parameters, or everyday words to search for',
    },
    checkup: { summary: checkups.verb.summary },
    calls: { summary: callReport.verb.summary },
    answer: { summary: openQuestions.verb.summary },
    timeouts: { summary: timeouts.verb.summary },
    record: { summary: recording.verb.summary },
    system: {
      summary: 'test the description of your own system, or hold its links',
      try: 'start the system once, and compare its answers with the description',
      argument: 'the name of a built-in description, a description file, a compose file, or a folder that has one',
      set: 'override a setting of the description or a variable of a service, e.g. timeout=5s or web.POOL_SIZE=10',
      notes:
        '`faultline handbook systems` explains how to describe a system. Exit codes: 0 if it works, 99 if it does not, 3 if a program is missing.',
    },
    runs: {
      summary: 'list, search, tag or delete recorded runs',
      argument:
        'only these runs, or the runs of these check-ups, comparisons or repeats; required to change a note or tags',
      search: 'only runs with these words in their title, system, id, note, tags or faults',
      tag: 'only runs with this tag',
      verdict: 'only runs with this verdict',
      plan: 'only runs of the plan with this title',
      olderThan: 'only runs older than this, e.g. 30d, 2w or 12h',
      setNote: 'replace the note of each RUN',
      setTags: 'replace the tags of each RUN; "" removes them all',
      delete:
        'permanently delete each RUN, or all runs that --older-than finds; a check-up or comparison only if RUN is its id',
      keepResults: 'delete only the raw records, and keep verdict and report',
    },
    show: {
      summary: 'show the result of a recorded run, repeat, comparison or check-up',
      judgeAgain: (seconds: number) =>
        `judge an old run by the current rules, even if that takes more than ${seconds} s`,
    },
    report: {
      summary: 'export a recorded result as HTML, PDF, Markdown and more',
      format: 'formats to write',
      out: 'folder for the files',
      notes:
        'File names contain the title and the id, and never replace another file. HTML and JSON are also written as report.html and report.json, which replace only those of the same run.',
    },
    compare: {
      summary: 'compare configurations, find a breaking point, or compare recorded runs',
      notes:
        'Without `by` and `find`, trials crash the leader of an idle cluster. With them, the plan itself runs. `faultline handbook compare` has examples.',
      argument: (most: number) =>
        `a plan, with a \`compare\` section or the options that replace it; or the ids of 2 to ${most} runs, or of 2 repeats or check-ups`,
      vary: 'compare these values of the plan, or of a service’s variable such as web.POOL_SIZE; several paths give every combination',
      by: 'run the plan for each configuration, and rank them by this metric; with a scope: "{ metric: availability, fault: crash-1 }"',
      against: 'the metric that shows the price of the first; by default response.p99 or availability',
      addMissing: 'add what a comparison of timeouts lacks: something dead, and something merely slow',
      find: 'search for the value of this path at which the expectations stop holding',
      between: 'the ends of the search',
      difference: 'smaller differences of the metric, or of the searched value, do not matter',
      trials: "trials or runs of each configuration, or on each side of a breaking point, instead of the plan's",
      new: 'start over instead of continuing what was interrupted',
      out: 'write comparison.json and an HTML report to DIR, and for a plan also trials.csv',
    },
    gate: {
      summary: 'pass or fail a change: run plans several times, and compare with a saved baseline',
      baseline: 'compare with the values that `baseline save` wrote; otherwise only the limits in the plans decide',
      repeat: 'number of runs for each plan; a plan that does not pass gets as many again',
      worseBy: 'fail if a value is this much worse than its saved baseline',
      leastDifference:
        'ignore smaller differences, e.g. 5ms,0.2%,elections=2; otherwise the spread of the saved baseline is the limit',
      out: 'write summary.md, junit.xml, gate.json and a report for each plan to DIR',
    },
    baseline: {
      summary: 'measure plans, and save a baseline that later gates compare with',
      save: 'run the plans, and save their values',
      out: 'save the baseline in FILE, replacing the previous one',
      repeat: 'number of runs for each plan',
    },
    drill: {
      summary: 'practice an incident: find and fix a hidden fault in a real cluster',
      argument:
        'a built-in drill, a sealed drill file, any plan, a recorded run or a check-up; without it, the drills are listed',
      set: 'override a value of a plan or a recorded run, e.g. cluster.nodes=3; built-in and sealed drills stay as they are',
      seed: 'replay the drill with this seed instead of a new one',
      measure: 'measure the two references for the debrief: nobody acts, and the known remedy is applied',
      out: 'with --measure: store the references in FILE instead of the data folder',
      allowConcurrent: 'with --measure: start even if another run is measuring',
    },
    postmortem: { summary: 'export the blameless postmortem of a drill or a game day' },
    team: { summary: 'report on the drills of a team, from the result files of its members' },
    scenarios: {
      summary: 'list real incidents, and reproduce each with a bad and a good configuration',
      run: 'run both configurations of the scenarios',
      recovery: 'inject faults repeatedly, and compare the recovery times',
      numbers: 'only these scenarios, e.g. 1,7,13',
      system: (systems: readonly string[]) => `${listed(systems, 'or')}; the default is nodes, Faultline's own cluster`,
      recorded:
        'use the newest valid recorded run of each plan instead of running it; the table of scenarios has the range of all valid ones',
      out: 'write the result table to FILE as Markdown',
      update: 'update the result table in the handbook, keeping the rows of other scenarios',
      notes:
        'Exit codes of `run`: 0 if every run had the expected verdict, 99 if one did not, 98 if a run was invalid.',
    },
    up: {
      summary: 'start a cluster to try by hand; it prints its addresses and runs until Ctrl-C',
      system: "the system to start instead of Faultline's own nodes; etcd works with etcdctl and any other client",
      nodes: "number of voters, instead of 5 or the plan's nodes",
      plan: 'use the `cluster` section of this plan',
      direct: 'connect nodes and clients directly, without Toxiproxy',
      keep: "keep the nodes' data, the Prometheus files and any traces in DIR",
      notes: '`faultline handbook clusters` lists the HTTP requests that a cluster answers.',
    },
    sim: {
      summary: 'simulate whole clusters in virtual time, and check every step',
      seeds: 'seeds 1 to N, or A to B inclusive',
      nodes: 'number of voters; otherwise each seed draws 3 to 7',
      faults: 'which faults to inject',
      keep: 'replay one seed with only these faults; a failure lists the ones that it needs',
      election: {
        summary: 'measure the time without a leader after a crash',
        nodes: 'number of nodes, including the leader that crashes',
        timeout: 'shortest and longest election timeout in ms',
        broadcast: 'round-trip time in ms; one way takes half of it ± 10 %',
        trials: 'number of crashes',
        seed: 'the same seed gives the same elections',
        logs: 'with equal logs, every survivor can win; with handicapped ones, half of them cannot',
      },
    },
    export: {
      summary: 'convert a plan into an experiment for Chaos Mesh or the Chaos Toolkit',
      to: 'a Workflow for Kubernetes, or an experiment for links that pass through Toxiproxy',
      out: (target: string) =>
        `write to DIR instead of a folder named after the engine; its ${target} says where the faults act, and is kept`,
      cluster: 'for chaos-toolkit: act on the cluster whose `faultline up` output is in FILE',
    },
    load: {
      summary: "send a plan's load to your cluster, and record the history",
      plan: 'the plan that defines the load, the clients and the system',
      to: 'where clients connect: one address for each node of the plan, or one for all; SERVICE=URL for services',
      urls: 'further addresses after --to',
      with: 'start this shell command with the load and wait for it, e.g. `chaos run experiment.yaml`',
      out: (usual: string) => `write the history to FILE instead of ${usual}`,
    },
    judge: {
      summary: 'judge an experiment from its history and its journal of faults',
      plan: 'the plan that was exported',
      history: 'all requests with Unix times, as `faultline load` writes them',
      journal:
        'when each fault began and ended: journal.json of the Chaos Toolkit, or the output of `kubectl get workflownodes,events -o json`',
      workflow: 'name of the Chaos Mesh Workflow in the journal, if it was renamed',
      seed: "the seed of the export, if it was not the plan's",
    },
    check: {
      summary: 'check whether a history of operations is linearizable',
      history: 'a file with one operation on each line, or - for standard input',
      budget: 'give up after this time, with the verdict "unknown"',
      notes: '`faultline handbook linearizability` describes the format of a history.',
    },
    doctor: {
      summary: 'check whether experiments can run here, and how to get what is missing',
      argument: 'a description or a compose file: also look for what it needs',
      smoke: 'test the installation: open the window, run for five seconds, and print one line of JSON',
      report: 'also write versions, checks and the last errors into a file for a bug report, without your data',
    },
    clean: { summary: 'clean up after a killed engine, and remove the images that Faultline has built' },
    completion: {
      summary: 'set up Tab completion for verbs, options, plans and runs',
      bash: 'add `source <(faultline completion bash)` to ~/.bashrc',
      zsh: 'add `source <(faultline completion zsh)` to ~/.zshrc, after `compinit`',
      fish: 'run `faultline completion fish > ~/.config/fish/completions/faultline.fish`',
    },
  },
}
