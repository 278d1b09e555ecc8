/**
 * Benchmark results as CSV (RFC 4180), with one row per subject and load. Unmeasured values are empty cells. Metrics
 * that do not depend on the load are repeated in every row of their subject.
 */
import type {
  BenchResults,
  Capacity,
  LoadResults,
  Measured,
  SubjectResults,
  Times,
  Tolerance,
} from '../contract/bench.ts';
import { csvLine, plainText } from '../text/spreadsheet.ts';
import { unavailability, yearSeconds } from '../decision/availability.ts';

type Cell = string | number | null | undefined;
type Row = ReadonlyMap<string, Cell>;

/** Spreadsheets need a byte order mark to detect UTF-8. */
const byteOrderMark = '\ufeff';

export function benchCsv({ subjects, failureProbability }: BenchResults): string {
  const rows = subjects.flatMap((results) => rowsOf(results, failureProbability));
  const names = [...new Set(rows.flatMap((row) => [...row.keys()]))];
  const text = [names, ...rows.map((row) => names.map((name) => row.get(name)))]
    .map((cells) => `${csvLine(cells.map(formatCell))}\r\n`)
    .join('');
  return /\P{ASCII}/u.test(text) ? byteOrderMark + text : text;
}

function rowsOf(results: SubjectResults, failureProbability: number): Row[] {
  const { subject, tolerance, sim, real } = results;
  const subjectCells: [string, Cell][] = [
    ['subject', subject.name],
    ['model', subject.model],
    ['nodes', subject.nodes],
    ...Object.entries(subject.options),
    ...cellsOfPlacement(results),
  ];
  const modes = [
    ['virtual time', sim],
    ['real processes', real],
  ] as const;
  const rows = modes.flatMap(([name, measured]) =>
    (measured?.loads ?? []).map((load) => [
      ['measured in', name] as const,
      ...cellsOfLoad(load),
      ...(measured ? cellsOfSubject(measured) : []),
    ]),
  );
  const computed = tolerance ? cellsOfTolerance(tolerance, failureProbability) : [];
  return (rows.length === 0 ? [[]] : rows).map((cells) => new Map([...subjectCells, ...cells, ...computed]));
}

function cellsOfPlacement({ subject: { placement, leader }, estimate }: SubjectResults): [string, Cell][] {
  if (placement === undefined) return [];
  return [
    ['placement', placement.join(',')],
    ['leader', leader],
    ['reads: computed mean ms', estimate?.readMs],
    ['writes: computed mean ms', estimate?.writeMs],
  ];
}

/** Gives the share of the time that operations are unavailable, because six digits would round availability to 1. */
function cellsOfTolerance(tolerance: Tolerance, failureProbability: number): [string, Cell][] {
  const { lostDisks, crashLosesWrites = false, regions = [] } = tolerance;
  const yesOrNo = (holds: boolean): string => (holds ? 'yes' : 'no');
  return [
    ['failure probability', failureProbability],
    ...(['read', 'write'] as const).flatMap((kind): [string, Cell][] => {
      const down = unavailability(tolerance[kind], failureProbability);
      return [
        [`${kind}s: failures tolerated`, tolerance[kind].failures],
        [`${kind}s: unavailability`, down],
        [`${kind}s: seconds down a year`, down * yearSeconds],
      ];
    }),
    ['lost disks survived', lostDisks],
    ['a crash can lose writes', yesOrNo(crashLosesWrites)],
    ...regions.flatMap(({ region, read, write, keepsWrites }): [string, Cell][] => [
      [`without ${region}: reads`, yesOrNo(read)],
      [`without ${region}: writes`, yesOrNo(write)],
      [`without ${region}: keeps acknowledged writes`, yesOrNo(keepsWrites)],
    ]),
  ];
}

function cellsOfLoad(load: LoadResults): [string, Cell][] {
  return [
    ['share of reads', load.isCustom ? null : load.readShare],
    ['keys', load.keys],
    ['offered per second', load.perSecond],
    ['offered: share of lowest capacity', load.ofCapacity],
    ...cellsOfTimes('reads', load.read),
    ...cellsOfTimes('writes', load.write),
    ...cellsOfTimes('all', load.all),
  ];
}

