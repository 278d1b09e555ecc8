/** The cases of `npm run bench:checkers` and their target times. */
import type { History } from '../../history/columns/history.ts';
import type { BenchCase } from './benchCase.ts';
import { causalHistory } from './causalHistory.ts';
import { withCorruptedRead } from './corruptRead.ts';
import { idHistory } from './idHistory.ts';
import { checkWork } from './checking.ts';
import { listAppendHistory } from './listAppendHistory.ts';
import { plantedCycles } from './plantedCycles.ts';
import { otherLine, readLines, writeLines } from './reading.ts';
import { recordedLogs } from './recordedLogs.ts';
import { registerHistory } from './registerHistory.ts';
import { registerTransactions } from './registerTransactions.ts';
import { withTimeouts, type Variant } from './timeouts.ts';
import { untimedTransactions } from './untimedTransactions.ts';
import { renderWork } from './rendering.ts';
import { wholeCheck } from './wholeChecks.ts';

const seed = 1;
const million = 1_000_000;

const casRegister = (operations: number, clients: number): History =>
  registerHistory({ operations, clients, keys: 1, values: 5, seed });

const recorded: BenchCase = {
  name: 'etcd-logs',
  meaning: 'recorded Jepsen logs of etcd',
  aimMs: 25,
  needsHistories: true,
  prepare: recordedLogs,
};

const casRegisters = (variant: Variant): readonly BenchCase[] => [
  {
    name: 'cas-10k',
    meaning: 'CAS register, 10,000 operations, 10 clients',
    aimMs: 100,
    prepare: () => checkWork('linearizable', 'cas-register', variant(casRegister(10_000, 10)), 'valid'),
  },
  {
    name: 'cas-10k-corrupt',
    meaning: 'the same with one corrupted read',
    aimMs: 100,
    prepare: () => {
      const history = withCorruptedRead(casRegister(10_000, 10), variant);
      return checkWork('linearizable', 'cas-register', history, 'invalid: non-linearizable');
    },
  },
  {
    name: 'cas-100k',
    meaning: 'CAS register, 100,000 operations, 10 clients',
    aimMs: 500,
    prepare: () => checkWork('linearizable', 'cas-register', variant(casRegister(100_000, 10)), 'valid'),
  },
  ...[30, 50, 100].map((clients) => ({
    name: `cas-${clients}-clients`,
    meaning: `CAS register, 1,000 operations, ${clients} clients`,
    aimMs: 200,
    prepare: () => checkWork('linearizable', 'cas-register', variant(casRegister(1000, clients)), 'valid'),
  })),
  {
    name: 'cas-10k-crowd',
    meaning: 'CAS register, 10,000 operations, 150 clients',
    aimMs: 500,
    prepare: () => checkWork('linearizable', 'cas-register', variant(casRegister(10_000, 150)), 'valid'),
  },
  {
    name: 'cas-100k-crowd',
    meaning: 'CAS register, 100,000 operations, 100 clients',
    aimMs: 2000,
    prepare: () => checkWork('linearizable', 'cas-register', variant(casRegister(100_000, 100)), 'valid'),
  },
];

const uniqueWrites = (variant: Variant): readonly BenchCase[] =>
  [
    { name: 'unique-1m', operations: million, aimMs: 500, aimMib: 1024 },
    { name: 'unique-10m', operations: 10 * million, aimMs: 4000 },
  ].map(({ operations, ...rest }) => ({
    ...rest,
    meaning: `registers with unique writes, ${operations / million},000,000 operations`,
    prepare: () => {
      const history = variant(registerHistory({ operations, clients: 10, keys: 100, seed }));
      return checkWork('linearizable', 'register', history, 'valid');
    },
  }));

const causal = (variant: Variant): readonly BenchCase[] =>
  (['cc', 'ccv'] as const).map((level) => ({
    name: `${level}-1m`,
    meaning: `${level.toUpperCase().replace('V', 'v')}, 1,000,000 operations, 10 sessions`,
    aimMs: 4000,
    prepare: () => {
      const history = variant(causalHistory({ operations: million, sessions: 10, keys: 1000, seed }));
      return checkWork(level, 'register', history, 'valid');
    },
  }));

const listAppend = (variant: Variant): readonly BenchCase[] => [
  {
    name: 'append-200k',
    meaning: 'list-append, 200,000 transactions',
    aimMs: 2000,
    prepare: () => {
      const history = variant(listAppendHistory({ transactions: 200_000, clients: 10, seed }));
      return checkWork('strict-serializable', 'list-append', history, 'valid');
    },
  },
  ...plantedCycles.map((planted) => ({
    name: `append-200k-${planted.kind}`,
    meaning: `the same with one ${planted.kind}`,
    aimMs: 2000,
    prepare: () => {
      const history = variant(listAppendHistory({ transactions: 200_000, clients: 10, seed, planted }));
      return checkWork('strict-serializable', 'list-append', history, `invalid: ${planted.kind}`);
    },
  })),
  {
    name: 'append-1m',
    meaning: 'list-append, 1,000,000 transactions',
    aimMs: 10_000,
    prepare: () => {
      const history = variant(listAppendHistory({ transactions: million, clients: 10, seed }));
      return checkWork('strict-serializable', 'list-append', history, 'valid');
    },
  },
];

