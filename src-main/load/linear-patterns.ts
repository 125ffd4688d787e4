/**
 * Import this where the patterns of a description are matched. A pattern such as `(\w+\s?)*$` can backtrack for years,
 * and the process could not even handle a signal meanwhile. V8 then continues with its engine that needs linear time
 * (v8.dev/blog/non-backtracking-regexp). That engine can't take over patterns with lookaheads or backreferences.
 */
import { setFlagsFromString } from 'node:v8'

setFlagsFromString('--enable-experimental-regexp_engine-on-excessive-backtracks')
