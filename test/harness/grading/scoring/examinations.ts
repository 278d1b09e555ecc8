/** Random rubrics, with random results for their trials. */
import * as fc from 'fast-check';
import type { GradedTrial, Rubric, RubricItem } from '../../../../harness/contract/grading.ts';
import type { Symptom } from '../../../../harness/contract/symptom.ts';
import { directedTests } from '../../../../harness/directed/index.ts';
import { renameAcrossMounts } from '../../../../harness/grading/blame/causes.ts';
import type { ResultOf } from './marked.ts';

export type Result = Partial<GradedTrial>;

export interface Examination {
  readonly rubric: Rubric;
  /** By `slotOf` a trial. All others hold. */
  readonly results: Readonly<Record<string, Result>>;
}

export const paceTest = 'one-node-down';
export const teachersFunction = 'tests.mjs:keepsView';

/** Each plays another part in the rules. */
const tests = [
  'write-and-read',
  'stale-read',
  'read-goes-back',
  'failed-but-stored',
  'late-node-leads',
  'missed-while-away',
  'no-majority',
  'effect-before-cause',
  'forgets-after-kill',
  'followers-forget',
  'leader-down',
  'leader-away',
  paceTest,
  teachersFunction,
];

/** A few tests that interact, or any of the built-in ones. */
const someTests = fc.oneof(
  { weight: 3, arbitrary: fc.shuffledSubarray(tests, { minLength: 1, maxLength: 3 }) },
  fc.shuffledSubarray(
    directedTests.map(({ name }) => name),
    { minLength: 1, maxLength: 3 },
  ),
);

export const symptoms: readonly Symptom[] = [
  'lost-write',
  'stale-read',
  'unstable-read',
  'aborted-read',
  'misordered-read',
  'diverged',
  'not-refused',
  'wrong-result',
];

/** Mostly absent, so that items often share their settings. */
const rarely = <T>(...values: readonly T[]): fc.Arbitrary<T | undefined> =>
  fc.oneof({ weight: 5, arbitrary: fc.constant(undefined) }, fc.constantFrom(...values));

export const violation: fc.Arbitrary<Result> = fc
  .oneof(
    {
      weight: 4,
      arbitrary: fc.constantFrom(...symptoms).map((symptom): Result => ({ symptoms: [symptom] })),
    },
    {
      weight: 2,
      arbitrary: fc
        .constantFrom(...symptoms)
        .map((symptom): Result => ({ symptoms: [symptom], meetsOwnChecks: true })),
    },
    fc
      .subarray<Symptom>([...symptoms, 'incomplete'], { maxLength: 2 })
      .map((some): Result => ({ symptoms: some })),
    fc.constantFrom<Result>(
      { brokenInvariant: 'election-safety' },
      { brokenInvariant: 'durable-log' },
      { isUnavailable: true, symptoms: ['incomplete'] },
    ),
  )
  .map((facts) => ({ ...facts, outcome: 'violated' }));

const otherResult = fc.constantFrom<Result>(
  { outcome: 'vacuous' },
  { outcome: 'vacuous', isUnavailable: true },
  { outcome: 'vacuous', isUnavailable: true, meetsOwnChecks: true },
  { outcome: 'undecided', isUnavailable: true },
  { outcome: 'undecided', isSetAside: true },
  { outcome: 'disturbed' },
  { outcome: 'violated', doubts: [renameAcrossMounts] },
);

const result: fc.Arbitrary<Result> = fc.oneof(
  { weight: 10, arbitrary: fc.constant({}) },
  { weight: 5, arbitrary: violation },
  otherResult,
);

