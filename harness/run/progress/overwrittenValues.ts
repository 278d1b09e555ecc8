/** Finds the values that a register can no longer have, if all its writes pass through one log. */
import { operationsOf, type Op, type Operation } from '../../contract/event.ts';
import { nameOfValue } from '../../specs/describe.ts';
import { casOf } from '../../specs/register.ts';

/** For each key with an acknowledged update, in order of first use. The values are given by `nameOfValue`. */
export function overwrittenValues(history: readonly Op[]): ReadonlyMap<string, ReadonlySet<string>> {
  const updates = new Map<string, Operation[]>();
  for (const operation of operationsOf(history)) {
    const { f, key } = operation.invocation;
    if (key === undefined || f === 'read' || operation.completion?.type === 'fail') continue;
    if (!updates.has(key)) updates.set(key, []);
    updates.get(key)!.push(operation);
  }
  const overwritten = new Map<string, ReadonlySet<string>>();
  for (const [key, all] of updates) {
    const last = all.findLast(({ completion }) => completion?.type === 'ok');
    if (last === undefined) continue;
    // An update without a known outcome may take effect at any time.
    const mayBeLatest = ({ completion }: Operation): boolean =>
      completion?.type !== 'ok' || completion.index > last.invocation.index;
    const values = new Set([nameOfValue(null), ...all.map(writtenBy)]);
    for (const update of all.filter(mayBeLatest)) values.delete(writtenBy(update));
    overwritten.set(key, values);
  }
  return overwritten;
}

function writtenBy({ invocation: { f, value } }: Operation): string {
  return nameOfValue(f === 'cas' ? casOf(value)[1] : value);
}
