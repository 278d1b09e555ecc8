/**
 * A model's built-in rubric lists every directed test for that model, including tests of mutually exclusive features.
 * It is used in two forms: adapted to one program's claims, or as a standard assignment that is the same for a whole
 * class.
 */
import type { OptionValues } from '../../contract/system.ts';
import { defaultOptions } from '../../contract/options.ts';
import type { Adapter } from '../../contract/adapter.ts';
import type { NetworkKind } from '../../contract/config.ts';
import type { Omission, ProgramRules, Rubric, RubricItem, Text } from '../../contract/grading.ts';
import type { ApiOverrides, Manifest } from '../../contract/submission.ts';
import { mismatches, testsFor, type ProgramTraits } from '../../directed/applicable.ts';
import { sizedFor } from '../../targets/modelOptions.ts';
import { adapterOfProtocol, adapterProfile } from '../../targets/submission/adapter.ts';
import { accessOf, modelOf, offeredBy, profileOf } from '../../targets/submission/asModel.ts';
import { withoutRandomRuns } from '../../targets/submission/randomRuns.ts';
import { baseModelOf } from '../../targets/submission/target.ts';
import { definitions } from './builtin/definitions.ts';
import { filterTests } from './omissions.ts';
import { faultsOf } from '../../faults/index.ts';
import { processRuntime } from '../../runtime/process/abilities.ts';

export interface AdaptedRubric {
  readonly rubric: Rubric;
  readonly omitted: readonly Omission[];
}

/**
 * Keeps the tests of a built-in rubric that apply to the program's claims. An item whose defining test does not apply is dropped,
 * along with its points.
 */
export function adaptRubric(rubric: Rubric, program: ProgramTraits): AdaptedRubric {
  const items: RubricItem[] = [];
  const omitted: Omission[] = [];
  for (const whole of rubric.items) {
    const { item, omission } = filterTests(whole, (test) => mismatches(test, program)[0]);
    const isDefining = (test: string): boolean => definitions[item.id]?.tests.includes(test) === true;
    if (item.random !== undefined || item.tests?.some(isDefining) === true) {
      const title = testedTitle(item);
      items.push({ ...item, title });
      if (omission.tests.length > 0) omitted.push({ ...omission, title });
    } else {
      // The first test is shown as the reason.
      const defining = omission.tests.filter(({ name }) => isDefining(name));
      const others = omission.tests.filter(({ name }) => !isDefining(name));
      omitted.push({ ...omission, tests: [...defining, ...others], points: item.points });
    }
  }
  return { rubric: { ...rubric, items }, omitted };
}

/** For a program that chooses the faults or the guarantees of its random runs, and so does not claim what their items promise. */
export function withoutRandomItems({ rubric, omitted }: AdaptedRubric): AdaptedRubric {
  const why = {
    en: 'is limited by the field "random" of submission.json',
    es: 'está limitada por el campo "random" de submission.json',
  };
  const dropped = rubric.items.filter(({ random }) => random !== undefined);
  return {
    rubric: { ...rubric, items: rubric.items.filter((item) => !dropped.includes(item)) },
    omitted: [
      ...omitted.filter(({ id }) => !dropped.some((item) => item.id === id)),
      ...dropped.map(({ id, title, points }) => ({ id, title, points, tests: [{ name: 'random', why }] })),
    ],
  };
}

/** The title of a built-in item, without a promise that its remaining tests do not try. */
function testedTitle({ id, title, tests = [] }: RubricItem): Text {
  const clause = definitions[id]?.clause;
  return clause === undefined || tests.includes(clause.test) ? title : clause.titleWithout;
}

/** Describes the program that a manifest declares, as it would run on `network`. Throws UsageError. */
export function declaredProgram(
  manifest: Manifest,
  network: NetworkKind,
  adapter: Adapter<unknown> | undefined = adapterOfProtocol(manifest),
): ProgramTraits {
  const base = baseModelOf(manifest);
  const model = modelOf(withoutRandomRuns(manifest), base);
  const { nodesDefault: nodes } = model;
  const options = sizedFor(model, defaultOptions(model), nodes);
  const declared = profileOf(manifest, base, options);
  const profile = adapter === undefined ? declared : adapterProfile(adapter, declared);
  // A package that is missing on this machine withholds an item, but must not remove it from the rubric.
  const placement = { access: accessOf(manifest), network };
  const faults = faultsOf(
    ...model
      .survives(options)
      .filter((kind) => processRuntime.whyNotInjectable(kind, placement) === undefined),
  );
  return { model, options, nodes, profile, faults, offered: offeredBy(manifest) };
}

/** Optional features that some built-in rubric items test. An assignment demands them in all its items. */
const features: OptionValues = { readRepair: 'sync', failover: 'highest-log' };

/** As the hand-out says: a cas gets 409 only if the key held another value. */
export const casRefusals: ApiOverrides = { operations: { cas: { refusals: { unmet: { status: 409 } } } } };

/** By model: what its assignment demands beyond the model's claim. */
const demands: Readonly<Record<string, ProgramRules>> = {
  'leader-follower': { api: casRefusals },
  raft: { api: casRefusals, state: { atomic: true } },
};

/**
 * Keeps every item, but only the tests that apply to a three-node cluster serving the hand-out's routes, with any of
 * the model's data types.
 */
export function standardAssignment(rubric: Rubric): Rubric {
  const { model } = rubric;
  if (model === undefined) return rubric;
  const specs = baseModelOf({ model }).options;
  const options = Object.fromEntries(
    Object.entries(features).filter(([feature]) => specs.some(({ name }) => name === feature)),
  );
  const type = specs.find(({ name }) => name === 'type');
  const variants = type?.type === 'choice' ? type.choices.map((choice) => ({ type: choice })) : [options];
  const standard = variants
    .map((variant) => declaredProgram({ name: model, model, run: ['{peers}'], options: variant }, 'links'))
    .flatMap((program) => testsFor(program).map(({ name }) => name));
  const items = rubric.items.map(({ tests: all = [], ...item }) => {
    const kept = all.filter((test) => standard.includes(test));
    // If every test needs other options, keep the first: it is the most basic test, and sets those options itself.
    const tests = kept.length > 0 || item.random !== undefined ? kept : all.slice(0, 1);
    const { id, title: _, points, ...rest } = item;
    return {
      id,
      title: testedTitle({ ...item, tests }),
      points,
      ...(tests.length > 0 && { tests }),
      ...rest,
    };
  });
  const { items: _, ...heading } = rubric;
  return { ...heading, ...(Object.keys(options).length > 0 && { options }), ...demands[model], items };
}