/** `earlier` are the ids that it may require. */
export function itemNamed(id: string, earlier: readonly string[]): fc.Arbitrary<RubricItem> {
  const some = fc.subarray([...earlier], { maxLength: Math.min(1, earlier.length) });
  const directed = someTests.map((names) => ({ tests: names }));
  const random = some.map((crashesRequire) => ({ random: { crashesRequire } }));
  const both = fc.tuple(directed, random).map(([one, other]) => ({ ...one, ...other }));
  const settings = fc.record({
    points: fc.constantFrom(5, 1, 20, 0),
    program: rarely('second'),
    policy: rarely<RubricItem['policy']>('proportional', { atLeast: 1 }),
    visibility: rarely<RubricItem['visibility']>('hidden', 'after-due-date'),
    guarantee: rarely<RubricItem['guarantee']>(undefined, 'regular'),
    requires: fc.oneof(fc.constant(undefined), some),
  });
  return fc
    .tuple(fc.oneof({ weight: 5, arbitrary: directed }, { weight: 2, arbitrary: random }, both), settings)
    .map(([trials, rest]) => JSON.parse(JSON.stringify({ id, title: id, ...trials, ...rest })) as RubricItem);
}

export function slotsOf({ id, tests: names = [], random }: RubricItem): readonly string[] {
  return [...names, ...(random ? ['seed 1'] : [])].map((name) => `${id}/${name}`);
}

export function resultsFor(slots: readonly string[]): fc.Arbitrary<Examination['results']> {
  return fc.record(Object.fromEntries(slots.map((slot) => [slot, result])));
}

const ids = ['a', 'b', 'c', 'd', 'e'];

export const examination: fc.Arbitrary<Examination> = fc
  .integer({ min: 2, max: ids.length })
  .chain((count) => fc.tuple(...ids.slice(0, count).map((id, at) => itemNamed(id, ids.slice(0, at)))))
  .chain((items) =>
    fc.record({
      rubric: fc.constant({ title: 'Lab', items }),
      results: resultsFor(['pace', ...items.flatMap(slotsOf)]),
    }),
  );

const rules = ['answered', 'fresh', 'delivered'] as const;

/** As `ITEM/RULE`. */
export const promiseNames: readonly string[] = ids.flatMap((id) => rules.map((rule) => `${id}/${rule}`));

/** Most failures are replicas that differ, which some of the tests can explain. */
const examinationOfRepair: fc.Arbitrary<Examination> = examination.chain(({ rubric }) => {
  const names = ['missed-while-away', 'missed-twice', 'no-majority', 'older-arrives', 'effect-before-cause'];
  const diverged = fc.constantFrom<Result>({}, { outcome: 'violated', symptoms: ['diverged'] });
  const lists = rubric.items.map(() => fc.shuffledSubarray(names, { minLength: 1, maxLength: 2 }));
  return fc.tuple(...lists).chain((chosen) => {
    const items = rubric.items.map((item, at) => ({ ...item, tests: chosen[at]! }));
    const results = fc.record(Object.fromEntries(items.flatMap(slotsOf).map((slot) => [slot, diverged])));
    return fc.record({ rubric: fc.constant({ ...rubric, items }), results });
  });
});

export interface SearchedExamination extends Examination {
  /** The promises that the program breaks, in the order in which a search finds them. */
  readonly broken: readonly string[];
  /** Its random runs fail only if they crash nodes. */
  readonly needsCrashes: boolean;
}

export const searchedExamination: fc.Arbitrary<SearchedExamination> = fc
  .oneof(examination, examinationOfRepair)
  .chain(({ rubric, results }) => {
    const fields = fc.record(
      { promises: fc.subarray(rules.map((rule) => ({ rule }))), excuses: fc.subarray([...rules]) },
      { requiredKeys: ['promises'] },
    );
    const items = fc.tuple(...rubric.items.map((item) => fields.map((more) => ({ ...item, ...more }))));
    return fc.record({
      rubric: items.map((all) => ({ ...rubric, items: all })),
      results: fc.constant(results),
      broken: fc.shuffledSubarray([...promiseNames], { maxLength: 5 }),
      needsCrashes: fc.boolean(),
    });
  });

export function resultIn(results: Examination['results']): ResultOf {
  return ({ item, name, isMeasurement }) => results[isMeasurement ? 'pace' : `${item}/${name}`];
}
