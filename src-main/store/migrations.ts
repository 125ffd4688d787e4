/**
 * All migrations of the database in order. `user_version` counts the applied ones. To change the schema, add one at the
 * end.
 *
 * Times of records are integer nanoseconds: since load start for operations, since the run's origin for everything
 * else. Fields that are counted or sorted have a column; the rest is JSON.
 */

/** A table of records at a time, with one column besides the JSON. */
const timedTable = (name: string, column: string): string => `CREATE TABLE ${name} (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  at_ns INTEGER NOT NULL,
  ${column} TEXT NOT NULL,
  body TEXT NOT NULL
) STRICT;
CREATE INDEX ${name}_at ON ${name} (run_id, at_ns);`

export const migrations: readonly string[] = [
  `
CREATE TABLE run (
  id INTEGER PRIMARY KEY,
  run TEXT NOT NULL UNIQUE,
  title TEXT NOT NULL,
  plan_text TEXT NOT NULL,
  plan_sha256 TEXT NOT NULL,
  seed INTEGER NOT NULL,
  started_wall_ms INTEGER NOT NULL,
  host TEXT NOT NULL,
  version TEXT NOT NULL,
  lab TEXT NOT NULL,
  -- null until the run is closed: it goes on, or was killed half-way
  end TEXT CHECK (end IN ('COMPLETED', 'CANCELED', 'ERRORED')),
  stopped_by TEXT,
  invalid TEXT,
  not_sent INTEGER,
  load_start_ns INTEGER,
  ended_ns INTEGER,
  -- null until the run is judged
  verdict TEXT CHECK (verdict IN ('HELD', 'NOT_HELD', 'INCONCLUSIVE')),
  valid INTEGER CHECK (valid IN (0, 1)),
  model TEXT
) STRICT;
CREATE INDEX run_started ON run (started_wall_ms);

${timedTable('event', 'kind')}

CREATE TABLE quorum_ack (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  node TEXT NOT NULL,
  term INTEGER NOT NULL,
  sent_ns INTEGER NOT NULL,
  at_ns INTEGER NOT NULL
) STRICT;
CREATE INDEX quorum_ack_at ON quorum_ack (run_id, at_ns);

${timedTable('node_sample', 'node')}

${timedTable('lab_sample', 'process')}

CREATE TABLE load_interval (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  second INTEGER NOT NULL,
  intended INTEGER NOT NULL,
  ok INTEGER NOT NULL,
  fail INTEGER NOT NULL,
  unknown INTEGER NOT NULL,
  -- HdrHistogram V2, compressed
  response_histogram BLOB NOT NULL,
  send_lag_histogram BLOB NOT NULL
) STRICT;
CREATE INDEX load_interval_second ON load_interval (run_id, second);

CREATE TABLE operation (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  client TEXT NOT NULL,
  key TEXT NOT NULL,
  op TEXT NOT NULL,
  outcome TEXT NOT NULL CHECK (outcome IN ('ok', 'fail', 'unknown')),
  intended_ns INTEGER NOT NULL,
  start_ns INTEGER NOT NULL,
  end_ns INTEGER,
  settled_ns INTEGER NOT NULL,
  value TEXT,
  -- "key absent" is an answer and not the same as "does not apply": 1 expect, 2 result, 4 prior apply
  applies INTEGER NOT NULL,
  expect TEXT,
  result TEXT,
  prior TEXT,
  swapped INTEGER,
  log_index INTEGER,
  censored INTEGER NOT NULL,
  checked INTEGER NOT NULL,
  node TEXT,
  attempts INTEGER NOT NULL,
  error TEXT
) STRICT;
CREATE INDEX operation_start ON operation (run_id, start_ns);
`,
  // For a read that no leader answered: the value that some node had, as JSON. Null for all other operations.
  `
ALTER TABLE operation ADD COLUMN degraded TEXT;
`,
  // Traces of single requests, as JSON.
  `
CREATE TABLE trace (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  body TEXT NOT NULL
) STRICT;
CREATE INDEX trace_run ON trace (run_id);
`,
  // Results of the probes: every second, each node is probed directly and over its client path.
  timedTable('probe_reading', 'node'),
  // What the list of runs shows besides the columns of `run`. It has a table of its own, because SQLite reads through a
  // row's large `model` to reach a column behind it.
  `
CREATE TABLE run_entry (
  run_id INTEGER PRIMARY KEY REFERENCES run (id) ON DELETE CASCADE,
  note TEXT NOT NULL DEFAULT '',
  -- JSON
  tags TEXT NOT NULL DEFAULT '[]',
  -- the rest is null until the run is judged
  -- JSON: why the run is invalid
  reasons TEXT,
  availability REAL,
  p99_ms REAL,
  recovery TEXT,
  recovery_ms REAL,
  -- JSON: kinds of faults
  faults TEXT
) STRICT;
`,
  // Comparisons of configurations and their trials. A comparison without `end` was cut off and can continue: its
  // complete trials count.
  // A disturbed trial stays, but was repeated.
  `
CREATE TABLE comparison (
  id INTEGER PRIMARY KEY,
  comparison TEXT NOT NULL UNIQUE,
  title TEXT NOT NULL,
  plan_text TEXT NOT NULL,
  seed INTEGER NOT NULL,
  trials INTEGER NOT NULL,
  started_wall_ms INTEGER NOT NULL,
  seconds REAL NOT NULL DEFAULT 0,
  end TEXT,
  result TEXT
) STRICT;
CREATE TABLE trial (
  id INTEGER PRIMARY KEY,
  comparison_id INTEGER NOT NULL REFERENCES comparison (id) ON DELETE CASCADE,
  configuration INTEGER NOT NULL,
  block INTEGER NOT NULL,
  leaderless_ms REAL,
  first_commit_ms REAL,
  disturbed TEXT
) STRICT;
CREATE INDEX trial_of ON trial (comparison_id);
CREATE TABLE calm (
  comparison_id INTEGER NOT NULL REFERENCES comparison (id) ON DELETE CASCADE,
  configuration INTEGER NOT NULL,
  elections INTEGER NOT NULL,
  seconds REAL NOT NULL,
  PRIMARY KEY (comparison_id, configuration)
) STRICT;
`,
  // Key figures of drills, as JSON.
  'ALTER TABLE run_entry ADD COLUMN drill TEXT',
  // What happens to a run after its result was reported. `judged_again` has what later rules make of its records; the
  // result is null if nothing differs. `records_deleted_ms` is set when only the result was kept. `day_used` counts the
  // days since a copy of the database.
  `
CREATE TABLE judged_again (
  run_id INTEGER PRIMARY KEY REFERENCES run (id) ON DELETE CASCADE,
  rules TEXT NOT NULL,
  -- JSON
  result TEXT
) STRICT;
ALTER TABLE run_entry ADD COLUMN records_deleted_ms INTEGER;
CREATE TABLE day_used (day TEXT PRIMARY KEY) STRICT;
`,
  // Repeats: the same plan run several times with one seed after another. Their runs are ordinary runs. A repeat
  // without `end` is in progress or was cut off; it can continue.
  `
CREATE TABLE repeat (
  id INTEGER PRIMARY KEY,
  repeat TEXT NOT NULL UNIQUE,
  title TEXT NOT NULL,
  plan_text TEXT NOT NULL,
  -- JSON: what else decides whether a run belongs to it, such as versions
  conditions TEXT NOT NULL,
  -- JSON: one for each planned run
  seeds TEXT NOT NULL,
  started_wall_ms INTEGER NOT NULL,
  end TEXT CHECK (end IN ('COMPLETED', 'CANCELED', 'ERRORED')),
  note TEXT NOT NULL DEFAULT '',
  -- JSON
  tags TEXT NOT NULL DEFAULT '[]'
) STRICT;
CREATE TABLE repeat_run (
  run_id INTEGER PRIMARY KEY REFERENCES run (id) ON DELETE CASCADE,
  repeat_id INTEGER NOT NULL REFERENCES repeat (id) ON DELETE CASCADE
) STRICT;
CREATE INDEX repeat_run_of ON repeat_run (repeat_id);
`,
  // Response times and the share of failures for the list of runs, as JSON.
  'ALTER TABLE run_entry ADD COLUMN response TEXT',
  // What services send each other. A row holds a batch of records (`link-records.ts`).
  ['link_calls', 'link_traffic']
    .map(
      (table) => `CREATE TABLE ${table} (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  body BLOB NOT NULL
) STRICT;
CREATE INDEX ${table}_run ON ${table} (run_id);`,
    )
    .join('\n'),
  // The HTTP status of an operation's last answer.
  'ALTER TABLE operation ADD COLUMN status INTEGER',
  // Repeats and comparisons become studies. A study has one seed for each round, and each of its runs is one of a
  // variant of its plan.
  `
ALTER TABLE repeat RENAME TO study;
ALTER TABLE study RENAME COLUMN repeat TO study;
ALTER TABLE study ADD COLUMN kind TEXT NOT NULL DEFAULT 'repeat';
ALTER TABLE study ADD COLUMN seconds REAL NOT NULL DEFAULT 0;
-- JSON
ALTER TABLE study ADD COLUMN result TEXT;
ALTER TABLE repeat_run RENAME TO study_run;
ALTER TABLE study_run RENAME COLUMN repeat_id TO study_id;
ALTER TABLE study_run ADD COLUMN variant TEXT NOT NULL DEFAULT '';
CREATE TABLE study_trial (
  id INTEGER PRIMARY KEY,
  study_id INTEGER NOT NULL REFERENCES study (id) ON DELETE CASCADE,
  configuration INTEGER NOT NULL,
  block INTEGER NOT NULL,
  leaderless_ms REAL,
  first_commit_ms REAL,
  disturbed TEXT
) STRICT;
CREATE INDEX study_trial_of ON study_trial (study_id);
CREATE TABLE study_calm (
  study_id INTEGER NOT NULL REFERENCES study (id) ON DELETE CASCADE,
  configuration INTEGER NOT NULL,
  elections INTEGER NOT NULL,
  seconds REAL NOT NULL,
  PRIMARY KEY (study_id, configuration)
) STRICT;
WITH RECURSIVE round (number) AS (SELECT 0 UNION ALL SELECT number + 1 FROM round WHERE number < 1000)
INSERT INTO study (study, kind, title, plan_text, conditions, seeds, started_wall_ms, seconds, end, result)
  SELECT comparison, 'trials', title, plan_text, '{}',
    (SELECT json_group_array(seed + number) FROM round WHERE number < trials), started_wall_ms, seconds, end, result
  FROM comparison ORDER BY id;
INSERT INTO study_trial
  SELECT trial.id, study.id, configuration, block, leaderless_ms, first_commit_ms, disturbed
  FROM trial JOIN comparison ON comparison.id = comparison_id JOIN study ON study = comparison;
INSERT INTO study_calm
  SELECT study.id, configuration, elections, calm.seconds
  FROM calm JOIN comparison ON comparison.id = comparison_id JOIN study ON study = comparison;
DROP TABLE trial;
DROP TABLE calm;
DROP TABLE comparison;
`,
  // The lines that the processes of a system wrote, in batches like the calls.
  `CREATE TABLE log_lines (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  body BLOB NOT NULL
) STRICT;
CREATE INDEX log_lines_run ON log_lines (run_id);`,
  // The attempts of a run that goes call by call, each as compressed JSON.
  `CREATE TABLE attempt (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  body BLOB NOT NULL
) STRICT;
CREATE INDEX attempt_run ON attempt (run_id);`,
  // What was read after the load, for the checks that a description declares.
  `CREATE TABLE check_reading (
  id INTEGER PRIMARY KEY,
  run_id INTEGER NOT NULL REFERENCES run (id) ON DELETE CASCADE,
  at_ns INTEGER NOT NULL,
  name TEXT NOT NULL,
  body TEXT NOT NULL
) STRICT;
CREATE INDEX check_reading_run ON check_reading (run_id, at_ns);`,
  // What people wrote in the postmortem of a drill, as JSON.
  `CREATE TABLE postmortem (
  run_id INTEGER PRIMARY KEY REFERENCES run (id) ON DELETE CASCADE,
  body TEXT NOT NULL
) STRICT;`,
  // The recovery of a drill follows from its outages. Without `response`, the figures of a run are computed again.
  "UPDATE run_entry SET response = NULL WHERE drill != 'null'",
]
