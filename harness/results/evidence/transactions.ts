/** The evidence that transactions both read and wrote. They share one name, so counting by kind cannot show that. */
import type { Json } from '../../base/json.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome, openOutcome } from '../../history/columns/operations.ts';
import { causeOf, quoted } from './errors.ts';

type Micro = readonly Json[];

const isRead = ([f]: Micro): boolean => f === 'r';
const sawData = (micro: Micro): boolean =>
  isRead(micro) && !['null', '[]'].includes(JSON.stringify(micro[2] ?? null));

/** The micro-operations in a transaction's argument or result. */
export function microsOf(value: Json): readonly Micro[] {
  return Array.isArray(value)
    ? (value as readonly Json[]).filter((one): one is Micro => Array.isArray(one))
    : [];
}

/** Usually ends after the first few operations; at worst O(micro-operations). */
export function transactionGap(history: History): Gap | undefined {
  const { operations, events } = history;
  const txn = events.fNames.find('txn');
  const failed = { read: [] as number[], write: [] as number[] };
  const succeeded = { read: false, write: false };
  let [mayHaveWritten, hasSeenData] = [false, false];
  for (let row = 0; row < operations.length && !(succeeded.read && succeeded.write); row++) {
    if (operations.f[row] !== txn) continue;
    const isOk = operations.outcome[row] === okOutcome;
    const micros = microsOf(events.values.get(isOk ? operations.output[row]! : operations.input[row]!));
    for (const role of new Set(micros.map((micro) => (isRead(micro) ? 'read' : 'write')))) {
      if (isOk) succeeded[role] = true;
      else failed[role].push(row);
      mayHaveWritten ||= role === 'write' && operations.outcome[row] === openOutcome;
    }
    hasSeenData ||= isOk && micros.some(sawData);
  }
  // A write with an unknown outcome is tested by a read that returns data.
  succeeded.write ||= mayHaveWritten && hasSeenData;
  const role = (['write', 'read'] as const).find((one) => !succeeded[one] && failed[one].length > 0);
  if (role === undefined) return undefined;
  const cause = causeOf(history, failed[role]);
  const text = message('no-transaction', { role, cause: quoted(cause) });
  return withCoded({ code: 'no-success', text, operations: [role], ...cause });
}
