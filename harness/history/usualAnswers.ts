/**
 * Normalizes responses to the forms that the specs expect: `EMPTY` from an empty queue, `denied` from a held lock, or
 * `a, b` for a list.
 */
import { isObject, type Json } from '../../nodes/kernel/wire.ts';
import { exactString, plainText } from '../contract/exactJson.ts';
import { ownerLock, reentrantLock } from '../specs/ownerLock.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { invokeType, okType } from './columns/events.ts';
import { History } from './columns/history.ts';
import { noName, nullId } from './columns/interner.ts';
import { okOutcome } from './columns/operations.ts';
import { valueOfCell } from './tables/cells.ts';
import { joinedParts } from './parts.ts';

/** Normalizes a response, or returns it unchanged. `isElement` tests whether a value was ever added to an object. */
type Meaning = (answer: Json, isElement: (value: Json) => boolean) => Json;

const yes = /^(?:true|yes|ok|success(?:ful)?|succeeded|done|granted|acquired|obtained|released)$/i;
const no =
  /^(?:false|no|fail(?:ed|ure)?|denied|refused|rejected|busy|unavailable|conflict|mismatch|sold ?out|out of stock|(?:insufficient|not enough)\b.*)$/i;
const emptiness = /^(?:(?:\w+ )?(?:is )?empty|nil|none|null|nothing|undefined)$/i;

const same: Meaning = (value) => value;
const truth: Meaning = (answer) => {
  if (typeof answer !== 'string') return answer;
  return yes.test(answer) || (no.test(answer) ? false : answer);
};
/** Redis and C return 1 and 0. */
const found: Meaning = (answer, isElement) =>
  answer === 1 || answer === 0 ? answer === 1 : truth(answer, isElement);
/**
 * `100.00`, or `1,5` as most European spreadsheets write it. `1,500` may have a thousands separator, so it does not
 * match.
 */
const decimal = /^(?!-?[1-9]\d{0,2}[.,]\d{3}$)-?\d+[.,]\d+$/;
const amount: Meaning = (value, isElement) =>
  typeof value === 'string' && decimal.test(value)
    ? Number(value.replace(',', '.'))
    : truth(value, isElement);
/** Tables do not distinguish 12 from "12", but values that are appended to must be strings. */
const text: Meaning = (value) =>
  typeof value === 'number' || typeof value === 'string' ? exactString(plainText(value)) : value;
const taken: Meaning = (answer, isElement) =>
  typeof answer === 'string' && emptiness.test(answer) && !isElement(answer) ? null : answer;
/** Splits text into a list only if every part is an element, because elements may contain commas and spaces. */
const listed: Meaning = (answer, isElement) => {
  // An empty set, `{}`, parses as an empty JSON object.
  if (isObject(answer) && Object.keys(answer).length === 0) return [];
  if (answer === null || typeof answer === 'object') return answer;
  if (isElement(answer)) return [answer];
  // Python prints set() and {'a', 'b'}.
  const inside = String(answer).replace(/^(?:set\(|[[({])\s*|\s*[\])}]$/g, '');
  if (inside === '' && answer !== '') return [];
  const parts = inside.split(/\s*[,;|]\s*|\s+/).map((part) => valueOfCell(part.replace(/^'([^']*)'$/, '$1')));
  return parts.every(isElement) ? parts : answer;
};

/** Assembles a compound value whose parts have different names from those in the specs. */
const joined =
  (f: string, otherwise: Meaning): Meaning =>
  (value, isElement) =>
    (isObject(value) ? joinedParts(f, value) : undefined) ?? otherwise(value, isElement);

interface Asking {
  readonly meaning: Meaning;
  /** Set if the input needs normalizing too. */
  readonly ofQuestion?: Meaning;
  /** The operation that adds elements to this kind of object. */
  readonly put?: string;
}

const asking: Readonly<Record<string, Asking>> = {
  ...Object.fromEntries(['acquire', 'release', 'sell'].map((f) => [f, { meaning: truth }])),
  contains: { meaning: found },
  ...Object.fromEntries(
    ['cas', 'transfer'].map((f) => [f, { meaning: joined(f, truth), ofQuestion: joined(f, same) }]),
  ),
  leader: { meaning: joined('leader', same) },
  dequeue: { meaning: taken, put: 'enqueue' },
  pop: { meaning: taken, put: 'push' },
};
const counting: ReadonlySet<string> = new Set([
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
function withoutReceipts(history: History): History {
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

/** In a lock history, adds the owner to responses that lack one: the name in the request, or else the process. */
function withOwners(history: History): History {
  const { operations, events } = history;
  const value = Int32Array.from(events.value);
  for (const [row, id] of operations.output.entries()) {
    const answer = truth(events.values.get(id), () => false);
    if (operations.outcome[row] !== okOutcome || answer === false || isObject(answer)) continue;
    const named = events.values.get(operations.input[row] ?? nullId);
    const owner = named ?? events.processes.processOf(operations.process[row] ?? 0);
    value[operations.completion[row] ?? 0] = events.values.idOf({ owner });
  }
  return new History({ ...events, value }, history.reading);
}

/** Converts a history's responses to the forms that the spec expects. O(events). */
export function inUsualAnswers(history: History, spec: SequentialSpec): History {
  if (spec.name === 'log') return withoutReceipts(history);
  if (spec.name === ownerLock.name || spec.name === reentrantLock.name) return withOwners(history);
  const { events } = history;
  const { fNames, f, type, value, values } = events;
  const put = Object.hasOwn(readAsLists, spec.name) ? readAsLists[spec.name] : undefined;
  const askingOf = Array.from({ length: fNames.size }, (_, id): Asking | undefined => {
    const name = fNames.get(id);
    if (spec.name === 'kv' && fNames.find('append') !== noName) return { meaning: text, ofQuestion: text };
    if (counting.has(spec.name)) return { meaning: amount, ofQuestion: amount };
    if (put !== undefined && name === 'read') return { meaning: listed, put };
    const isOfSpec = spec.operations.some((operation) => operation.f === name);
    return isOfSpec && Object.hasOwn(asking, name) ? asking[name] : undefined;
  });
  if (!askingOf.some((one) => one !== undefined)) return history;
  const elements = new Map<string | undefined, Set<number>>();
  for (const name of new Set(askingOf.map((one) => one?.put))) {
    const id = name === undefined ? noName : fNames.find(name);
    elements.set(name, new Set(value.filter((_, index) => f[index] === id && type[index] === invokeType)));
  }
  /** Caches the normalized value ids, separately for the inputs and outputs of each operation. */
  const known = Array.from({ length: 2 * fNames.size }, () => new Map<number, number>());
  let isOther = false;
  const meant = value.map((id, index) => {
    const asked = askingOf[f[index] ?? 0];
    const isAnswer = type[index] === okType;
    const meaningOf = isAnswer ? asked?.meaning : asked?.ofQuestion;
    const ids = known[2 * (f[index] ?? 0) + Number(isAnswer)];
    if (asked === undefined || meaningOf === undefined || ids === undefined) return id;
    let usual = ids.get(id);
    if (usual === undefined) {
      const isElement = (one: Json): boolean => elements.get(asked.put)?.has(values.idOf(one)) === true;
      const answer = values.get(id);
      const meaning = meaningOf(answer, isElement);
      ids.set(id, (usual = meaning === answer ? id : values.idOf(meaning)));
    }
    isOther ||= usual !== id;
    return usual;
  });
  return isOther ? new History({ ...events, value: meant }, history.reading) : history;
}
