/**
 * Applies and validates the `api` field of submission.json. It overrides the model's API profile, or another
 * named profile, field by field; `null` removes an operation or a field. With `proto` there is no base
 * profile, and protoProblems.ts checks the mapping against the file. Pure.
 */
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { OptionValues, System } from '../../contract/system.ts';
import { closest } from '../../base/closest.ts';
import { defaultOptions, generalOptions } from '../../contract/options.ts';
import type { Json } from '../../base/json.ts';
import { apiProfileOf, namedProfiles } from '../../client/profiles/index.ts';
import { lookupKinds } from '../../client/responses.ts';
import {
  isAdapted,
  type ApiOverrides,
  type Manifest,
  type OperationOverride,
} from '../../contract/submission.ts';
import { actionFields, type ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';

/** Operations that need a `result`. Without one, every response would mean "not found". */
const needsResult: ReadonlySet<ActionKind> = new Set([...lookupKinds, 'txn', 'echo', 'generate', 'send']);
/** Placeholders that a request may omit. A balances request may simply return every account. */
const optionalFields: ReadonlySet<string> = new Set(['restock region', 'sell region', 'balances accounts']);

type ApiFields = Pick<Manifest, 'api' | 'proto' | 'transport' | 'options' | 'client' | 'protocol'>;

/**
 * The profile that clients use, given a valid manifest and the model's profile. A named profile only sets the request
 * format. The model still determines whether there is a cas operation or a leader.
 */
export function effectiveProfile(manifest: ApiFields, modelProfile: ApiProfile): ApiProfile {
  const { operations, contexts, leader, values, valueBytes, writes } = overridesOf(manifest);
  const profile = baseProfile(manifest, modelProfile);
  const { leader: baseLeader = null, ...rest } = profile;
  const leaderRoute = leader === undefined ? modelProfile.leader && baseLeader : leader;
  const changes = operations ?? {};
  // Removing an operation also removes the others that share its route.
  const removedRoutes = new Set(
    Object.keys(changes)
      .filter((kind) => changes[kind] === null)
      .map((kind) => routeOf(baseOperation(profile, kind))),
  );
  const isIncluded = ([kind, operation]: [string, ApiOperation]): boolean =>
    Object.hasOwn(changes, kind) ||
    (!removedRoutes.has(routeOf(operation)) && (kind !== 'cas' || modelProfile.operations.cas !== undefined));
  const all = new Map(Object.entries(profile.operations).filter(isIncluded));
  for (const [kind, change] of Object.entries(changes)) {
    const operation = merged(baseOperation(profile, kind), change);
    if (operation === null) all.delete(kind);
    else all.set(kind, operation as ApiOperation);
  }
  return {
    ...rest,
    isForeign: true,
    ...(values === 'string' && { hasStringValues: true }),
    ...(valueBytes !== undefined && { hasStringValues: true, valueBytes }),
    ...(writes === 'leader' && { writesAtFirst: true }),
    operations: Object.fromEntries(all),
    contexts: { ...rest.contexts, ...contexts },
    ...(leaderRoute && { leader: leaderRoute }),
  };
}

function routeOf(operation: Partial<ApiOperation> | undefined): string {
  return `${operation?.method} ${operation?.path}`;
}

export function overridesOf({ api = {} }: Pick<Manifest, 'api'>): ApiOverrides {
  return typeof api === 'string' ? { profile: api } : api;
}

/** The profile that the overrides apply to. It is empty for a custom .proto. */
function baseProfile(manifest: ApiFields, modelProfile: ApiProfile): ApiProfile {
  const options = modelProfile.options === undefined ? {} : { options: modelProfile.options };
  const { proto } = manifest;
  if (proto !== undefined) return { name: proto, operations: {}, isOwnProto: true, ...options };
  const { profile: name } = overridesOf(manifest);
  const named = name === undefined ? undefined : namedProfiles[name];
  return named === undefined ? modelProfile : { ...named, ...options };
}

function baseOperation(profile: ApiProfile, kind: string): Partial<ApiOperation> | undefined {
  const base = isKind(kind) ? profile.operations[kind] : undefined;
  return profile.isOwnProto === true ? { method: 'POST' } : base;
}

/** One message for each problem in `api`. */
export function apiProblems(model: System, manifest: ApiFields): readonly Phrase[] {
  const overrides = overridesOf(manifest);
  const { proto, transport } = manifest;
  if (proto === undefined && transport === 'grpc') return grpcProblems(overrides);
  if (overrides.profile !== undefined && !Object.hasOwn(namedProfiles, overrides.profile))
    return [
      message('unknown-api', {
        profile: overrides.profile,
        hint: suggestionFor(overrides.profile, Object.keys(namedProfiles)),
      }),
    ];
  const profile = baseProfile(manifest, apiProfileOf(model, optionsOf(model, manifest)));
  const shared = [
    ...Object.keys({ ...profile.contexts, ...overrides.contexts }).map((name) => `context.${name}`),
    ...generalOptions(model).map(({ name }) => `option.${name}`),
    'each',
  ];
  return Object.entries(overrides.operations ?? {}).flatMap(([kind, change]) => {
    const where = `api.operations.${kind}`;
    if (!isKind(kind))
      return [
        message('unknown-operation', {
          where,
          hint: suggestionFor(kind, Object.keys(actionFields).filter(isKind)),
        }),
      ];
    const base = profile.operations[kind];
    const owner = proto ?? overrides.profile ?? model.name;
    const operation = merged(baseOperation(profile, kind), change);
    // An adapter needs no route.
    if (operation === null || (isAdapted(manifest) && onlyDeclaresRefusals(change))) return [];
    const known = [...actionFields[kind].flatMap((field) => [field, `-${field}`]), ...shared];
    return [
      ...(['method', 'path'] as const)
        .filter((part) => operation[part] === undefined)
        .map((part) => message('operation-needs', { where, part, owner })),
      ...unknownFields([operation.path ?? '', operation.body ?? null], known).map((name) =>
        message('unknown-api-placeholder', { where, name, hint: suggestionFor(name, known) }),
      ),
      ...missingPlaceholders(kind, base, operation).map((name) =>
        message('unused-placeholder', { where, name }),
      ),
      ...(needsResult.has(kind) && operation.result === undefined
        ? [message('needs-result', { where })]
        : []),
    ];
  });
}

/** The options determine which operations a model has. Invalid options are reported elsewhere and ignored here. */
function optionsOf(model: System, { options = {} }: ApiFields): OptionValues {
  const valid = Object.entries(options).filter(([name, value]) => {
    const spec = model.options.find((option) => option.name === name);
    return spec !== undefined && (spec.type !== 'choice' || spec.choices.includes(String(value)));
  });
  return { ...defaultOptions(model), ...Object.fromEntries(valid) };
}

/** Without `proto`, the service is defined by kv.proto, so operations can be removed, but only their refusals changed. */
function grpcProblems(overrides: ApiOverrides): readonly Phrase[] {
  const parts = (['profile', 'contexts', 'leader', 'values'] as const).filter(
    (part) => (overrides[part] ?? null) !== null,
  );
  const operations = Object.entries(overrides.operations ?? {})
    .filter(([, change]) => !onlyDeclaresRefusals(change))
    .map(([kind]) => `operations.${kind}`);
  return [...parts, ...operations].map((name) => message('only-http', { name }));
}

function onlyDeclaresRefusals(change: OperationOverride | null): boolean {
  return Object.keys(change ?? {}).every((part) => part === 'refusals');
}

function isKind(kind: string): kind is ActionKind {
  return Object.hasOwn(actionFields, kind) && kind !== 'call';
}

/** Merges field by field and drops nulls. A `txn.…` result path is inherited only if the route is unchanged. */
function merged(
  base: Partial<ApiOperation> | undefined,
  change: OperationOverride | null,
): Partial<ApiOperation> | null {
  if (change === null) return null;
  const { path = base?.path } = change;
  const { result, ...rest } = base ?? {};
  const dropsResult = result?.startsWith('txn.') === true && path !== base?.path;
  const all = { ...(dropsResult ? rest : base), ...change };
  return Object.fromEntries(Object.entries(all).filter(([, part]) => part !== null));
}

/** The required placeholders that the request lacks. A placeholder that the base profile omits is not required. */
function missingPlaceholders(
  kind: ActionKind,
  base: ApiOperation | undefined,
  operation: Partial<ApiOperation>,
): readonly string[] {
  const needed = actionFields[kind].filter(
    (field) =>
      !optionalFields.has(`${kind} ${field}`) && (base === undefined || usesPlaceholder(base, field)),
  );
  const readsTable = kind === 'read' && operation.result?.split('.').includes('{key}') === true;
  return needed.filter((field) => !usesPlaceholder(operation, field) && !(readsTable && field === 'key'));
}

function usesPlaceholder({ path = '', body = null }: Partial<ApiOperation>, field: string): boolean {
  const template = JSON.stringify([path, body]);
  return ['', '-', 'each '].some((sign) => template.includes(`{${sign}${field}}`));
}

function unknownFields(template: Json, known: readonly string[]): readonly string[] {
  const names = [...JSON.stringify(template).matchAll(/\{(-?[A-Za-z][\w.]*)\}/g)].map(
    ([, name = '']) => name,
  );
  return [...new Set(names)].filter((name) => !known.includes(name));
}

function suggestionFor(name: string, known: readonly string[]): Phrase {
  const nearest = closest(name, known);
  return nearest === null
    ? message('expected-one-of', { known: known.join(', ') })
    : message('did-you-mean', { name: nearest });
}
