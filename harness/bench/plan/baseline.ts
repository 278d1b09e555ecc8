/** Whether an earlier bench.json can serve as a baseline, and which of its measurements belong to the current ones. */
import type { BenchResults, LoadResults, Measured, Mode, SubjectResults } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import { byText } from '../../base/byText.ts';
import { regionsOf } from '../../latency/networks.ts';
import { sortedName } from '../../latency/placement.ts';
import { distinct, inEnglish, joined, listOf, message, type Phrase } from '../../contract/messages/index.ts';
import { modelNamed } from '../../../nodes/index.ts';

type Planned = Pick<BenchResults, 'network' | 'search'> & {
  readonly subjects: readonly SubjectResults['subject'][];
  readonly loads: readonly Pick<LoadResults, 'readShare' | 'keys'>[];
  readonly modes: Readonly<Record<Mode, boolean>>;
};

const modeNames = { sim: message('bench-simulated-runs'), real: message('bench-real-processes') } as const;

/** Throws UsageError if the earlier results have nothing to compare with the planned benchmark. */
export function checkComparable(earlier: BenchResults, now: Planned, file: string): void {
  const fail = (what: Phrase, previous: Phrase, planned: Phrase): never => {
    throw new UsageError(
      message('bench-not-comparable', { file, what, previous, planned, repro: earlier.repro }),
    );
  };
  if (inEnglish(methodName(earlier)) !== inEnglish(methodName(now)))
    fail(message('bench-its-nodes-were'), methodName(earlier), methodName(now));
  if (networkKey(earlier) !== networkKey(now))
    fail(message('bench-its-network-was'), earlier.network.name, now.network.name);
  const [before, after] = [clientsName(earlier.network), clientsName(now.network)];
  if (inEnglish(before) !== inEnglish(after)) fail(message('bench-its-clients-were'), before, after);
  const loads = distinct(earlier.subjects.flatMap(({ sim, real }) => [sim, real].flatMap(primaryLoadNames)));
  const [planned] = now.loads.map(loadName);
  if (planned !== undefined && loads.length > 0 && !loads.map(inEnglish).includes(inEnglish(planned)))
    fail(message('bench-its-load-was'), joined(loads, ', '), planned);
  const describeModes = (has: (mode: Mode) => boolean): Phrase =>
    listOf(
      (['sim', 'real'] as const).filter(has).map((mode) => modeNames[mode]),
      'and',
    );
  const wasIn = (mode: Mode): boolean => earlier.subjects.some((subject) => subject[mode]);
  const isIn = (mode: Mode): boolean => now.modes[mode];
  if (!(['sim', 'real'] as const).some((mode) => wasIn(mode) && isIn(mode)))
    fail(message('bench-it-measured'), describeModes(wasIn) || message('bench-nothing'), describeModes(isIn));
  const compared = earlier.subjects.map(({ subject }) => subject);
  if (!now.subjects.some((subject) => compared.some((other) => isSame(other, subject))))
    fail(message('bench-it-compared'), abbreviatedNames(compared), abbreviatedNames(now.subjects));
}

function methodName({ search, network }: Pick<BenchResults, 'search' | 'network'>): Phrase {
  if (regionsOf(network).length === 0) return message('bench-in-one-place');
  return search ? message('bench-in-chosen-regions') : message('bench-placed-in-turn');
}

/** The order of the regions matters only to nodes that are placed in turn. */
function networkKey({ search, network }: Pick<BenchResults, 'search' | 'network'>): string {
  return search ? sortedName(network) : network.name;
}

function clientsName({ clients }: BenchResults['network']): Phrase {
  const shares = clients?.map(({ region, share }) => `${region}=${Number(share.toPrecision(4))}`);
  return shares
    ? message('bench-in-regions', { regions: shares.join(',') })
    : message('bench-next-to-the-nodes');
}

/** A shortened list of names. */
function abbreviatedNames(subjects: readonly SubjectResults['subject'][]): Phrase {
  const names = subjects.map(({ name, label = name, placement }) =>
    placement ? joined([label, message('bench-in-regions', { regions: placement.join('+') })], ' ') : label,
  );
  if (names.length <= 4) return joined(names, ', ');
  return message('bench-and-more', { names: joined(names.slice(0, 3), ', '), more: names.length - 3 });
}

const primaryLoadNames = (measured: Measured | undefined): Phrase[] =>
  (measured?.loads.slice(0, 1) ?? []).map(loadName);

function loadName({ readShare, keys }: Pick<LoadResults, 'readShare' | 'keys'>): Phrase {
  return message('bench-load', { percent: Number((readShare * 100).toPrecision(10)), keys });
}

function isSame(a: SubjectResults['subject'], b: SubjectResults['subject']): boolean {
  const key = ({ model, nodes, placement, options }: SubjectResults['subject']): string =>
    JSON.stringify([model, nodes, placement, Object.entries(options).sort(byText)]);
  return key(a) === key(b);
}

export interface Where {
  readonly subject: string;
  readonly mode: Mode;
}

export interface Pair extends Where {
  /** One of Ordeal's own models. */
  readonly isReference: boolean;
  readonly before: Measured;
  readonly now: Measured;
}

/** Each current measurement, with its counterpart in the baseline if there is one. */
function measuredSince(
  earlier: BenchResults,
  now: BenchResults,
): readonly (Omit<Pair, 'before'> & Partial<Pick<Pair, 'before'>>)[] {
  return now.subjects.flatMap((results) => {
    const other = earlier.subjects.find(({ subject }) => isSame(subject, results.subject));
    const isReference = !results.isSimulatedProgram && modelNamed(results.subject.model) !== undefined;
    return (['sim', 'real'] as const).flatMap((mode) => {
      const [before, after] = [other?.[mode], results[mode]];
      return after
        ? [{ subject: results.subject.name, mode, isReference, now: after, ...(before && { before }) }]
        : [];
    });
  });
}

/** Measurements without a counterpart in the baseline. */
export function newSince(earlier: BenchResults, now: BenchResults): readonly Where[] {
  return measuredSince(earlier, now).filter(({ before }) => before === undefined);
}

export function pairsOf(earlier: BenchResults, now: BenchResults): readonly Pair[] {
  return measuredSince(earlier, now).flatMap(({ before, ...pair }) => (before ? [{ ...pair, before }] : []));
}
