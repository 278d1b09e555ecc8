/**
 * What a submission says of its API, where that differs from the profile of its model, or from another that it names:
 * operation by operation, and in an operation part by part. `null` takes away an operation that the program does not have,
 * or a part of one. A program with a .proto of its own says all of it (protoProblems.ts holds that against the file). Pure.
 */
import type { NodeModel, OptionValues } from '../../../nodes/kernel/model.ts';
import { closest, defaultOptions } from '../../../nodes/kernel/options.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { apiProfileOf, namedProfiles } from '../../client/profiles/index.ts';
import type { ApiOverrides, Manifest, OperationOverride } from '../../contract/submission.ts';
import { membersOf, type ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';

/** These answer what is there: without a result all answers would be that nothing is. */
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
/** The other fields are what an operation is about, or does. Balances may be answered of all accounts there are. */
const optionalFields: ReadonlySet<string> = new Set(['restock region', 'sell region', 'balances accounts']);

type Spoken = Pick<Manifest, 'api' | 'proto' | 'transport' | 'options'>;

/**
 * How clients speak to the program: `usual` is the profile of its model. The manifest has no problems. A profile that it
 * names says how requests are spelled, not that programs of this model compare and set, or have a leader.
 */
export function spokenProfile(manifest: Spoken, usual: ApiProfile): ApiProfile {
  const { operations, contexts, leader } = overridesOf(manifest);
  const profile = changedProfile(manifest, usual);
  const { leader: baseLeader = null, ...rest } = profile;
  const asked = leader === undefined ? usual.leader && baseLeader : leader;
  const changes = operations ?? {};
  // What goes by the route of something that it does not have, it does not have either.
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

/** What the submission changes. Of a protocol of its own nobody knows anything before. */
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

/** What is wrong with them, a phrase each. */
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
      return [`${where} is not a kind of operation; ${nearestOf(kind, Object.keys(membersOf))}`];
    const usual = profile.operations[kind];
    const owner = proto ?? overrides.profile ?? model.name;
    const operation = merged(baseOperation(profile, kind), change);
    if (operation === null) return [];
    const known = [...membersOf[kind].flatMap((field) => [field, `-${field}`]), ...shared];
    return [
      ...(['method', 'path'] as const)
        .filter((part) => operation[part] === undefined)
        .map((part) => `${where} has no ${part}, and ${owner} has no such operation to take it from`),
      ...unknownFields([operation.path ?? '', operation.body ?? null], known).map(
        (name) => `${where} has an unknown placeholder {${name}}; ${nearestOf(name, known)}`,
      ),
      ...missingPlaceholders(kind, usual, operation).map(
        (name) =>
          `${where} has {${name}} neither in its path nor in its body, so every ${name} would be the same`,
      ),
      ...(answering.has(kind) && operation.result === undefined
        ? [`${where} does not say where its answer holds the result ("result": "value", or "" for all of it)`]
        : []),
    ];
  });
}

/** Which operations a model has depends on them. Those with a mistake have been named, and count as not given. */
function optionsOf(model: NodeModel, { options = {} }: Spoken): OptionValues {
  const sound = Object.entries(options).filter(([name, value]) => {
    const spec = model.options.find((option) => option.name === name);
    return spec !== undefined && (spec.type !== 'choice' || spec.choices.includes(String(value)));
  });
  return { ...defaultOptions(model), ...Object.fromEntries(sound) };
}

/** Over gRPC the service is that of kv.proto: a program may lack a part of it, and cannot spell it otherwise. */
function grpcProblems({ profile, operations = {}, contexts, leader }: ApiOverrides): readonly string[] {
  const parts = { profile, contexts, leader, ...prefixed('operations', operations) };
  return Object.entries(parts)
    .filter(([, part]) => part !== undefined && part !== null)
    .map(
      ([name]) =>
        `api.${name} applies to http; over grpc an operation can only be removed (null), unless "proto" names a protocol of its own`,
    );
}

function prefixed(prefix: string, fields: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${prefix}.${name}`, value]));
}

function isKind(kind: string): kind is ActionKind {
  return Object.hasOwn(membersOf, kind);
}

/** Part by part; what is null is left out. A place within the steps of a transaction is one at that route alone. */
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

/** What the operation is about, and its request does not say; where the model does not say it either, it need not. */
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
  return nearest === null ? `there are ${known.join(', ')}` : `did you mean ${nearest}?`;
}
