/**
 * Finds a check of an item that a student's program cannot take, although another could under the same rubric. The item's other
 * trials still run and may lose its points, but they cannot earn them.
 */
import { workloadNamed } from '../../../workloads/index.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { ProgramRules, Rubric, RubricItem } from '../../contract/grading.ts';
import { inEveryLanguage, message } from '../../contract/messages/index.ts';
import { leadershipOf } from '../../contract/replication.ts';
import type { Manifest } from '../../contract/submission.ts';
import type { ProgramTraits } from '../../directed/applicable.ts';
import { overridesOf } from '../../targets/submission/api.ts';
import { takesPeerList } from '../../targets/submission/placeholders.ts';
import { dependsOnState } from '../scoring/stateRules.ts';
import { runtimeOf } from '../trials/plan.ts';
import { statesRoutes } from './gradedManifest.ts';
import { withholdingFor, type Withholding } from './needs.ts';
import { supportedTests } from './requirements.ts';

export interface Comparison {
  readonly rubric: Rubric;
  readonly item: RubricItem;
  /** The rubric's rules for the item. */
  readonly rules: ProgramRules;
  /** The graded manifest of the student's program, and what follows from it. */
  readonly manifest: Manifest;
  readonly program: ProgramTraits;
  /** What follows from the rubric alone. */
  readonly standard: ProgramTraits;
}

/** Undefined if the program takes every check of the item. */
export function uncheckedIn(comparison: Comparison): Withholding | undefined {
  const grant = { ...withoutOperations(comparison), ...withEasierRuns(comparison) };
  const { rubric, item } = comparison;
  return withholdingFor('rubric.not-checked', grant, rubric, item) ?? missingState(comparison);
}

/** A rubric that names the route asks every program there. */
function missingState({ rubric, item, rules: { state }, manifest }: Comparison): Withholding | undefined {
  if (typeof state !== 'object' || state.path !== undefined || !dependsOnState(rubric, item))
    return undefined;
  if (typeof manifest.state === 'object' && (manifest.state.atomic === true || state.atomic !== true))
    return undefined;
  const line = `"state": ${JSON.stringify({ path: '/state', ...state })}`;
  return { why: inEveryLanguage(message('rubric.lacks-state', { line })), cause: { kind: 'undeclared' } };
}

/** The rules that would excuse the operations that the program lacks. */
function withoutOperations(comparison: Comparison): ProgramRules {
  const { item, rules, program, standard } = comparison;
  const stated = overridesOf(rules);
  const ofStandard = supportedTests(item, standard);
  // Only the rubric or the student can give the route for a test of another model.
  const excused = statesRoutes(rules) ? ofStandard.needed : ofStandard.lacks;
  const lacking = [
    ...supportedTests(item, program).needed.filter((kind) => !excused.includes(kind)),
    ...kindsOfRandomRuns(comparison).filter((kind) => program.profile.operations[kind] === undefined),
  ].filter((kind) => stated.operations?.[kind] !== null);
  if (lacking.length === 0) return {};
  const removed = Object.fromEntries(lacking.map((kind) => [kind, null]));
  return { api: { ...stated, operations: { ...stated.operations, ...removed } } };
}

function kindsOfRandomRuns({ item: { random }, standard }: Comparison): readonly ActionKind[] {
  if (random === undefined) return [];
  const isServed = (kind: ActionKind): boolean => standard.profile.operations[kind] !== undefined;
  for (const name of random.workload === undefined ? standard.model.workloads : [random.workload]) {
    const { needs, optional = [] } = workloadNamed(name)!;
    const needed = needs.find((kinds) => kinds.every(isServed));
    if (needed !== undefined) return [...needed, ...optional.filter(isServed)];
  }
  return [];
}

/** The rules under which every program's random runs would be as easy as this one's. */
function withEasierRuns({ rubric, item, rules, manifest, program, standard }: Comparison): ProgramRules {
  const { random, guarantee } = item;
  if (random === undefined) return {};
  const { model, options } = standard;
  const variesSize =
    random.variesSize === true &&
    rules.nodes === undefined &&
    runtimeOf(rubric, item) !== 'process' &&
    leadershipOf(model, options).value === 'elected';
  const lacksSiblings = model.claim(options).siblings !== program.model.claim(options).siblings;
  return {
    // The student would have chosen the guarantee.
    ...((rules.model ?? guarantee) === undefined && { model: manifest.model }),
    ...(variesSize && !takesPeerList(manifest) && { nodes: program.nodes }),
    ...(lacksSiblings && { options: { resolve: 'lww' } }),
  };
}
