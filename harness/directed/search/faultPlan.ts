/**
 * Plans the faults that are laid over the scripts of a run, without knowing those scripts. The runs of one grading share their
 * covering tables, so that together they have every kind of outage at every node, at start-up and at every other kind of moment.
 */
import { createPrng } from '../../base/prng.ts';
import type { Conditions } from '../../contract/statement.ts';
import type { DrawnFault } from './actions.ts';
import { coveringRows } from './covering.ts';
import {
  delayMaxMsDefault,
  modes,
  noOutage,
  outagesAround,
  skewsOf,
  type Layout,
  type Mode,
  type Outage,
} from './drawFaults.ts';

/** At once, after a quiet period, or at a message that the victim has sent or received. */
const moments = ['at-once', 'quiet', 'sent', 'received'] as const;

/**
 * What an outage does to those in force. A `brief` one joins them for a single request. One that comes `after-repair` ends them, and
 * strikes at its moment of what follows.
 */
const relations = ['replaces', 'replaces', 'joins', 'brief', 'after-repair'] as const;

export interface Strike {
  readonly outage: Outage;
  readonly victim: number;
  readonly moment: (typeof moments)[number];
  readonly relation: (typeof relations)[number];
}

export interface FaultPlan {
  /** It lasts for the whole run. Empty if the conditions allow none. */
  readonly skew: readonly DrawnFault[];
  readonly atStartUp: Outage;
  readonly strikes: readonly Strike[];
}

/** The columns of a table that choose an outage. `kind` is a position in the list of those that are allowed. */
interface Aimed {
  readonly kind: number;
  readonly victim: number;
  readonly mode: Mode;
}

/** The runs that share their tables. A grading with the default number of runs has this many small ones. */
const runsPerTable = 15;

/** `turn` counts the runs that have a plan. */
export function planFaults(conditions: Conditions, layout: Layout, turn: number, strikes: number): FaultPlan {
  const { faults: allowed = [], delayMaxMs = delayMaxMsDefault } = conditions;
  const tables = createPrng(`search/tables/${Math.floor(turn / runsPerTable)}`);
  const prng = createPrng(`search/plan/${turn}`);
  const place = turn % runsPerTable;

  const outagesOf = (node: number, mode: Mode, faults = allowed): readonly Outage[] => {
    const peer = prng.pick(layout.nodes.filter((other) => other !== node));
    const delayMs = Math.ceil(delayMaxMs * prng.pick([0.3, 0.6, 1]));
    const outages = outagesAround({ node, peer, mode, delayMs }, { ...conditions, faults }, layout, prng);
    return outages.length > 0 ? outages : [noOutage];
  };
  // A kill may lengthen the deadlines for the rest of its run, and it clears what a node has got wrong in memory.
  const faults = allowed.filter((name) => name !== 'kill' || turn % 2 === 0);
  // Only a link that is cut, or a node that is down, is sure to miss the first update.
  const cutting = faults.filter((name) => name !== 'slow' && name !== 'pause');
  const outageOf = ({ kind, victim, mode }: Aimed, kinds = faults): Outage => {
    const outages = outagesOf(victim, mode, kinds);
    return outages[kind % outages.length]!;
  };

  const common = {
    kind: [...outagesOf(1, 'drop').keys()],
    victim: victimsIn(conditions, layout),
    mode: modes,
  };
  const skews = allowed.includes('clock') ? skewsOf(layout) : [[]];
  const start = coveringRows({ ...common, skew: skews }, place + 1, tables.fork('start-up'))[place]!;
  const later = { ...common, moment: moments, relation: relations };
  const rows = coveringRows(later, (place + 1) * strikes, tables.fork('strikes')).slice(place * strikes);
  return {
    skew: start.skew,
    atStartUp: outageOf(start, cutting.length > 0 ? cutting : faults),
    strikes: rows.map((row) => ({
      outage: outageOf(row),
      victim: row.victim,
      moment: row.moment,
      relation: row.relation,
    })),
  };
}

/** An elected leader is aimed at twice as often as another node. A fixed one half as often, since nothing is written without it. */
function victimsIn({ data }: Conditions, { nodes, proxy }: Layout): readonly number[] {
  if (proxy !== undefined) return [1, ...nodes];
  return data === 'log' ? [...nodes, ...nodes.slice(1)] : nodes;
}
