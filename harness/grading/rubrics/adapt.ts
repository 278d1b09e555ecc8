/**
 * A model's built-in rubric lists every directed test for that model, including tests of features that exclude each other.
 * It is used in two forms: adapted to what one program claims, or as a standard assignment that is the same for a whole class.
 */
import type { OptionValues } from '../../../nodes/kernel/model.ts';
import { defaultOptions } from '../../../nodes/kernel/options.ts';
import type { Adapter } from '../../contract/adapter.ts';
import type { NetworkKind } from '../../contract/config.ts';
import type { Omission, Rubric } from '../../contract/grading.ts';
import type { Manifest } from '../../contract/submission.ts';
import { mismatches, testsFor, type Suited } from '../../directed/suited.ts';
import { sizedFor } from '../../targets/modelOptions.ts';
import { adapterProfile } from '../../targets/submission/adapter.ts';
import { modelOf, offeredBy, profileOf } from '../../targets/submission/asModel.ts';
import { baseModelOf } from '../../targets/submission/target.ts';
import { filterTests } from './omissions.ts';

export interface AdaptedRubric {
  readonly rubric: Rubric;
  readonly omitted: readonly Omission[];
}

/** Keeps the tests that follow from the program's claims. An item without any is dropped with its points. */
export function adaptRubric(rubric: Rubric, program: Suited): AdaptedRubric {
  const filtered = rubric.items.map((item) => filterTests(item, (test) => mismatches(test, program)[0]));
  return {
    rubric: { ...rubric, items: filtered.filter(({ isEmpty }) => !isEmpty).map(({ item }) => item) },
    omitted: filtered
      .filter(({ omission }) => omission.tests.length > 0)
      .map(({ item, isEmpty, omission }) => (isEmpty ? { ...omission, points: item.points } : omission)),
  };
}

/** The program that a manifest declares, on this network. Throws UsageError. */
export function declaredProgram(
  manifest: Manifest,
  network: NetworkKind,
  adapter?: Adapter<unknown>,
): Suited {
  const base = baseModelOf(manifest);
  const model = modelOf(manifest, base, network);
  const { nodesDefault: nodes } = model;
  const options = sizedFor(model, defaultOptions(model), nodes);
  const declared = profileOf(manifest, base, options);
  const profile = adapter === undefined ? declared : adapterProfile(adapter, declared);
  return { model, options, nodes, profile, offered: offeredBy(manifest) };
}

/** The optional features that some items of a built-in rubric are about. */
const features: OptionValues = { readRepair: 'sync', failover: 'highest-log' };

/** Every item, with the tests for three nodes that serve the hand-out's routes, for any of the model's data types. */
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
    // If every test needs other options, the first one is the basic one, and sets them itself.
    const tests = kept.length > 0 || item.random !== undefined ? kept : all.slice(0, 1);
    const { id, title, points, ...rest } = item;
    return { id, title, points, ...(tests.length > 0 && { tests }), ...rest };
  });
  return { ...rubric, items };
}
