/** A flat representation of operations, for the reference implementations of the object checkers. */
import { operationsOf, type Op, type Operation } from '../../../../harness/contract/event.ts';
import type { Json } from '../../../../harness/base/json.ts';

/** An invocation merged with its completion. */
export interface OpRecord {
  readonly f: string;
  readonly key: string;
  readonly asked: Json;
  /** The output, or undefined if the operation did not succeed. */
  readonly answer: Json | undefined;
  readonly start: number;
  /** Infinity when open. */
  readonly end: number;
  /** The index of its last event, of any type. */
  readonly last: number;
  readonly isOk: boolean;
  readonly process: Op['process'];
  readonly node: string;
}

/** The operations that did not fail, and those that did. */
export function recordsOf(history: readonly Op[]): { records: OpRecord[]; failed: OpRecord[] } {
  const all = operationsOf(history).map((operation) => ({ operation, record: recordOf(operation) }));
  const didFail = ({ completion }: Operation): boolean => completion?.type === 'fail';
  return {
    records: all.filter(({ operation }) => !didFail(operation)).map(({ record }) => record),
    failed: all.filter(({ operation }) => didFail(operation)).map(({ record }) => record),
  };
}

function recordOf({ invocation, completion }: Operation): OpRecord {
  const isOk = completion?.type === 'ok';
  return {
    f: invocation.f,
    key: invocation.key ?? '',
    asked: invocation.value,
    answer: isOk ? completion.value : undefined,
    start: invocation.index,
    end: isOk ? completion.index : Infinity,
    last: completion?.index ?? invocation.index,
    isOk,
    process: invocation.process,
    node: completion?.node ?? invocation.node ?? '',
  };
}

export const keysOf = (records: readonly OpRecord[]): string[] => [...new Set(records.map(({ key }) => key))];
export const same = (a: Json | undefined, b: Json | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);
export const elementsOf = (answer: Json | undefined): readonly Json[] =>
  Array.isArray(answer) ? (answer as readonly Json[]) : [];

/** The values that a register operation read and wrote, each omitted if there is none. */
export function valuesOf({ f, asked, answer, isOk }: OpRecord): { saw?: Json; left?: Json } {
  const normalize = (value: Json): Json => (value === '' ? null : value);
  if (f === 'read' || f === 'get') return isOk ? { saw: normalize(answer ?? null) } : {};
  if (f === 'write' || f === 'put') return { left: normalize(asked) };
  if (f === 'delete') return { left: null };
  const [from = null, to = null] = asked as readonly Json[];
  if (isOk && answer === false) return {};
  if (same(from, to)) return isOk ? { saw: from } : {};
  return { saw: from, left: to };
}

export const isSiblings = (answer: Json | undefined): answer is { readonly values: readonly Json[] } =>
  typeof answer === 'object' && answer !== null && 'values' in answer;
