/** Operations of the key–value machine, short enough for the label of a message. */
import { valueText } from '../kernel/notation.ts';
import { describeOperation } from './describe.ts';
import type { Operation } from './index.ts';
import type { MicroOperation } from './machine.ts';

export function operationText(operation: Operation): string {
  if (operation.type === 'put') return `${operation.key}=${valueText(operation.value)}`;
  return operation.type === 'txn' ? transactionText(operation.txn) : describeOperation(operation);
}

export function transactionText(txn: readonly MicroOperation[]): string {
  return txn
    .map(([kind, key, value]) => `${kind} ${key}${value === null ? '' : ` ${valueText(value)}`}`)
    .join('; ');
}
