/**
 * Finds what a student's program needs in order to run, and the rubric does not grant. Without it, a correct program could fail
 * every test, so nothing is run. Each need is the line of the rubric that would grant it. Pure.
 */
import { isDeepStrictEqual } from 'node:util';
import type { DeclaredRefusals, ResponsePattern } from '../../contract/apiProfile.ts';
import type { Cause } from '../../contract/cause.ts';
import type { ProgramRules, Text } from '../../contract/grading.ts';
import { inEveryLanguage, message } from '../../contract/messages/index.ts';
import type { ApiOverrides, Manifest, OperationOverride } from '../../contract/submission.ts';
import { overridesOf } from '../../targets/submission/api.ts';
import { nodesDefault } from '../../targets/submission/asModel.ts';
import { baseModelOf } from '../../targets/submission/target.ts';
import { statesRoutes } from './gradedManifest.ts';

export interface Withholding {
  readonly why: Text;
  readonly cause: Cause;
}

/** These options change the requests and responses themselves. All others change only what is checked, or how long it may take. */
export const optionsOfApi: readonly string[] = ['type', 'machine', 'resolve'];

/** Undefined if the rubric grants, or overrules, all that `own` needs. */
export function unmetNeed(own: Manifest, rules: ProgramRules): Withholding | undefined {
  const grant = { ...layoutNeeded(own, rules), ...optionsNeeded(own, rules), ...apiNeeded(own, rules) };
  if (Object.keys(grant).length > 0) return withholdingFor('rubric.not-granted', grant);
  if (rules.proxy === undefined || (rules.proxy.run ?? own.proxy) !== undefined) return undefined;
  return { why: inEveryLanguage(message('rubric.lacks-proxy')), cause: { kind: 'undeclared' } };
}

/** `grant` has the new values of the rubric's fields. JSON is also YAML, so the line fits either kind of file. */
export function withholdingFor(
  code: 'rubric.not-granted' | 'rubric.not-checked',
  grant: ProgramRules,
): Withholding {
  const line = Object.entries(grant)
    .map(([field, value]) => `"${field}": ${JSON.stringify(value)}`)
    .join(', ');
  return { why: inEveryLanguage(message(code, { line })), cause: { kind: 'grant', name: line } };
}

/** Even a rubric that was fitted to the program's own claims grants none of this, since it keeps faults from the data. */
export function layoutNeeded({ proxy, clients, sharedFolder }: Manifest, rules: ProgramRules): ProgramRules {
  const bypassesOwnProxy = proxy !== undefined && clients === 'nodes' && rules.proxy?.run === undefined;
  return {
    ...(proxy !== undefined && rules.proxy === undefined && { proxy: { count: proxy.count ?? 1 } }),
    ...(bypassesOwnProxy && rules.clients === undefined && { clients }),
    ...(sharedFolder === true && rules.sharedFolder === undefined && { sharedFolder }),
  };
}

function optionsNeeded(own: Manifest, rules: ProgramRules): ProgramRules {
  const { nodes = nodesDefault, options = {} } = own;
  const hasFixedSize = (own.ports ?? own.processes) !== undefined;
  const needed = baseModelOf({ model: rules.model ?? own.model })
    .options.filter(({ name }) => optionsOfApi.includes(name) && rules.options?.[name] === undefined)
    .filter(({ name, default: usual }) => (options[name] ?? usual) !== usual)
    .map(({ name }) => [name, options[name]!] as const);
  return {
    ...(hasFixedSize && nodes !== nodesDefault && rules.nodes === undefined && { nodes }),
    ...(needed.length > 0 && { options: { ...rules.options, ...Object.fromEntries(needed) } }),
  };
}

function apiNeeded(own: Manifest, rules: ProgramRules): ProgramRules {
  if (statesRoutes(rules)) return {};
  const { writes, operations = {} } = overridesOf(own);
  const stated = overridesOf(rules);
  const refusing = Object.entries(operations).flatMap(([kind, operation]) => {
    const demanded = stated.operations?.[kind];
    const refusals = operation?.refusals;
    if (!refusals || demanded === null || !reliesOn(refusals, demanded?.refusals)) return [];
    return [[kind, { refusals }] as const];
  });
  const needed: ApiOverrides = {
    ...(writes === 'leader' && stated.writes === undefined && { writes }),
    ...(refusing.length > 0 && { operations: { ...stated.operations, ...Object.fromEntries(refusing) } }),
  };
  return Object.keys(needed).length > 0 ? { api: { ...stated, ...needed } } : {};
}

/**
 * Whether one of the program's own refusals would be misread. Beside the rubric's, it would go unchecked. If the rubric has none,
 * Ordeal guesses which errors are refusals, but takes any other response for a success.
 */
function reliesOn(own: DeclaredRefusals, stated: OperationOverride['refusals']): boolean {
  const patternsOf = (refusals: DeclaredRefusals): readonly ResponsePattern[] =>
    Object.values(refusals).flat();
  if (!stated) return patternsOf(own).some(({ status = 200 }) => status < 400);
  return patternsOf(own).some((one) => !patternsOf(stated).some((other) => isDeepStrictEqual(one, other)));
}
