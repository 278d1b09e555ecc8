/**
 * Checks the `api` mapping against a submission's .proto file by encoding a sample request for each action. The
 * methods and fields must exist and have suitable types.
 */
import protobuf, { type Field, type Method, type Type } from 'protobufjs';
import { closest } from '../../base/closest.ts';
import { toWire } from '../../client/profile.ts';
import type { Action, ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';
import type { Manifest } from '../../contract/submission.ts';
import { ProtoError, readProto, type ProtoMethods } from '../../runtime/wire/protoFile.ts';
import { encodeMessage, fieldNamed, EncodingError } from '../../runtime/wire/protoMessages.ts';
import { effectiveProfile } from './api.ts';

/** Sample values for the fields of actions. */
const samples = {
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
const transferSamples = { from: 'a1', to: 'a2' };

/** One message for each problem. The rest of the manifest may be invalid too. */
export function protoProblems(folder: string, manifest: Manifest): readonly string[] {
  const { proto, api, transport } = manifest;
  if (proto === undefined) return [];
  if (transport === 'http') return ['proto implies gRPC; remove "transport": "http"'];
  if (typeof api === 'string' || api?.profile !== undefined)
    return [
      `api cannot name an HTTP profile when proto is set; map operations to methods instead: ${example}`,
    ];
  const methods = methodsIn(folder, proto);
  if (typeof methods === 'string') return [methods];
  const profile = effectiveProfile(manifest, { name: proto, operations: {} });
  const operations = Object.entries(profile.operations) as [ActionKind, ApiOperation][];
  if (operations.length === 0 && manifest.client === undefined)
    return [
      `api must map operations to the methods of ${proto} (${[...methods.keys()].join(', ')}), for example: ${example}`,
    ];
  return [
    ...(profile.leader === undefined ? [] : ['api.leader applies only to HTTP; remove it']),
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
  // apiProblems reports a missing path.
  if (path === undefined) return [];
  const method = methods.get(path);
  if (method === undefined) return [`.path: ${missingMethod(path, [...methods.keys()])}`];
  const { resolvedRequestType: request, resolvedResponseType: response } = method;
  if (request === null || response === null) return [];
  if (isStream(method)) return [`.path: ${path} is a streaming method; only unary methods are supported`];
  return [
    ...messageProblems(profile, kind, request).map((problem) => `.body: ${problem}`),
    ...(result === undefined ? [] : resultProblems(response, kind, result)).map(
      (problem) => `.result: ${problem}`,
    ),
    ...[...Object.values(answers).flatMap((fields) => Object.keys(fields)), ...(siblings ? [siblings] : [])]
      .map((field) => fieldAt(response, field))
      .flatMap((found) => (typeof found === 'string' ? [`: ${found}`] : [])),
    ...(statuses === undefined
      ? []
      : ['.statuses applies only to HTTP; use "answers" to classify gRPC responses']),
  ];
}

function isStream({ requestStream, responseStream }: Method): boolean {
  return requestStream === true || responseStream === true;
}

function missingMethod(path: string, paths: readonly string[]): string {
  const name = (fullPath: string): string => fullPath.slice(fullPath.lastIndexOf('/'));
  const nearest = paths.find((other) => name(other) === name(path)) ?? closest(path, paths);
  const hint = nearest === null ? '' : ` (did you mean ${nearest}?)`;
  return `there is no method ${path}${hint}; available methods: ${paths.join(', ')}`;
}

/** Why a sample action of this kind cannot be encoded. */
function messageProblems(profile: ApiProfile, kind: ActionKind, request: Type): readonly string[] {
  const action = { ...samples, ...(kind === 'transfer' && transferSamples), kind } as Action;
  try {
    encodeMessage(request, toWire(profile, action).body ?? {});
    return [];
  } catch (error) {
    if (error instanceof EncodingError) return error.problems;
    throw error;
  }
}

/** Operations that return a previously written value. */
const returnsWrittenValue: ReadonlySet<ActionKind> = new Set(['read', 'dequeue']);

function resultProblems(response: Type, kind: ActionKind, result: string): readonly string[] {
  const field = result === '' ? null : fieldAt(response, result);
  if (typeof field === 'string') return [field];
  if (!returnsWrittenValue.has(kind)) return [];
  if (field === null) return [`must name one field of ${response.name}, not the whole message`];
  const canHoldValue = field.type !== 'bool' && field.resolvedType === null;
  return canHoldValue ? [] : [`${result} has type ${field.type}, which cannot hold a written value`];
}

/** The field at a dotted path, or an error message. */
function fieldAt(type: Type, path: string): Field | string {
  const [name = '', ...rest] = path.split('.');
  const field = fieldNamed(type, name);
  if (typeof field === 'string') return field;
  const inner = field.repeated || field.map ? rest.slice(1) : rest;
  if (inner.length === 0) return field;
  if (field.resolvedType instanceof protobuf.Type) return fieldAt(field.resolvedType, inner.join('.'));
  return `${name} has type ${field.type}, which has no field ${inner.join('.')}`;
}