function cellsOfTimes(kind: string, { count, errors, dropped, response }: Times): [string, Cell][] {
  return [
    [`${kind}: succeeded`, count],
    [`${kind}: failed or unclear`, errors],
    [`${kind}: dropped`, dropped],
    [`${kind}: mean ms`, response.meanMs],
    ...Object.entries(response.at).map(([name, ms]): [string, Cell] => [`${kind}: ${name} ms`, ms]),
  ];
}

function cellsOfSubject({
  capacity,
  staleness,
  failures,
  lostWrites,
  verdict,
  overhead,
  timing,
}: Measured): [string, Cell][] {
  const maximum = capacity?.isSaturated === false ? null : capacity;
  return [
    ['most per second', maximum?.perSecond],
    ['most per second: clients', maximum?.clients],
    ['closed loop: per second', capacity?.perSecond],
    ['closed loop: clients', capacity?.clients],
    ...(staleness?.fresh ?? []).flatMap(({ afterMs, fresh, reads, predicted }): [string, Cell][] => [
      [`fresh after ${afterMs} ms`, fresh],
      [`fresh after ${afterMs} ms: predicted`, predicted],
      [`fresh after ${afterMs} ms: samples`, reads],
    ]),
    ['99.9 % fresh after ms', staleness?.freshAfterMs.measured],
    ['99.9 % fresh after ms: predicted', staleness?.freshAfterMs.predicted],
    ...[0, 1, 2].map((behind): [string, Cell] => [
      `reads at most ${behind} versions behind`,
      staleness?.versions.findLast((version) => version.behind <= behind)?.share,
    ]),
    ...failures.flatMap(({ failure, available, recoveredMs, steady }): [string, Cell][] => [
      [`${failure}: reads answered`, available.read],
      [`${failure}: writes answered`, available.write],
      [`${failure}: reads sent`, available.samples?.read],
      [`${failure}: writes sent`, available.samples?.write],
      [`${failure}: recovered after ms`, recoveredMs],
      [`${failure}: reads answered in the steady state`, steady.read],
      [`${failure}: writes answered in the steady state`, steady.write],
      [
        `${failure}: interrupted for ms`,
        steady.stopped.length === 2 || available.all === null ? null : steady.afterMs,
      ],
    ]),
    ...(overhead ? cellsOfOverhead(overhead) : []),
    ...Object.entries(timing?.options ?? {}).map(([name, ms]): [string, Cell] => [`derived: ${name}`, ms]),
    ['keeps its claim', validityLabels[`${verdict.valid}`]],
    ['linearizable', validityLabels[`${verdict.linearizable}`]],
    ...(capacity?.repetitions?.length ? cellsOfRepetitions(capacity) : []),
    ...(lostWrites ? cellsOfLostWrites(lostWrites) : []),
  ];
}

function cellsOfRepetitions({ repetitions = [], isLimitedByCores }: Capacity): [string, Cell][] {
  return [
    ['closed loop: lowest per second', Math.min(...repetitions)],
    ['closed loop: highest per second', Math.max(...repetitions)],
    ['closed loop: limited by cores', isLimitedByCores ? 'yes' : 'no'],
  ];
}

function cellsOfLostWrites({
  lost,
  acknowledged,
  outageMs,
}: NonNullable<Measured['lostWrites']>): [string, Cell][] {
  return [
    ['leader-cut: writes acknowledged', acknowledged],
    ['leader-cut: writes lost', lost],
    ['leader-cut: outage ms', outageMs],
  ];
}

function cellsOfOverhead({ readMs, writeMs }: NonNullable<Measured['overhead']>): [string, Cell][] {
  return [
    ['reads: overhead ms', readMs],
    ['writes: overhead ms', writeMs],
  ];
}

const validityLabels = { true: 'no violation found', false: 'violated', unknown: 'undecided' } as const;

/** No measurement has more than six significant digits. */
function formatCell(cell: Cell): string {
  if (cell === null || cell === undefined) return '';
  return typeof cell === 'number' ? String(Number(cell.toPrecision(6))) : plainText(cell);
}