/** Half of the writes are blind, so the checker must search for the order of the transactions. */
const blindWrites = (variant: Variant): readonly BenchCase[] =>
  (['uniform', 'zipf'] as const).flatMap((keys) =>
    (
      [
        'serializable',
        'strong-session-serializable',
        'strict-serializable',
        'snapshot-isolation',
        'strong-session-snapshot-isolation',
        'transactional-causal',
      ] as const
    ).map((level) => ({
      name: `blind-50k-${keys}-${level}`,
      meaning: `${level}, 50,000 transactions with blind writes, ${keys} keys`,
      aimMs: 2000,
      prepare: () => {
        const history = variant(registerTransactions({ transactions: 50_000, clients: 10, keys, seed }));
        return checkWork(level, 'rw-register', history, 'valid');
      },
    })),
  );

/** A weaker level should take about as long as a stronger one that holds. */
const weakerLevels = (variant: Variant): readonly BenchCase[] => [
  ...(['strong-session-serializable', 'serializable', 'snapshot-isolation'] as const).map((level) => ({
    name: `untimed-5k-${level}`,
    meaning: `${level}, 5,000 transactions with blind writes, listed session by session`,
    aimMs: 1000,
    prepare: () => checkWork(level, 'rw-register', variant(untimedTransactions(5000, seed)), 'valid'),
  })),
  {
    name: 'sequential-100k',
    meaning: 'sequential consistency, 100,000 linearizable operations, 100 clients',
    aimMs: 200,
    prepare: () => {
      const history = variant(registerHistory({ operations: 100_000, clients: 100, keys: 100, seed }));
      return checkWork('sequential', 'register', history, 'valid');
    },
  },
];

const ids = (variant: Variant): BenchCase => ({
  name: 'ids-25k',
  meaning: '25,000 unique ids',
  aimMs: 100,
  prepare: () =>
    checkWork(
      'linearizable',
      'unique-ids',
      variant(idHistory({ operations: 25_000, clients: 10, seed })),
      'valid',
    ),
});

const reading = (variant: Variant): BenchCase => ({
  name: 'reading-1m',
  meaning: 'reading 1,000,000 lines of history.jsonl',
  aimMs: 2000,
  makeFiles: (place) => writeLines(place, variant),
  prepare: readLines,
});

const readingOtherLayout = (variant: Variant): BenchCase => ({
  ...reading(variant),
  name: 'other-layout-1m',
  meaning: 'the same lines with spaces, and other fields in another order',
  makeFiles: (place) => writeLines(place, variant, otherLine),
});

const report = (variant: Variant): BenchCase => ({
  name: 'report-30k',
  meaning: 'rendering the report of 30,000 operations with a stale read',
  aimMs: 1000,
  prepare: () => renderWork(withCorruptedRead(casRegister(30_000, 10), variant)),
});

const wholeChecks = (variant: Variant): readonly BenchCase[] => [
  {
    name: 'file-100k-brief',
    meaning: 'check --brief on a file of 100,000 list-append transactions with a stale read',
    aimMs: 3000,
    ...wholeCheck(variant, { transactions: 100_000, isStale: true, output: 'brief' }),
  },
  {
    name: 'file-100k-explained',
    meaning: 'the same with explanations',
    aimMs: 4500,
    ...wholeCheck(variant, { transactions: 100_000, isStale: true, output: 'plain' }),
  },
  {
    name: 'file-1m-plain',
    meaning: 'check on a file of 1,000,000 valid list-append transactions',
    aimMs: 25_000,
    ...wholeCheck(variant, { transactions: million, isStale: false, output: 'plain' }),
  },
  {
    name: 'file-1m-report',
    meaning: 'the same with --report',
    aimMs: 50_000,
    ...wholeCheck(variant, { transactions: million, isStale: false, output: 'report' }),
  },
];

const generated = (variant: Variant): readonly BenchCase[] =>
  [
    casRegisters,
    uniqueWrites,
    causal,
    listAppend,
    blindWrites,
    weakerLevels,
    ids,
    reading,
    readingOtherLayout,
    report,
    wholeChecks,
  ].flatMap((casesOf) => casesOf(variant));

const unchanged: Variant = (history) => history;

/** Each generated case has a twin with timeouts. The recorded logs have their own. */
export const benchCases: readonly BenchCase[] = [
  recorded,
  ...generated(unchanged),
  ...generated(withTimeouts).map((twin) => ({
    ...twin,
    name: `${twin.name}-timeouts`,
    meaning: `${twin.name} with a timeout in every 500 operations`,
  })),
];

/** Pairs of cases that differ only in their output. */
export const outputPairs: readonly { readonly less: string; readonly more: string }[] = [
  { less: 'file-100k-brief', more: 'file-100k-explained' },
  { less: 'file-1m-plain', more: 'file-1m-report' },
];

/** Pairs of cases that differ only in size. Their times should grow in proportion. */
export const growthPairs: readonly { readonly small: string; readonly large: string }[] = [
  { small: 'cas-10k', large: 'cas-100k' },
  { small: 'unique-1m', large: 'unique-10m' },
  { small: 'append-200k', large: 'append-1m' },
];
