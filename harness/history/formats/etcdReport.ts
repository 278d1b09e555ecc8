/**
 * Reads the reports of etcd's robustness tests. Each `client-N/operations.json` is a sequence of Porcupine
 * operations, and the files of all clients form one history for the `etcd` spec.
 *
 * Source: etcd's tests/robustness/report and tests/robustness/model.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fieldsOf, type Json, type JsonObject } from '../../base/json.ts';
import type { EtcdCondition, EtcdOperation } from '../../specs/etcd.ts';
import { defaultReading, infoType, invokeType, okType } from '../columns/events.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { noName } from '../columns/interner.ts';
import { HistoryFileError } from '../historyWriter.ts';
import { withPossibleRevisions } from './etcdRevisions.ts';
import { withBytesOf, type OnBytes } from './fileBytes.ts';
import type { HistoryFormat, HistoryRead } from './format.ts';
import { objectsOfJson } from './json.ts';
import { sortedByTime } from './timeOrder.ts';
import { Unchecked } from './unchecked.ts';

/** The operations files of the report in this folder; none if it is not a report. */
export function clientFilesIn(folder: string, file = 'operations.json'): string[] {
  return readdirSync(folder)
    .filter((name) => /^client-\d+$/.test(name))
    .sort()
    .map((name) => join(folder, name, file))
    .filter((path) => existsSync(path));
}

function readReport(file: string, onBytes?: OnBytes): HistoryRead {
  const isInReport =
    basename(file) === 'operations.json' && /^client-\d+$/.test(basename(resolve(file, '..')));
  const files = isInReport ? clientFilesIn(join(dirname(file), '..')) : [file];
  const builder = new HistoryBuilder();
  const lines: number[] = [];
  const warnings = isInReport
    ? [`${file}: the operations of all ${files.length} clients were checked together`]
    : [];
  const unchecked = new Unchecked();
  const watches = isInReport ? clientFilesIn(join(dirname(file), '..'), 'watch.json').length : 0;
  if (watches > 0) unchecked.add(`the watches of ${watches} ${watches === 1 ? 'client' : 'clients'}`);
  for (const each of files)
    withBytesOf(
      each,
      (source) => {
        for (const { line, fields } of objectsOfJson(each, source, warnings)) {
          const problem = append(builder, fields, unchecked);
          if (problem !== undefined) throw new HistoryFileError(each, line, problem);
          while (lines.length < builder.length) lines.push(line);
        }
      },
      onBytes,
    );
  warnings.push(...unchecked.warnings(file));
  const { origin, history, looser, ...read } = sortedByTime(file, builder.build(), warnings);
  return {
    ...read,
    history: withPossibleRevisions(history),
    ...(looser && { looser: () => withPossibleRevisions(looser()) }),
    startsEmpty: true,
    lineOf: (index) => lines[origin[index] ?? 0] ?? 1,
  };
}

/** Appends the two events of an operation, or returns an error message. */
function append(builder: HistoryBuilder, operation: JsonObject, unchecked: Unchecked): string | undefined {
  const { ClientId: process, Call: call, Return: end } = operation;
  const [input, output] = [fieldsOf(operation['Input']), fieldsOf(operation['Output'])];
  // It changes nothing, and the revision in its response is not linearizable.
  if (input['Type'] === 'defragment') return undefined;
  const request = requestOf(input);
  if (request === undefined)
    return `expected an etcd request, found the type ${JSON.stringify(input['Type'] ?? null)}`;
  const refusal = refusalOf(input, output);
  const error = output['Error'] || (refusal === undefined && output['ClientError']);
  const isPartial = Boolean(output['Persisted'] || output['PartialResponse']);
  if (isPartial) unchecked.add('that a request marked as persisted took effect');
  const isOpen = Boolean(error) || isPartial;
  // etcd sets the return time of some open operations to the largest integer.
  const endNs = typeof end === 'number' ? end : isOpen ? call : undefined;
  if (!Number.isSafeInteger(process) || typeof call !== 'number' || typeof endNs !== 'number' || endNs < call)
    return 'expected ClientId, Call and Return to be numbers, and Return not to precede Call';
  const { values, errors } = builder;
  const [code, f, argument] = [
    builder.processes.codeOf(process as number),
    builder.fNames.idOf(request.f),
    values.idOf(request.value),
  ];
  builder.appendIds(invokeType, code, f, noName, argument, call);
  if (typeof error === 'string' && error !== '') errors.add(builder.length, errors.texts.idOf(error));
  const result = isOpen ? argument : values.idOf(refusal ?? responseOf(input, output));
  builder.appendIds(isOpen ? infoType : okType, code, f, noName, result, endNs);
  return undefined;
}

