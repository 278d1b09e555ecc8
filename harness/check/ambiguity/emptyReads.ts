/** What it means that a read found nothing, which a file does not always say. */
import { message } from '../../contract/messages/index.ts';
import { possibleLifetimes } from '../../history/tables/unmapped.ts';
import { operationNames } from '../inferSpec.ts';
import type { CheckInput } from '../input.ts';
import { tableOf } from '../recording.ts';
import { isKeyValue, observes, readsNilOnlyAtFirst } from '../valueFlow.ts';
import { mappingFlag, type Alternative } from './alternatives.ts';

/** Knossos ignores a read of nil, but Jepsen's formats also hold histories in which nil is an empty key. */
export function* nilReads(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec, options, recording, plan } = input;
  const isStated = options.reading.nilRead !== undefined || recording.isForKnossos === true;
  if (!valid || isStated || spec.accesses === undefined || history.reading.nilRead !== 'unknown') return;
  const strict = history.readAs({ ...history.reading, nilRead: 'value' });
  const isPlain = options.mapping.initial === undefined && plan.levels.join() === 'linearizable';
  if ((isPlain && readsNilOnlyAtFirst(strict, spec)) || !observes(strict, spec, null)) return;
  yield { choice: message('check.nil-reads'), apply: () => ({ ...input, history: strict }) };
}

/**
 * No built-in spec lets data expire. With only reads and writes, expiry can explain nothing but empty reads. With a cas, a lock or a
 * collection, it may explain any violation.
 */
export function* expiringKeys(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec, options, recording } = input;
  const { flags = {} } = options.mapping;
  const table = valid || options.ownChecks ? undefined : tableOf(recording);
  const name = table && possibleLifetimes(table).find((column) => !Object.hasOwn(flags, column));
  if (name === undefined) return;
  const choice = message('check.lifetime-column', {
    name,
    otherwise: mappingFlag({ flags: { ...flags, [name]: {} } }),
  });
  const isPlain = isKeyValue(history, spec) && !operationNames(history).includes('cas');
  const lenient = history.readAs({ ...history.reading, nilRead: 'unknown' });
  yield { choice, ...(isPlain && { apply: () => ({ ...input, history: lenient }) }) };
}
