/**
 * Exact checkers for levels that constrain what a transaction sees but guarantee no total execution order: read
 * atomic (Bailis et al., SIGMOD 2014) and causal consistency.
 */
import type { Json } from '../../../base/json.ts';
import { message } from '../../../contract/messages/index.ts';
import { unknownVerdict, type Verdict } from '../../../contract/verdict.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import type { Budget, Checker } from '../../checker.ts';
import { budgetUsedUp } from '../../conclude.ts';
import { storedData } from '../../evidence.ts';
import type { Analysis } from '../analysis.ts';
import { g1Classes, dirtyReads, checkTransactions, phenomenaIn, type Phenomena } from '../phenomena.ts';
import { footprintsOf, type Footprints } from '../search/footprints.ts';
import { TotalOrder } from '../search/totalOrder.ts';
import type { Dialect } from '../transactions.ts';
import { causalConflicts } from './causal.ts';
import { Conflicts } from './conflicts.ts';
import { directConflicts } from './direct.ts';
import { Explainer } from './explainer.ts';
import { ListReads } from './lists.ts';
import { sessionsOf, type Sessions } from './sessions.ts';
import { VisibilityGraph } from './graph.ts';
import { sourcesInRegisters, type Sources } from './sources.ts';

export const visibilityLevels = ['read-atomic', 'transactional-causal'] as const;
export type VisibilityLevel = (typeof visibilityLevels)[number];

interface Level extends Phenomena {
  readonly meaning: string;
}

const levels: Readonly<Record<VisibilityLevel, Level>> = {
  'read-atomic': {
    meaning: 'a transaction sees either all or none of another transaction’s writes',
    anomalies: [...dirtyReads, 'internal'],
    classes: g1Classes,
    order: 'none',
  },
  'transactional-causal': {
    meaning: 'transactions see their whole causal past, and agree on the order of writes',
    anomalies: [...dirtyReads, 'internal'],
    classes: g1Classes,
    order: 'process',
  },
};

/** The supported specs and the dialect of each. */
const dialects: Readonly<Record<string, Dialect>> = {
  'list-append': 'lists',
  'rw-register': 'registers',
  'long-fork': 'registers',
};

/** Whether `visibility` can check histories of this spec. */
export function hasVisibility({ name }: SequentialSpec): boolean {
  return Object.hasOwn(dialects, name);
}

export function visibility(level: VisibilityLevel, spec: SequentialSpec, initial: Json = null): Checker {
  const { meaning, ...phenomena } = levels[level];
  const dialect = hasVisibility(spec) ? dialects[spec.name] : undefined;
  return {
    name: level,
    meaning,
    evidence: storedData,
    check: (history, budget) =>
      dialect !== undefined
        ? checkTransactions(history, { dialect, initial }, budget, (analysis) => {
            const verdict = phenomenaIn(phenomena, analysis, budget);
            return verdict.valid === true ? decide(level, analysis, verdict, budget) : verdict;
          })
        : unknownVerdict(message('no-transactions', { name: spec.name })),
  };
}

/** Checks visibility in a history where inference found no anomaly. */
function decide(level: VisibilityLevel, analysis: Analysis, seen: Verdict, budget: Budget): Verdict {
  const footprints = footprintsOf(analysis);
  const sessions = level === 'read-atomic' ? undefined : sessionsOf(footprints);
  const check = { analysis, footprints, sessions, seen, budget };
  const { lists } = analysis.found;
  if (!lists) return checkSources(check, sourcesInRegisters(footprints));
  const reads = new ListReads(analysis, footprints, lists);
  if (sessions) return checkSources(check, reads.ofSessions(sessions), reads);
  const verdict = checkSources(check, reads.ofFractured(false), reads);
  if (verdict.valid !== false) return verdict;
  const lastOnly = checkSources(check, reads.ofFractured(true), reads);
  return lastOnly.valid === true ? unknownVerdict(disputedReason) : lastOnly;
}

/** By the definition of Bailis et al., a superseded version is not read. A list, however, still shows its element. */
const disputedReason = message('disputed-read-atomic');

interface VisibilityCheck {
  readonly analysis: Analysis;
  readonly footprints: Footprints;
  /** Set if visibility includes session order and is transitive. */
  readonly sessions: Sessions | undefined;
  /** The verdict to return if no further anomaly is found. */
  readonly seen: Verdict;
  readonly budget: Budget;
}

function checkSources(
  { analysis, footprints, sessions, seen, budget }: VisibilityCheck,
  sources: Sources,
  lists?: ListReads,
): Verdict {
  const graph = new VisibilityGraph(sources, sessions);
  const first = orderOf(graph);
  const explainer = new Explainer(analysis, footprints, graph);
  if (first.cycle) return { ...seen, valid: false, anomalies: [explainer.ofCycle(first.cycle)] };
  const conflicts = new Conflicts(footprints, lists);
  if (!sessions) directConflicts(footprints, graph, conflicts);
  else if (!causalConflicts(footprints, sessions, sources, first.at, conflicts, budget))
    return unknownVerdict(budgetUsedUp);
  if (!budget.spend(footprints.count)) return unknownVerdict(budgetUsedUp);
  if (conflicts.contradiction >= 0)
    return { ...seen, valid: false, anomalies: [explainer.ofContradiction(conflicts)] };
  const { cycle } = orderOf(graph, conflicts);
  return cycle ? { ...seen, valid: false, anomalies: [explainer.ofCycle(cycle, conflicts)] } : seen;
}

/** An order of the transactions that respects visibility and the conflicts, or else a cycle. */
function orderOf({ count, from, to }: VisibilityGraph, conflicts?: Conflicts): TotalOrder {
  const edges = conflicts?.length ?? 0;
  const all = { from: new Int32Array(from.length + edges), to: new Int32Array(to.length + edges) };
  all.from.set(from);
  all.to.set(to);
  if (conflicts) {
    all.from.set(conflicts.earlier.filled(), from.length);
    all.to.set(conflicts.later.filled(), to.length);
  }
  return new TotalOrder({ points: count, ...all, hint: new Float64Array(count) });
}
