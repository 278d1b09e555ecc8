/** Formats the operations of the state machines for invariant violations. */
import { assertNever } from '../../harness/base/assert.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Operation } from './index.ts';
import type { Serial } from './sessions.ts';
import type { SqlStatement } from './sql/sqlMachine.ts';

function show(value: Json): string {
  return JSON.stringify(value);
}

/** `put x=1 #c3/7`: the operation, and its client's serial number if it has one. */
export function describeCommand({ operation, serial }: { operation: Operation; serial?: Serial }): string {
  return describeOperation(operation) + (serial ? ` #${serial.client}/${serial.number}` : '');
}

export function describeOperation(operation: Operation): string {
  switch (operation.type) {
    case 'put':
      return `put ${operation.key}=${show(operation.value)}`;
    case 'delete':
      return `delete ${operation.key}`;
    case 'cas':
      return `cas ${operation.key} ${show(operation.from)}→${show(operation.to)}`;
    case 'txn':
      return `txn ${show(operation.txn)}`;
    case 'sql':
      return `sql ${operation.statements.map(describeStatement).join('; ')}`;
    default:
      return assertNever(operation);
  }
}

function describeStatement({ sql, params }: SqlStatement): string {
  return params === undefined ? sql : `${sql} ${show(params)}`;
}
