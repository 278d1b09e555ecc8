/** Selects the directed tests that apply to a program. */
import type { System, OptionValues } from '../contract/system.ts';
import { workloadNamed } from '../../workloads/index.ts';
import { serviceOf } from '../client/profile.ts';
import type { ActionKind, Service } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import { orElse } from '../base/orElse.ts';
import { implies } from '../verdict/levels.ts';
import { faultsIn, nodesMinDefault, sendsDuplicates, stepsIn, type DirectedTest } from './directedTest.ts';
import { directedTests } from './index.ts';

/** A program, described by the model that it implements and its own options. */
export interface ProgramTraits {
  readonly model: System;
  readonly options: OptionValues;
  readonly nodes: number;
  readonly profile: ApiProfile;
  /** The faults that it claims to survive and that can be injected into it. */
  readonly faults: readonly string[];
  /** Optional operations that the program is known to support. */
  readonly offered?: readonly ActionKind[];
}

/** Assumed by default. A program without cas must declare that. */
const offeredDefault: readonly ActionKind[] = ['cas'];

/** A requirement of a test that a program does not meet. */
export type Mismatch =
  | { readonly kind: 'model' | 'deduplication' }
  | { readonly kind: 'operation' | 'guarantee' | 'fault'; readonly name: string }
  | { readonly kind: 'option'; readonly name: string; readonly value: string | number }
  | { readonly kind: 'nodes'; readonly count: number };

/**
 * The tests that a program has to pass: they check what it claims, and need only operations that it certainly has, its own
 * options, and faults that it survives.
 */
export function testsFor(program: ProgramTraits): readonly DirectedTest[] {
  return directedTests.filter((test) => mismatches(test, program).length === 0);
}

/** Why a test is not among a program's defaults, the most basic reason first; empty if it is. */
export function mismatches(test: DirectedTest, program: ProgramTraits): readonly Mismatch[] {
  return test.models.includes(program.model.name) ? unmetNeeds(test, program) : [{ kind: 'model' }];
}

/** The same for a test that was asked for by name, whatever models it lists. */
export function unmetNeeds(
  test: DirectedTest,
  { model, options, nodes, profile, faults, offered = offeredDefault }: ProgramTraits,
): readonly Mismatch[] {
  const { nodesMin = nodesMinDefault } = test;
  const level = test.presumes ?? test.level ?? 'none';
  // A data type defines its own operations.
  const standard =
    options['type'] === undefined
      ? (workloadNamed(model.workloads[0] ?? '')?.needs.flat() ?? [])
      : (Object.keys(profile.operations) as ActionKind[]);
  const service = serviceOf(profile);
  const known = new Set([...standard, ...offered].filter((kind) => service.supports(kind)));
  const { deduplicates } = model;
  const isRepeatable = typeof deduplicates === 'function' ? deduplicates(options) : deduplicates;
  const needed = neededOptions(test, model);
  // `sized` throws if the needed options contradict the program's, such as w=3 with one replica.
  const sized =
    orElse(() => model.sized?.({ ...options, ...needed }, Math.max(nodes, nodesMin)), undefined) ?? {};
  const found: Mismatch[] = [];
  for (const [name, value] of Object.entries(needed))
    if (options[name] !== (sized[name] ?? value))
      found.push({ kind: 'option', name, value: sized[name] ?? value });
  for (const name of kindsIn(test, service)) if (!known.has(name)) found.push({ kind: 'operation', name });
  if (nodes < nodesMin) found.push({ kind: 'nodes', count: nodesMin });
  if (level !== 'none' && !model.claim(options).guarantees.some((claimed) => implies(claimed, level)))
    found.push({ kind: 'guarantee', name: level });
  // Sweeps observe the links, which a program that cannot be partitioned does not use.
  const hasSweep = test.steps.some((step) => 'sweep' in step);
  for (const name of new Set([...faultsIn(test), ...(hasSweep ? ['partition'] : [])]))
    if (!faults.includes(name)) found.push({ kind: 'fault', name });
  if (sendsDuplicates(test) && !isRepeatable) found.push({ kind: 'deduplication' });
  return found;
}

/** The options that a test needs of this model. An option of the same name that lacks the value is another model's. */
export function neededOptions({ options = {} }: DirectedTest, model: Pick<System, 'options'>): OptionValues {
  const isOffered = (name: string, value: OptionValues[string]): boolean => {
    const option = model.options.find((one) => one.name === name);
    return option !== undefined && (option.type !== 'choice' || option.choices.includes(String(value)));
  };
  return Object.fromEntries(Object.entries(options).filter(([name, value]) => isOffered(name, value)));
}

/** The kinds of action that a test's clients perform. */
function kindsIn({ workload, steps }: DirectedTest, service: Service): readonly ActionKind[] {
  return stepsIn({ steps }).flatMap((step) => {
    if (!('ask' in step)) return [];
    const { ask: f, key = 'x', value = null } = step;
    return workloadNamed(workload)?.action({ f, ...(key !== null && { key }), value }, service).kind ?? [];
  });
}
