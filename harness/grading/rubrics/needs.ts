/**
 * Finds what a student's program needs in order to run, and the rubric does not grant. Without it, a correct program could fail
 * every test, so nothing is run. Each need is the line of the rubric that would grant it. Pure.
 */
import { isDeepStrictEqual } from 'node:util';
import type { DeclaredRefusals, ResponsePattern } from '../../contract/apiProfile.ts';
import type { Cause } from '../../contract/cause.ts';
import { refusals } from '../../contract/event.ts';
import type { ProgramRules, Rubric, RubricItem, Text } from '../../contract/grading.ts';
import { inEveryLanguage, listOf, message } from '../../contract/messages/index.ts';
import type { ApiOverrides, Manifest, OperationOverride } from '../../contract/submission.ts';
import { overridesOf } from '../../targets/submission/api.ts';
import { nodesDefault } from '../../targets/submission/asModel.ts';
import { baseModelOf } from '../../targets/submission/target.ts';
import { rulesFor } from '../trials/plan.ts';
import { statesRoutes } from './gradedManifest.ts';

export interface Withholding {
  readonly why: Text;
  readonly cause: Cause;
}

/** These options change the requests and responses themselves. All others change only what is checked, or how long it may take. */
export const optionsOfApi: readonly string[] = ['type', 'machine', 'resolve'];

/** The rules that would let the program run. Empty if the rubric grants, or overrules, all that `own` needs. */
export function rulesNeeded(own: Manifest, rules: ProgramRules): ProgramRules {
  return { ...layoutNeeded(own, rules), ...optionsNeeded(own, rules), ...apiNeeded(own, rules) };
}

/** Undefined unless the rubric asks for a proxy, and nobody says how it starts. */
export function missingProxy(own: Manifest, { proxy }: ProgramRules): Withholding | undefined {
  if (proxy === undefined || (proxy.run ?? own.proxy) !== undefined) return undefined;
  return { why: inEveryLanguage(message('rubric.lacks-proxy')), cause: { kind: 'undeclared' } };
}

/**
 * Gives a line with the new value of each of the rubric's fields, or undefined if `grant` is empty. JSON is also YAML, so it fits
 * either kind of file.
 */
export function withholdingFor(
  code: 'rubric.not-granted' | 'rubric.not-checked',
  grant: ProgramRules,
  rubric: Rubric,
  { program }: RubricItem,
): Withholding | undefined {
  const stated = rulesFor(rubric, program === undefined ? {} : { program });
  const options = grant.options && { options: { ...stated.options, ...grant.options } };
  const lines = Object.entries({ ...grant, ...options }).map(
    ([field, value]) => `"${field}": ${JSON.stringify(value)}`,
  );
  if (lines.length === 0) return undefined;
  const all = listOf(lines, 'and');
  const line = program === undefined ? all : message('rubric.in-program', { line: all, program });
  return { why: inEveryLanguage(message(code, { line })), cause: { kind: 'grant', name: lines.join(', ') } };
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
    ...(needed.length > 0 && { options: Object.fromEntries(needed) }),
  };
}

function apiNeeded(own: Manifest, rules: ProgramRules): ProgramRules {
  if (statesRoutes(rules)) return {};
  const { writes, operations = {} } = overridesOf(own);
  const stated = overridesOf(rules);
  const refusing = Object.entries(operations).flatMap(([kind, operation]) => {
    const demanded = stated.operations?.[kind];
    const declared = operation?.refusals;
    if (!declared || demanded === null || !reliesOn(declared, demanded?.refusals)) return [];
    return [[kind, { refusals: bothOf(demanded?.refusals ?? {}, declared) }] as const];
  });
  const needed: ApiOverrides = {
    ...(writes === 'leader' && stated.writes === undefined && { writes }),
    ...(refusing.length > 0 && { operations: { ...stated.operations, ...Object.fromEntries(refusing) } }),
  };
  return Object.keys(needed).length > 0 ? { api: { ...stated, ...needed } } : {};
}

/** The rubric's stay, since the other programs rely on them. */
function bothOf(stated: DeclaredRefusals, own: DeclaredRefusals): DeclaredRefusals {
  const lists = refusals.map((refusal) => {
    const all = [stated[refusal] ?? [], own[refusal] ?? []].flat();
    return [refusal, [...new Map(all.map((one) => [JSON.stringify(one), one])).values()]] as const;
  });
  return Object.fromEntries(lists.filter(([, patterns]) => patterns.length > 0));
}

/**
 * Whether one of the program's own refusals would be misread. Beside the rubric's, it would go unchecked. If the rubric has none,
 * Ordeal guesses which errors are refusals, but takes any other response for a success.
 */
function reliesOn(own: DeclaredRefusals, stated: OperationOverride['refusals']): boolean {
  const patternsOf = (declared: DeclaredRefusals): readonly ResponsePattern[] =>
    Object.values(declared).flat();
  if (!stated) return patternsOf(own).some(({ status = 200 }) => status < 400);
  return patternsOf(own).some((one) => !patternsOf(stated).some((other) => isDeepStrictEqual(one, other)));
}
