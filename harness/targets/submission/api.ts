/**
 * Applies and validates the `api` field of submission.json. It overrides the model's API profile, or another
 * named profile, field by field; `null` removes an operation or a field. With `proto` there is no base
 * profile, and protoProblems.ts checks the mapping against the file. Pure.
 */
import type { NodeModel, OptionValues } from '../../../nodes/kernel/model.ts';
import { closest, defaultOptions } from '../../../nodes/kernel/options.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { apiProfileOf, namedProfiles } from '../../client/profiles/index.ts';
import type { ApiOverrides, Manifest, OperationOverride } from '../../contract/submission.ts';
import { membersOf, type ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';

/** Operations that need a `result`. Without one, every response would mean "not found". */
const answering: ReadonlySet<string> = new Set([
  'read',
  'txn',
  'elements',
  'count',
  'dequeue',
  'balances',
  'stock',
  'echo',
  'generate',
  'send',
  'poll',
  'committed',
]);
/** Placeholders that a request may omit. A balances request may simply return every account. */
const optionalFields: ReadonlySet<string> = new Set(['restock region', 'sell region', 'balances accounts']);

type Spoken = Pick<Manifest, 'api' | 'proto' | 'transport' | 'options'>;

/**
 * The profile that clients use, given a valid manifest and the model's profile. A named profile only sets the request
 * format. The model still determines whether there is a cas operation or a leader.
 */
export function spokenProfile(manifest: Spoken, usual: ApiProfile): ApiProfile {
  const { operations, contexts, leader, values } = overridesOf(manifest);
  const profile = changedProfile(manifest, usual);
  const { leader: baseLeader = null, ...rest } = profile;
  const asked = leader === undefined ? usual.leader && baseLeader : leader;
  const changes = operations ?? {};
  // Removing an operation also removes the others that share its route.
  const missing = new Set(
    Object.keys(changes)
      .filter((kind) => changes[kind] === null)
      .map((kind) => routeOf(baseOperation(profile, kind))),
  );
  const isAsked = ([kind, operation]: [string, ApiOperation]): boolean =>
    Object.hasOwn(changes, kind) ||
    (!missing.has(routeOf(operation)) && (kind !== 'cas' || usual.operations.cas !== undefined));
  const all = new Map(Object.entries(profile.operations).filter(isAsked));
  for (const [kind, change] of Object.entries(changes)) {
    const operation = merged(baseOperation(profile, kind), change);
    if (operation === null) all.delete(kind);
    else all.set(kind, operation as ApiOperation);
  }
  return {
    ...rest,
    isForeign: true,
    ...(values === 'string' && { hasStringValues: true }),
    operations: Object.fromEntries(all),
    contexts: { ...rest.contexts, ...contexts },
    ...(asked && { leader: asked }),
  };
}

function routeOf(operation: Partial<ApiOperation> | undefined): string {
  return `${operation?.method} ${operation?.path}`;
}

function overridesOf({ api = {} }: Spoken): ApiOverrides {
  return typeof api === 'string' ? { profile: api } : api;
}

/** The profile that the overrides apply to. It is empty for a custom .proto. */
function changedProfile(manifest: Spoken, usual: ApiProfile): ApiProfile {
  const options = usual.options === undefined ? {} : { options: usual.options };
  const { proto } = manifest;
  if (proto !== undefined) return { name: proto, operations: {}, isOwnProto: true, ...options };
  const { profile: name } = overridesOf(manifest);
  const named = name === undefined ? undefined : namedProfiles[name];
  return named === undefined ? usual : { ...named, ...options };
}

function baseOperation(profile: ApiProfile, kind: string): Partial<ApiOperation> | undefined {
  const usual = isKind(kind) ? profile.operations[kind] : undefined;
  return profile.isOwnProto === true ? { method: 'POST' } : usual;
}

/** One message for each problem in `api`. */
export function apiProblems(model: NodeModel, manifest: Spoken): readonly string[] {
  const overrides = overridesOf(manifest);
  const { proto, transport } = manifest;
  if (proto === undefined && transport === 'grpc') return grpcProblems(overrides);
  if (overrides.profile !== undefined && !Object.hasOwn(namedProfiles, overrides.profile))
    return [
      `api ${overrides.profile} is unknown; ${nearestOf(overrides.profile, Object.keys(namedProfiles))}`,
    ];
  const profile = changedProfile(manifest, apiProfileOf(model, optionsOf(model, manifest)));
  const shared = [
    ...Object.keys({ ...profile.contexts, ...overrides.contexts }).map((name) => `context.${name}`),
    ...model.options.map(({ name }) => `option.${name}`),
    'each',
  ];
  return Object.entries(overrides.operations ?? {}).flatMap(([kind, change]) => {
    const where = `api.operations.${kind}`;
    if (!isKind(kind))
      return [`${where} is not a known operation; ${nearestOf(kind, Object.keys(membersOf).filter(isKind))}`];
    const usual = profile.operations[kind];
    const owner = proto ?? overrides.profile ?? model.name;
    const operation = merged(baseOperation(profile, kind), change);
    if (operation === null) return [];
    const known = [...membersOf[kind].flatMap((field) => [field, `-${field}`]), ...shared];
    return [
      ...(['method', 'path'] as const)
        .filter((part) => operation[part] === undefined)
        .map((part) => `${where} needs a "${part}", because ${owner} has no default for this operation`),
      ...unknownFields([operation.path ?? '', operation.body ?? null], known).map(
        (name) => `${where} has an unknown placeholder {${name}}; ${nearestOf(name, known)}`,
      ),
      ...missingPlaceholders(kind, usual, operation).map(
        (name) => `${where} must use {${name}} in its path or body; otherwise the program never receives it`,
      ),
      ...(answering.has(kind) && operation.result === undefined
        ? [
            `${where} needs "result": the response field that holds the result, such as "value", or "" for the whole body`,
          ]
        : []),
    ];
  });
}

/** The options determine which operations a model has. Invalid options are reported elsewhere and ignored here. */
function optionsOf(model: NodeModel, { options = {} }: Spoken): OptionValues {
  const sound = Object.entries(options).filter(([name, value]) => {
    const spec = model.options.find((option) => option.name === name);
    return spec !== undefined && (spec.type !== 'choice' || spec.choices.includes(String(value)));
  });
  return { ...defaultOptions(model), ...Object.fromEntries(sound) };
}

/** Without `proto`, the service is defined by kv.proto, so operations can be removed but not changed. */
function grpcProblems({
  profile,
  operations = {},
  contexts,
  leader,
  values,
}: ApiOverrides): readonly string[] {
  const parts = { profile, contexts, leader, values, ...prefixed('operations', operations) };
  return Object.entries(parts)
    .filter(([, part]) => part !== undefined && part !== null)
    .map(
      ([name]) =>
        `api.${name} applies only to HTTP. Over gRPC you can set an operation to null to remove it, or set "proto" to use your own service`,
    );
}

function prefixed(prefix: string, fields: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${prefix}.${name}`, value]));
}

function isKind(kind: string): kind is ActionKind {
  return Object.hasOwn(membersOf, kind) && kind !== 'call';
}

/** Merges field by field and drops nulls. A `txn.…` result path is inherited only if the route is unchanged. */
function merged(
  usual: Partial<ApiOperation> | undefined,
  change: OperationOverride | null,
): Partial<ApiOperation> | null {
  if (change === null) return null;
  const { path = usual?.path } = change;
  const { result, ...rest } = usual ?? {};
  const isElsewhere = result?.startsWith('txn.') === true && path !== usual?.path;
  const all = { ...(isElsewhere ? rest : usual), ...change };
  return Object.fromEntries(Object.entries(all).filter(([, part]) => part !== null));
}

/** The required placeholders that the request lacks. A placeholder that the base profile omits is not required. */
function missingPlaceholders(
  kind: ActionKind,
  usual: ApiOperation | undefined,
  operation: Partial<ApiOperation>,
): readonly string[] {
  const needed = membersOf[kind].filter(
    (field) => !optionalFields.has(`${kind} ${field}`) && (usual === undefined || says(usual, field)),
  );
  return needed.filter((field) => !says(operation, field));
}

function says({ path = '', body = null }: Partial<ApiOperation>, field: string): boolean {
  const template = JSON.stringify([path, body]);
  return ['', '-', 'each '].some((sign) => template.includes(`{${sign}${field}}`));
}

function unknownFields(template: Json, known: readonly string[]): readonly string[] {
  const names = [...JSON.stringify(template).matchAll(/\{(-?[A-Za-z][\w.]*)\}/g)].map(
    ([, name = '']) => name,
  );
  return [...new Set(names)].filter((name) => !known.includes(name));
}

function nearestOf(name: string, known: readonly string[]): string {
  const nearest = closest(name, known);
  return nearest === null ? `expected one of ${known.join(', ')}` : `did you mean ${nearest}?`;
}
