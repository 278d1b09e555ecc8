/**
 * Builds the manifest by which a teacher's rubric grades a program. It starts from the rubric, and takes from the student's
 * submission.json only the fields that are the student's (fieldOwners.ts). Pure.
 */
import type { ProgramRules, RubricItem } from '../../contract/grading.ts';
import { defaultOptions } from '../../contract/options.ts';
import {
  claimsClockSkew,
  type ApiOverrides,
  type Manifest,
  type OperationOverride,
} from '../../contract/submission.ts';
import { implementsRaft } from '../../contract/system.ts';
import { sendsDuplicates } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { overridesOf } from '../../targets/submission/api.ts';
import { modelOf, profileOf } from '../../targets/submission/asModel.ts';
import { withoutRandomRuns } from '../../targets/submission/randomRuns.ts';
import { baseModelOf } from '../../targets/submission/target.ts';
import { apiOwners, manifestOwners, operationOwners, studentsPart } from './fieldOwners.ts';

/** `rules.options` includes the item's. `isTeachers`: the teacher wrote `own`, so that all of it counts. */
export function gradedManifest(
  own: Manifest,
  rules: ProgramRules,
  item: RubricItem,
  isTeachers = false,
): Manifest {
  const { model = own.model, options: statedOptions, proxy: _, state: __, api, ...stated } = rules;
  const taken = isTeachers ? withoutRandomRuns(own) : studentsManifest(own, model);
  const options = { ...taken.options, ...statedOptions };
  const retries = item.tests?.some((name) => sendsDuplicates(directedTestNamed(name) ?? { steps: [] }));
  const proxy = proxyOf(own, rules);
  const state = stateOf(own, { ...rules, model });
  const manifest: Manifest = {
    ...withRoutesUnder(model, taken),
    ...(retries === true && { deduplicates: true }),
    ...(claimsClockSkew({ options }) && { survivesClockSkew: true }),
    ...stated,
    ...(Object.keys(options).length > 0 && { options }),
    ...(proxy && { proxy }),
    ...(state && { state }),
  };
  if (api === undefined) return manifest;
  return { ...manifest, api: statesRoutes(rules) ? api : withStatedApi(manifest, overridesOf({ api })) };
}

function studentsManifest(own: Manifest, gradedModel: string): Manifest {
  const { name, model, run, options } = own;
  const transport = options?.['transport'];
  // Faults would be aimed at a leader that the assignment does not have.
  const { leader: _, ...withoutLeader } = overridesOf(own);
  const api = baseModelOf({ model: gradedModel }).leaderless === true ? withoutLeader : overridesOf(own);
  return {
    ...{ name, model, run },
    ...studentsPart(own, manifestOwners),
    ...(typeof own.api === 'object' && { api: studentsApi(api) }),
    // It is another spelling of the field.
    ...(transport !== undefined && { options: { transport } }),
  };
}

function studentsApi(api: ApiOverrides): ApiOverrides {
  const { operations } = api;
  const routes = Object.entries(operations ?? {}).map(
    ([kind, operation]) => [kind, operation && studentsPart(operation, operationOwners)] as const,
  );
  return { ...studentsPart(api, apiOwners), ...(operations && { operations: Object.fromEntries(routes) }) };
}

/** The default profile of a model that stores registers. */
const routesOf = (model: string): string => (model === 'quorum' ? 'quorum' : 'key-value');

/** A mapping lists only what differs from its own model's routes, so under another model it has to name those. */
function withRoutesUnder(model: string, manifest: Manifest): Manifest {
  const { api, transport = 'http', proto } = manifest;
  const isMapped = typeof api === 'object' && transport === 'http' && proto === undefined;
  const profile = routesOf(manifest.model);
  const losesRoutes = isMapped && profile !== routesOf(model) && ![model, manifest.model].includes('crdt');
  return { ...manifest, model, ...(losesRoutes && { api: { profile, ...api } }) };
}

/** Whether the rubric says where the routes are. The student's `api` then counts for nothing. */
export function statesRoutes({ api, client, protocol }: ProgramRules): boolean {
  if (api === undefined) return false;
  const { operations = {}, ...others } = studentsApi(overridesOf({ api }));
  const parts = [others, ...Object.values(operations)].flatMap((part) => Object.keys(part ?? {}));
  return parts.length > 0 || (client ?? protocol) !== undefined;
}

/** The manifest's routes, with the rubric's refusals and without the operations that it removes. */
function withStatedApi(manifest: Manifest, stated: ApiOverrides): ApiOverrides {
  const own = overridesOf(manifest);
  const base = baseModelOf(manifest);
  const served = profileOf(manifest, base, defaultOptions(modelOf(manifest, base))).operations;
  const operations: Record<string, OperationOverride | null> = { ...own.operations };
  for (const [kind, change] of Object.entries(stated.operations ?? {}))
    if (Object.hasOwn(served, kind)) operations[kind] = change && { ...operations[kind], ...change };
  return { ...own, ...stated, operations };
}

function proxyOf(own: Manifest, { proxy }: ProgramRules): Manifest['proxy'] {
  const run = proxy?.run ?? own.proxy?.run;
  return proxy && run && { ...proxy, run };
}

function stateOf(own: Manifest, { state, model }: ProgramRules & Pick<Manifest, 'model'>): Manifest['state'] {
  // No invariant is checked on the state of other models, which only the report shows.
  if (state === undefined) return implementsRaft(baseModelOf({ model })) ? undefined : own.state;
  if (typeof state === 'string') return state;
  if (state.path !== undefined) return { ...state, path: state.path };
  if (own.state === undefined) return undefined;
  // The names that are left out here each switch an invariant on.
  const { path, atomic, role, term, votedFor, commit, log, logFrom } =
    typeof own.state === 'string' ? { path: own.state } : own.state;
  const names = Object.entries({ role, term, votedFor, commit, log, logFrom }).filter(([, name]) => name);
  // Only its author knows whether the route reads all fields at one moment, and a guess could convict a correct program.
  const { atomic: isDemanded, ...stated } = state;
  return { path, ...Object.fromEntries(names), ...stated, ...(isDemanded && atomic && { atomic }) };
}
