/** The computed availability and durability of the configurations, as tables of text for the terminal and the report. */
import type { Survival, Tolerance } from '../../harness/contract/bench.ts';
import { unavailability } from './availability.ts';
import { availabilityText, downtimeText, percentageOf } from '../data/availability.ts';
import { visible } from '../data/text.ts';
import type { SubjectView } from './view.ts';

export interface ToleranceTable {
  readonly caption: string;
  readonly head: readonly string[];
  /** For the page, where a phone shows only a few columns at a time. */
  readonly longHead?: readonly string[];
  /** Each starts with the name of its configurations. */
  readonly rows: readonly (readonly string[])[];
}

/** Up to this many configurations each get their own row. */
const unmergedMax = 20;

/** Omits a table that would have no rows. `failureProbability` is that of one node. */
export function toleranceTables(
  subjects: readonly SubjectView[],
  failureProbability: number,
): readonly ToleranceTable[] {
  const known = subjects.flatMap(({ name, results: { tolerance } }) =>
    tolerance ? [{ name, tolerance }] : [],
  );
  const recommended = subjects.filter(({ isRecommended }) => isRecommended).map(({ name }) => name);
  const rowsOf = (cellsOf: (tolerance: Tolerance) => readonly string[]): ToleranceTable['rows'] => {
    const rows = known.map(({ name, tolerance }) => [name, ...cellsOf(tolerance)]);
    return rows.length > unmergedMax ? mergeReadQuorums(rows, recommended) : rows;
  };
  const survivalCells = (survival: Survival): readonly string[] => {
    const down = unavailability(survival, failureProbability);
    return [String(survival.failures), availabilityText(down), downtimeText(down)];
  };
  const percentage = percentageOf(failureProbability);
  const nodeTable = {
    caption: `nodes that may fail, availability if each is down ${percentage} % of the time, and lost disks that a write survives`,
    head: ['', ...['reads', 'writes'].flatMap((kind) => [kind, 'available', 'down a year']), 'lost disks'],
    longHead: [
      '',
      ...['reads', 'writes'].flatMap((kind) => [
        `${kind}: nodes that may fail`,
        `${kind} available`,
        `${kind} down a year`,
      ]),
      'lost disks survived',
    ],
    rows: rowsOf(({ read, write, lostDisks, crashLosesWrites }) => [
      ...survivalCells(read),
      ...survivalCells(write),
      crashLosesWrites ? '0, nor a crash' : String(lostDisks),
    ]),
  };
  const regions = [
    ...new Set(known.flatMap(({ tolerance }) => tolerance.regions ?? []).map(({ region }) => region)),
  ];
  const regionTable = {
    caption: 'the loss of a region (* acknowledged writes may be lost with it)',
    head: ['', ...regions.map((region) => visible(region, 30))],
    rows:
      regions.length === 0
        ? []
        : rowsOf((tolerance) => regions.map((region) => describeLoss(tolerance, region))),
  };
  return [nodeTable, regionTable].filter(({ rows }) => rows.length > 0);
}

function describeLoss({ regions = [] }: Tolerance, name: string): string {
  const loss = regions.find(({ region }) => region === name);
  if (loss === undefined) return 'no nodes';
  const { read, write, keepsWrites } = loss;
  const serving = keepsWrites ? 'survives' : 'serves';
  const outcome = read && write ? serving : `${read ? 'writes' : write ? 'reads' : 'both'} fail`;
  return keepsWrites ? outcome : `${outcome} *`;
}

const readQuorum = /\br=(\d+)\b/;

/** Joins rows that differ only in consecutive values of r, as `r=1..3 w=3`. The rows named in `kept` stay apart. */
function mergeReadQuorums(rows: ToleranceTable['rows'], kept: readonly string[]): ToleranceTable['rows'] {
  const merged: {
    readonly key: string;
    readonly row: readonly string[];
    readonly from: number;
    to: number;
  }[] = [];
  for (const row of rows) {
    const [name = '', ...cells] = row;
    const r = Number(readQuorum.exec(name)?.[1]);
    const key = JSON.stringify([kept.includes(name) ? name : name.replace(readQuorum, ''), cells]);
    const run = merged.find((one) => one.key === key && one.to === r - 1);
    if (run) run.to = r;
    else merged.push({ key, row, from: r, to: r });
  }
  return merged.map(({ row: [name = '', ...cells], from, to }) =>
    [to > from ? name.replace(readQuorum, `r=${from}..${to}`) : name].concat(cells),
  );
}
