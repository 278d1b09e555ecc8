/**
 * Normalizes responses to the forms that the specs expect: `EMPTY` from an empty queue, `denied` from a held lock, or
 * `a, b` for a list.
 */
import { isObject, type Json } from '../base/json.ts';
import { exactString, plainText } from '../text/exactJson.ts';
import { ownerLock, reentrantLock } from '../specs/ownerLock.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { invokeType, okType } from './columns/events.ts';
import { History } from './columns/history.ts';
import { noName, nullId } from './columns/interner.ts';
import { okOutcome } from './columns/operations.ts';
import { valueOfCell } from './tables/cells.ts';
import { joinedParts } from './parts.ts';
import { booleanOf } from './resultWords.ts';

/** Normalizes a response, or returns it unchanged. `isElement` tests whether a value was ever added to an object. */
type Normalizer = (response: Json, isElement: (value: Json) => boolean) => Json;

const emptiness = /^(?:(?:\w+ )?(?:is )?empty|nil|none|null|nothing|undefined)$/i;

const identity: Normalizer = (value) => value;
const asBoolean: Normalizer = (response) => booleanOf(response) ?? response;
/** Redis and C return 1 and 0. */
const asMembership: Normalizer = (response, isElement) =>
  response === 1 || response === 0 ? response === 1 : asBoolean(response, isElement);
/**
 * `100.00`, or `1,5` as most European spreadsheets write it. `1,500` may have a thousands separator, so it does not
 * match.
 */
const decimal = /^(?!-?[1-9]\d{0,2}[.,]\d{3}$)-?\d+[.,]\d+$/;
const asAmount: Normalizer = (value, isElement) =>
  typeof value === 'string' && decimal.test(value)
    ? Number(value.replace(',', '.'))
    : asBoolean(value, isElement);
/** Tables do not distinguish 12 from "12", but values that are appended to must be strings. */
const asText: Normalizer = (value) =>
  typeof value === 'number' || typeof value === 'string' ? exactString(plainText(value)) : value;
const asDequeued: Normalizer = (response, isElement) =>
  typeof response === 'string' && emptiness.test(response) && !isElement(response) ? null : response;
