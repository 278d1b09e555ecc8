/**
 * Checks the `api` mapping against a submission's .proto file by encoding a sample request for each action. The
 * methods and fields must exist and have suitable types.
 */
import protobuf, { type Field, type Method, type Type } from 'protobufjs';
import { closest } from '../../base/closest.ts';
import { toWire } from '../../client/profile.ts';
import type { Action, ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';
import { isPhrase, message, phrase, phraseOfError, type Phrase } from '../../contract/messages/index.ts';
import { isAdapted, noModelName, type Manifest } from '../../contract/submission.ts';
import { ProtoError, readProto, type ProtoMethods } from '../../wire/protoFile.ts';
import { entryOf } from '../../wire/protoMaps.ts';
import { encodeMessage, fieldNamed, EncodingError } from '../../wire/protoMessages.ts';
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
export function protoProblems(folder: string, manifest: Manifest): readonly Phrase[] {
  const { proto, api, transport } = manifest;
  if (proto === undefined) return [];
  if (transport === 'http') return [message('proto-with-http')];
  if (typeof api === 'string' || api?.profile !== undefined)
    return [message('proto-with-profile', { example })];
  const methods = methodsIn(folder, proto);
  if (isPhrase(methods)) return [methods];
  const profile = effectiveProfile(manifest, { name: proto, operations: {} });
  const operations = Object.entries(profile.operations) as [ActionKind, ApiOperation][];
  if (operations.length === 0 && !isAdapted(manifest) && manifest.model !== noModelName)
    return [message('proto-unmapped', { proto, methods: [...methods.keys()].join(', '), example })];
  return [
    ...(profile.leader === undefined ? [] : [message('proto-with-leader')]),
    ...operations.flatMap(([kind, operation]) => {
      const problems = operationProblems(profile, kind, operation, methods);
      return problems.map((problem) => phrase`api.operations.${kind}${problem}`);
    }),
  ];
}

const example =
  '{ "operations": { "read": { "path": "/package.Service/Method", "body": { "field": "{key}" }, "result": "field" } } }';

function methodsIn(folder: string, proto: string): ProtoMethods | Phrase {
  try {
    const methods = readProto(folder, proto);
    return methods.size === 0 ? message('no-service', { proto }) : methods;
  } catch (error) {
    if (error instanceof ProtoError) return phrase`proto: ${phraseOfError(error)}`;
    throw error;
  }
}

function operationProblems(
  profile: ApiProfile,
  kind: ActionKind,
  operation: ApiOperation,
  methods: ProtoMethods,
): readonly Phrase[] {
  const { path, result, siblings, statuses, answers = {} } = operation;
  // apiProblems reports a missing path.
  if (path === undefined) return [];
  const method = methods.get(path);
  if (method === undefined) return [phrase`.path: ${missingMethod(path, [...methods.keys()])}`];
  const { resolvedRequestType: request, resolvedResponseType: response } = method;
  if (request === null || response === null) return [];
  if (isStream(method)) return [message('streaming-method', { path })];
  return [
    ...messageProblems(profile, kind, request).map((problem) => phrase`.body: ${problem}`),
    ...(result === undefined ? [] : resultProblems(response, kind, result)).map(
      (problem) => phrase`.result: ${problem}`,
    ),
    ...[...Object.values(answers).flatMap((fields) => Object.keys(fields)), ...(siblings ? [siblings] : [])]
      .map((field) => fieldAt(response, field))
      .flatMap((found) => (isPhrase(found) ? [phrase`: ${found}`] : [])),
    ...(statuses === undefined ? [] : [message('proto-with-statuses')]),
  ];
}

function isStream({ requestStream, responseStream }: Method): boolean {
  return requestStream === true || responseStream === true;
}

function missingMethod(path: string, paths: readonly string[]): Phrase {
  const name = (fullPath: string): string => fullPath.slice(fullPath.lastIndexOf('/'));
  const nearest = paths.find((other) => name(other) === name(path)) ?? closest(path, paths);
  const hint = nearest === null ? '' : message('nearest-name', { nearest });
  return message('no-method', { path, hint, paths: paths.join(', ') });
}

/** Why a sample action of this kind cannot be encoded. */
function messageProblems(profile: ApiProfile, kind: ActionKind, request: Type): readonly Phrase[] {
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

function resultProblems(response: Type, kind: ActionKind, result: string): readonly Phrase[] {
  const field = result === '' ? null : fieldAt(response, result);
  if (isPhrase(field)) return [field];
  if (!returnsWrittenValue.has(kind)) return [];
  if (field === null) return [message('whole-message', { name: response.name })];
  const canHoldValue = field.type !== 'bool' && field.resolvedType === null;
  return canHoldValue ? [] : [message('result-type', { result, type: field.type })];
}

/** The field at a dotted path, or an error message. */
function fieldAt(type: Type, path: string): Field | Phrase {
  const [name = '', ...rest] = path.split('.');
  const named = fieldNamed(type, name);
  if (isPhrase(named)) return named;
  const field = entryOf(named)?.value ?? named;
  const inner = named.repeated ? rest.slice(1) : rest;
  if (inner.length === 0) return field;
  if (field.resolvedType instanceof protobuf.Type) return fieldAt(field.resolvedType, inner.join('.'));
  return message('no-inner-field', { name, type: field.type, inner: inner.join('.') });
}