/** The response of a compaction or a read that etcd refused because of its revision. */
function refusalOf(input: JsonObject, { ClientError: error }: JsonObject): Json | undefined {
  const { Revision: revision } = fieldsOf(input['Compact'] ?? input['Range']);
  if (typeof error !== 'string' || revision === undefined) return undefined;
  if (error.includes('has been compacted')) return { error: 'compacted', revision };
  return error.includes('future rev') ? { error: 'future revision' } : undefined;
}

const listOf = (value: Json | undefined): readonly JsonObject[] =>
  Array.isArray(value) ? (value as readonly Json[]).map((each) => fieldsOf(each)) : [];

/** Go serializes unset fields as zero values. */
function withoutZeros(fields: Partial<JsonObject>): JsonObject {
  const set: Record<string, Json> = {};
  for (const name in fields) {
    const value = fields[name];
    if (value && !(Array.isArray(value) && value.length === 0)) set[name] = value;
  }
  return set;
}

const keyOf = (key: Json | undefined): string => (typeof key === 'string' ? key : '');

/** Long values are recorded as hashes. */
function valueOf(recorded: Json | undefined): Json {
  const { Value: value, Hash: hash } = fieldsOf(recorded);
  return hash ? { hash } : value || null;
}

function requestOf(input: JsonObject): { readonly f: string; readonly value: Json } | undefined {
  const {
    Conditions: when,
    OperationsOnSuccess: success,
    OperationsOnFailure: failure,
  } = fieldsOf(input['Txn']);
  switch (input['Type']) {
    case 'range':
      return { f: 'range', value: rangeOf(input['Range']) };
    case 'txn':
      return {
        f: 'transact',
        value: withoutZeros({
          when: listOf(when).map(conditionOf),
          success: listOf(success).map(operationOf),
          failure: listOf(failure).map(operationOf),
        }),
      };
    case 'leaseGrant':
      return { f: 'grant', value: fieldsOf(input['LeaseGrant'])['LeaseID'] ?? 0 };
    case 'leaseRevoke':
      return { f: 'revoke', value: fieldsOf(input['LeaseRevoke'])['LeaseID'] ?? 0 };
    case 'compact':
      return { f: 'compact', value: fieldsOf(input['Compact'])['Revision'] ?? 0 };
    default:
      return undefined;
  }
}

function rangeOf(range: Json | undefined): { readonly key: string } {
  const { Start: key, End: end, Limit: limit, Revision: revision, KeysOnly: keysOnly } = fieldsOf(range);
  return { key: keyOf(key), ...withoutZeros({ end, limit, revision, keysOnly }) };
}

function conditionOf({
  Key: key,
  ExpectedRevision: revision,
  ExpectedVersion: version,
}: JsonObject): EtcdCondition {
  return { key: keyOf(key), ...withoutZeros({ revision, version }) };
}

function operationOf({ Type: type, Range: range, Put: put, Delete: deleted }: JsonObject): EtcdOperation {
  if (type === 'range-operation') return { get: rangeOf(range) };
  if (type === 'delete-operation') return { delete: keyOf(fieldsOf(deleted)['Key']) };
  const { Key: key, Value: value, LeaseID: lease } = fieldsOf(put);
  return { put: { key: keyOf(key), value: valueOf(value), ...withoutZeros({ lease }) } };
}

function responseOf(
  input: JsonObject,
  { Range: range, Txn: txn, Revision: revision = null }: JsonObject,
): Json {
  if (input['Type'] === 'range') return { ...foundIn(fieldsOf(range)), revision };
  if (input['Type'] === 'compact') return { revision: fieldsOf(input['Compact'])['Revision'] ?? 0 };
  if (input['Type'] !== 'txn') return { revision };
  const { Failure: failed, Results: results } = fieldsOf(txn);
  const operations = listOf(fieldsOf(input['Txn'])[failed ? 'OperationsOnFailure' : 'OperationsOnSuccess']);
  const resultOf = (result: JsonObject, at: number): Json => {
    const type = operations[at]?.['Type'];
    if (type === 'range-operation') return foundIn(result);
    return type === 'delete-operation' ? { deleted: result['Deleted'] ?? 0 } : null;
  };
  return { succeeded: !failed, results: listOf(results).map(resultOf), revision };
}

function foundIn({ KVs: kvs, Count: count = 0 }: JsonObject): JsonObject {
  return {
    // Older reports have no versions.
    kvs: listOf(kvs).map(({ Key: key, Value: value, ModRevision: revision = 0, Version: version }) => [
      keyOf(key),
      valueOf(value),
      revision,
      ...(version === undefined ? [] : [version]),
    ]),
    count,
  };
}

export const etcdReport: HistoryFormat = {
  name: 'etcd-report',
  meaning: "a report of etcd's robustness tests, or one of its client-N/operations.json",
  readings: [{ of: 'operations', reading: defaultReading }],
  recognises: (_, head) =>
    /^\s*\{\s*"ClientId":\s*\d+,\s*"Input":\s*\{\s*"Type":\s*"\w+",\s*"(?:LeaseGrant|Range)":/.test(head),
  read: readReport,
};