/** Splits text into a list only if every part is an element, because elements may contain commas and spaces. */
const asList: Normalizer = (response, isElement) => {
  // An empty set, `{}`, parses as an empty JSON object.
  if (isObject(response) && Object.keys(response).length === 0) return [];
  if (response === null || typeof response === 'object') return response;
  if (isElement(response)) return [response];
  // Python prints set() and {'a', 'b'}.
  const inside = String(response).replace(/^(?:set\(|[[({])\s*|\s*[\])}]$/g, '');
  if (inside === '' && response !== '') return [];
  const parts = inside.split(/\s*[,;|]\s*|\s+/).map((part) => valueOfCell(part.replace(/^'([^']*)'$/, '$1')));
  return parts.every(isElement) ? parts : response;
};

/** Assembles a compound value whose parts have different names from those in the specs. */
const joined =
  (f: string, otherwise: Normalizer): Normalizer =>
  (value, isElement) =>
    (isObject(value) ? joinedParts(f, value) : undefined) ?? otherwise(value, isElement);

interface OperationRule {
  readonly meaning: Normalizer;
  /** Set if the input needs normalizing too. */
  readonly ofInput?: Normalizer;
  /** The operation that adds elements to this kind of object. */
  readonly put?: string;
}

const rules: Readonly<Record<string, OperationRule>> = {
  ...Object.fromEntries(['acquire', 'release', 'sell'].map((f) => [f, { meaning: asBoolean }])),
  contains: { meaning: asMembership },
  ...Object.fromEntries(
    ['cas', 'transfer'].map((f) => [f, { meaning: joined(f, asBoolean), ofInput: joined(f, identity) }]),
  ),
  leader: { meaning: joined('leader', identity) },
  dequeue: { meaning: asDequeued, put: 'enqueue' },
  pop: { meaning: asDequeued, put: 'push' },
};
const counterSpecs: ReadonlySet<string> = new Set([
  ...['counter', 'bounded-counter', 'summing-counter', 'inventory'],
]);
const readAsLists: Readonly<Record<string, string>> = {
  set: 'add',
  append: 'append',
  'write-order': 'write',
};

/**
 * In a log history where every send merely echoes its message, replaces those results with null, since they are not
 * offsets.
 */
function withoutEchoes(history: History): History {
  const { operations, events } = history;
  const send = events.fNames.find('send');
  const sent = [...operations.f.keys()].filter(
    (row) => operations.f[row] === send && operations.outcome[row] === okOutcome,
  );
  if (sent.length === 0 || sent.some((row) => operations.output[row] !== operations.input[row]))
    return history;
  const value = Int32Array.from(events.value);
  for (const row of sent) value[operations.completion[row] ?? 0] = nullId;
  return new History({ ...events, value }, history.reading);
}

/** Knossos copies a read's result into its invocation, where it would be described as an argument. */
function withoutForeseenResults(history: History, spec: SequentialSpec): History {
  const { events } = history;
  const reads = spec.operations.flatMap(({ f, invoked }) =>
    invoked === 'null' ? [events.fNames.find(f)] : [],
  );
  const hasValue = (id: number, index: number): boolean =>
    id !== nullId && events.type[index] === invokeType && reads.includes(events.f[index] ?? 0);
  if (!events.value.some(hasValue)) return history;
  const { length, start, input, output, outcome } = history.operations;
  const value = Int32Array.from(events.value);
  for (let row = 0; row < length; row++) {
    const [id, index] = [input[row] ?? nullId, start[row] ?? 0];
    if (outcome[row] === okOutcome && output[row] === id && hasValue(id, index)) value[index] = nullId;
  }
  return new History({ ...events, value }, history.reading);
}

/** In a lock history, adds the owner to responses that lack one: the name in the request, or else the process. */
function withOwners(history: History): History {
  const { operations, events } = history;
  const value = Int32Array.from(events.value);
  for (const [row, id] of operations.output.entries()) {
    const response = asBoolean(events.values.get(id), () => false);
    if (operations.outcome[row] !== okOutcome || isObject(response)) continue;
    const named = events.values.get(operations.input[row] ?? nullId);
    const owner = named ?? events.processes.processOf(operations.process[row] ?? 0);
    value[operations.completion[row] ?? 0] = events.values.idOf(response === false ? false : { owner });
  }
  return new History({ ...events, value }, history.reading);
}

/** Converts a history's responses to the forms that the spec expects. O(events). */
export function normalizeOutputs(recorded: History, spec: SequentialSpec): History {
  const history = withoutForeseenResults(recorded, spec);
  if (spec.name === 'log') return withoutEchoes(history);
  if (spec.name === ownerLock.name || spec.name === reentrantLock.name) return withOwners(history);
  const { events } = history;
  const { fNames, f, type, value, values } = events;
  const put = Object.hasOwn(readAsLists, spec.name) ? readAsLists[spec.name] : undefined;
  const ruleOf = Array.from({ length: fNames.size }, (_, id): OperationRule | undefined => {
    const name = fNames.get(id);
    if (spec.name === 'kv' && fNames.find('append') !== noName) return { meaning: asText, ofInput: asText };
    if (counterSpecs.has(spec.name)) return { meaning: asAmount, ofInput: asAmount };
    if (put !== undefined && name === 'read') return { meaning: asList, put };
    const isInSpec = spec.operations.some((operation) => operation.f === name);
    return isInSpec && Object.hasOwn(rules, name) ? rules[name] : undefined;
  });
  if (!ruleOf.some((one) => one !== undefined)) return history;
  const elements = new Map<string | undefined, Set<number>>();
  for (const name of new Set(ruleOf.map((one) => one?.put))) {
    const id = name === undefined ? noName : fNames.find(name);
    elements.set(name, new Set(value.filter((_, index) => f[index] === id && type[index] === invokeType)));
  }
  /** Caches the normalized value ids, separately for the inputs and outputs of each operation. */
  const known = Array.from({ length: 2 * fNames.size }, () => new Map<number, number>());
  let hasChanged = false;
  const normalized = value.map((id, index) => {
    const rule = ruleOf[f[index] ?? 0];
    const isOutput = type[index] === okType;
    const normalize = isOutput ? rule?.meaning : rule?.ofInput;
    const ids = known[2 * (f[index] ?? 0) + Number(isOutput)];
    if (rule === undefined || normalize === undefined || ids === undefined) return id;
    let normalizedId = ids.get(id);
    if (normalizedId === undefined) {
      const isElement = (one: Json): boolean => elements.get(rule.put)?.has(values.idOf(one)) === true;
      const response = values.get(id);
      const meaning = normalize(response, isElement);
      ids.set(id, (normalizedId = meaning === response ? id : values.idOf(meaning)));
    }
    hasChanged ||= normalizedId !== id;
    return normalizedId;
  });
  return hasChanged ? new History({ ...events, value: normalized }, history.reading) : history;
}
