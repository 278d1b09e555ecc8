/**
 * Holds what submission.json says of a protocol of its own against the .proto: whether there are such methods and fields,
 * and whether they can carry what clients do. For that a message is made as in a run.
 */
import protobuf, { type Field, type Method, type Type } from 'protobufjs';
import { closest } from '../../../nodes/kernel/options.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { toWire } from '../../client/profile.ts';
import type { Action, ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';
import type { Manifest } from '../../contract/submission.ts';
import { ProtoError, readProto, type ProtoMethods } from '../../runtime/process/protoFile.ts';
import { encoded, fieldNamed, EncodingError } from '../../runtime/process/protoMessages.ts';
import { spokenProfile } from './api.ts';

/** What actions hold, by the names of their fields. */
const samples: Readonly<Record<string, Json>> = {
  key: 'k1',
  value: 1,
  from: 1,
  to: 2,
  txn: [['r', 'k1', null]],
  element: 1,
  amount: 1,
  owner: 1,
  accounts: ['a1', 'a2'],
  balance: 100,
  quantity: 1,
  region: 'r1',
};
const ofTransfer = { from: 'a1', to: 'a2' };

/** What is wrong, a phrase each. The rest of the manifest may have problems, too. */
export function protoProblems(folder: string, manifest: Manifest): readonly string[] {
  const { proto, api, transport } = manifest;
  if (proto === undefined) return [];
  if (transport === 'http') return ['proto is a protocol over grpc; leave out "transport": "http"'];
  if (typeof api === 'string' || api?.profile !== undefined)
    return [`api names a profile of http; with a .proto it maps operations to methods: ${example}`];
  const methods = methodsIn(folder, proto);
  if (typeof methods === 'string') return [methods];
  const profile = spokenProfile(manifest, { name: proto, operations: {} });
  const operations = Object.entries(profile.operations) as [ActionKind, ApiOperation][];
  if (operations.length === 0)
    return [
      `api maps no operation to a method of ${proto}, which has ${[...methods.keys()].join(', ')}: ${example}`,
    ];
  return [
    ...(profile.leader === undefined ? [] : ['api.leader applies to http; leave it out']),
    ...operations.flatMap(([kind, operation]) => {
      const problems = operationProblems(profile, kind, operation, methods);
      return problems.map((problem) => `api.operations.${kind}${problem}`);
    }),
  ];
}

const example =
  '{ "operations": { "read": { "path": "/package.Service/Method", "body": { "field": "{key}" }, "result": "field" } } }';

function methodsIn(folder: string, proto: string): ProtoMethods | string {
  try {
    const methods = readProto(folder, proto);
    return methods.size === 0 ? `proto: ${proto} has no service with methods` : methods;
  } catch (error) {
    if (error instanceof ProtoError) return `proto: ${error.message}`;
    throw error;
  }
}

function operationProblems(
  profile: ApiProfile,
  kind: ActionKind,
  operation: ApiOperation,
  methods: ProtoMethods,
): readonly string[] {
  const { path, result, siblings, statuses, answers = {} } = operation;
  // Whoever left it out is told already.
  if (path === undefined) return [];
  const method = methods.get(path);
  if (method === undefined) return [`.path: ${missingMethod(path, [...methods.keys()])}`];
  const { resolvedRequestType: request, resolvedResponseType: response } = method;
  if (request === null || response === null) return [];
  if (isStream(method)) return [`.path: ${path} is a stream; clients ask once and get one answer`];
  return [
    ...messageProblems(profile, kind, request).map((problem) => `.body: ${problem}`),
    ...(result === undefined ? [] : resultProblems(response, kind, result)).map(
      (problem) => `.result: ${problem}`,
    ),
    ...[...Object.values(answers).flatMap((members) => Object.keys(members)), ...(siblings ? [siblings] : [])]
      .map((member) => fieldAt(response, member))
      .flatMap((found) => (typeof found === 'string' ? [`: ${found}`] : [])),
    ...(statuses === undefined
      ? []
      : ['.statuses: these are of http; say in "answers" what an answer means']),
  ];
}

function isStream({ requestStream, responseStream }: Method): boolean {
  return requestStream === true || responseStream === true;
}

function missingMethod(path: string, paths: readonly string[]): string {
  const name = (of: string): string => of.slice(of.lastIndexOf('/'));
  const nearest = paths.find((other) => name(other) === name(path)) ?? closest(path, paths);
  const hint = nearest === null ? '' : ` (did you mean ${nearest}?)`;
  return `there is no method ${path}${hint}; there are ${paths.join(', ')}`;
}

/** What keeps a message from saying what such an action is about. */
function messageProblems(profile: ApiProfile, kind: ActionKind, request: Type): readonly string[] {
  const action = { ...samples, ...(kind === 'transfer' && ofTransfer), kind } as unknown as Action;
  try {
    encoded(request, toWire(profile, action).body ?? {});
    return [];
  } catch (error) {
    if (error instanceof EncodingError) return error.problems;
    throw error;
  }
}

/** These give back what was written. */
const returning: ReadonlySet<ActionKind> = new Set(['read', 'dequeue']);

function resultProblems(response: Type, kind: ActionKind, result: string): readonly string[] {
  const field = result === '' ? null : fieldAt(response, result);
  if (typeof field === 'string') return [field];
  if (!returning.has(kind)) return [];
  if (field === null) return [`it is one of the fields of ${response.name}, not all of them`];
  const holds = field.type !== 'bool' && field.resolvedType === null;
  return holds ? [] : [`${result} is ${field.type}, which cannot hold what was written`];
}

/** The field at a path of names and positions, or what is wrong. */
function fieldAt(type: Type, path: string): Field | string {
  const [name = '', ...rest] = path.split('.');
  const field = fieldNamed(type, name);
  if (typeof field === 'string') return field;
  const inner = field.repeated || field.map ? rest.slice(1) : rest;
  if (inner.length === 0) return field;
  if (field.resolvedType instanceof protobuf.Type) return fieldAt(field.resolvedType, inner.join('.'));
  return `${name} is ${field.type} and has no ${inner.join('.')}`;
}
