/**
 * The error table of the client API. A `definite` error guarantees that the operation did not and never will take
 * effect. After any other error, the outcome is unknown.
 */

export interface ErrorKind {
  readonly code: number;
  readonly name: string;
  readonly definite: boolean;
  /** The default HTTP status. */
  readonly status: number;
  readonly meaning: string;
}

export const errorKinds = [
  {
    code: 0,
    name: 'timeout',
    definite: false,
    status: 504,
    meaning: 'the outcome is unknown; the operation may still take effect',
  },
  { code: 1, name: 'node-not-found', definite: true, status: 404, meaning: 'no such node' },
  {
    code: 10,
    name: 'not-supported',
    definite: true,
    status: 405,
    meaning: 'this node does not support the operation',
  },
  {
    code: 11,
    name: 'temporarily-unavailable',
    definite: true,
    status: 503,
    meaning: 'temporarily unavailable; the operation had no effect',
  },
  { code: 12, name: 'malformed-request', definite: true, status: 400, meaning: 'the request is invalid' },
  {
    code: 13,
    name: 'crash',
    definite: false,
    status: 500,
    meaning: 'the node failed while it handled the request',
  },
  { code: 14, name: 'abort', definite: true, status: 409, meaning: 'aborted, with no effect' },
  { code: 20, name: 'key-does-not-exist', definite: true, status: 404, meaning: 'no such key' },
  { code: 21, name: 'key-already-exists', definite: true, status: 409, meaning: 'the key exists already' },
  {
    code: 22,
    name: 'precondition-failed',
    definite: true,
    status: 409,
    meaning: 'the key did not have the expected value',
  },
  {
    code: 30,
    name: 'txn-conflict',
    definite: true,
    status: 409,
    meaning: 'the transaction aborted, with no effect',
  },
] as const satisfies readonly ErrorKind[];

export type ErrorName = (typeof errorKinds)[number]['name'];

const byName = new Map<string, ErrorKind>(errorKinds.map((kind) => [kind.name, kind]));
const byCode = new Map<number, ErrorKind>(errorKinds.map((kind) => [kind.code, kind]));

export function errorKind(name: ErrorName): ErrorKind {
  return byName.get(name) as ErrorKind;
}

/** Whether this error code guarantees that the operation had no effect. Unknown codes are indefinite. */
export function isDefinite(code: number): boolean {
  return byCode.get(code)?.definite ?? false;
}
