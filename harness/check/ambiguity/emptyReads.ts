/** What it means that a read found nothing, which a file does not always say. */
import type { Json } from '../../base/json.ts';
import { message } from '../../contract/messages/index.ts';
import { possibleLifetimes } from '../../history/tables/unmapped.ts';
import { nameOfValue } from '../../specs/describe.ts';
import { operationNames } from '../inferSpec.ts';
import type { CheckInput } from '../input.ts';
import { tableOf } from '../recording.ts';
import { isKeyValue, isNullToken, observes, readsNilOnlyAtFirst, valueFlow } from '../valueFlow.ts';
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
 * collection, it may explain any violation but a read of something that was never stored.
 */
export function* expiringKeys(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec, options, recording } = input;
  const { flags = {} } = options.mapping;
  if (valid || options.ownChecks) return;
  const table = recording.lifetime === undefined ? tableOf(recording) : undefined;
  const column = table && possibleLifetimes(table).find((one) => !Object.hasOwn(flags, one));
  const name = recording.lifetime ?? column;
  if (name === undefined) return;
  const otherwise =
    column === undefined ? message('check.without-field') : mappingFlag({ flags: { ...flags, [name]: {} } });
  const fields = { name, otherwise };
  if (isKeyValue(history, spec) && !operationNames(history).includes('cas')) {
    const lenient = history.readAs({ ...history.reading, nilRead: 'unknown' });
    yield { choice: message('check.lifetime-column', fields), apply: () => ({ ...input, history: lenient }) };
  } else if (!readsGarbage(input)) yield { choice: message('check.lifetime-needs-spec', fields) };
}

/** Whether a register or a collection returned something that was never stored. A weaker guarantee may not mind that. */
function readsGarbage({ history, spec, options }: CheckInput): boolean {
  const isCollection = /^(?:set|stack)$|queue$/.test(spec.name);
  const { guarantee = 'linearizable', mapping } = options;
  if (guarantee !== 'linearizable' || !(isCollection || isKeyValue(history, spec))) return false;
  const { values } = history.events;
  const partsOf = (value: Json): readonly Json[] =>
    Array.isArray(value) ? (value as readonly Json[]) : [value];
  const { written, unwritten } = valueFlow(history, spec);
  const given = [mapping.initial ?? null, ...[...written].map((id) => values.get(id))];
  const stored = new Set(given.flatMap(partsOf).map(nameOfValue));
  // True is the result of `contains`.
  const isGarbage = (part: Json): boolean =>
    part !== true && !isNullToken(part) && !stored.has(nameOfValue(part));
  return unwritten.keys().some((id) => partsOf(values.get(id)).some(isGarbage));
}
