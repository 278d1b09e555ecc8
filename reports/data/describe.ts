/** Short descriptions of operations for lanes, tables and tooltips: `write 5`, `read → 3`, `cas 3 → 5`. */
import type { Operation } from '../../harness/contract/event.ts';
import { orElse } from '../../harness/base/orElse.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import {
  describeOutput,
  describeInput,
  describeMicros,
  describeValue,
  formatValue,
  onlyAcknowledges,
} from '../../harness/specs/describe.ts';
import { specs } from '../../harness/specs/index.ts';
import type { SequentialSpec } from '../../harness/specs/spec.ts';
import type { Json } from '../../harness/base/json.ts';
import { shownOutcomeOf, type ShownOutcome } from './outcomes.ts';
import { describeExchange, isRequest } from './requests.ts';
import { tooDeep, truncated, visible } from './text.ts';

/** How an operation ended; `open` if it is still pending at the end of the history. */
export type OperationEnding = 'ok' | 'fail' | 'info' | 'open';

export function outcomeOf(operation: Operation): OperationEnding {
  const type = operation.completion?.type;
  return type === undefined || type === 'invoke' ? 'open' : type;
}

export interface DescribedOperation extends Operation {
  /** The description from a user's spec. */
  readonly description?: string;
}

/** Returns undefined unless this is a user's spec with its own `describe`. */
export function describerOf(spec: SequentialSpec): ((operation: Operation) => string) | undefined {
  if (specs.some((builtIn) => builtIn.describe === spec.describe)) return undefined;
  return ({ invocation: { f, value }, completion }) =>
    spec.describe({ f, value }, completion?.type === 'ok' ? { value: completion.value } : 'unknown');
}

/** The operations of the built-in workloads. Others keep their names, as do `cas` and `txn`. */
const verbs: ByLanguage<ReadonlyMap<string, string>> = {
  en: new Map(),
  es: new Map(
    Object.entries({
      read: 'lee',
      write: 'escribe',
      delete: 'borra',
      add: 'añade',
      remove: 'quita',
      append: 'anexa',
      increment: 'incrementa',
      enqueue: 'encola',
      dequeue: 'desencola',
      drain: 'vacía',
      acquire: 'adquiere',
      release: 'libera',
      transfer: 'transfiere',
      sell: 'vende',
      restock: 'repone',
      send: 'envía',
      poll: 'consulta',
      generate: 'genera',
      broadcast: 'difunde',
      leader: 'líder',
    }),
  ),
};

export function verbOf(f: string, language: Language): string {
  return verbs[language].get(f) ?? f;
}

const outcomeSigns: Readonly<Record<ShownOutcome, string>> = {
  ok: '',
  mismatch: ' ≠',
  fail: ' ✕',
  info: ' ?',
  open: ' ?',
};

/** The request and, if known, the response. The text is sanitised but not HTML-escaped. */
export function describeOperation(
  operation: DescribedOperation,
  lengthMax?: number,
  language: Language = 'en',
): string {
  const { invocation, completion } = operation;
  const f = visible(verbOf(invocation.f, language), 40);
  const outcome = outcomeOf(operation);
  const show = (value: Json): string => visible(formatSafely(value, formatValue), lengthMax);
  const failed = outcomeSigns[shownOutcomeOf({ operation, outcome })];
  if (operation.description !== undefined) return `${visible(operation.description, lengthMax)}${failed}`;
  if (isRequest(invocation)) return `${describeExchange(operation, lengthMax ?? 200)}${failed}`;
  if (f === 'txn' && completion?.type === 'ok') {
    const micros = formatSafely(completion.value, (value) => describeMicros(value, true) ?? '');
    if (micros !== '') return `${f} ${visible(micros, lengthMax)}`;
  }
  if (f === 'cas' && Array.isArray(invocation.value) && invocation.value.length === 2) {
    const [from = null, to = null] = invocation.value as readonly Json[];
    return `cas ${show(from)} → ${show(to)}${failed}`;
  }
  const formatInput = (value: Json): string => describeInput({ f: invocation.f, value }, language);
  const request =
    invocation.value === null ? f : `${f} ${visible(formatSafely(invocation.value, formatInput), lengthMax)}`;
  if (outcome !== 'ok' || completion === undefined) return `${request}${failed}`;
  // A write echoes its argument, which is not worth repeating.
  const hasResult =
    (invocation.value === null || completion.value !== null) &&
    !onlyAcknowledges(invocation, completion.value);
  return hasResult
    ? `${request} → ${visible(formatSafely(completion.value, describeOutput), lengthMax)}`
    : request;
}

/** The request alone: `write 5`, `cas 3 → 5`. */
export function describeRequest({ invocation }: Operation, language: Language = 'en'): string {
  return describeOperation({ invocation }, 60, language).replace(/ \?$/, '');
}

/** A short form for diagrams: elides the middle of long lists and drops the `txn` prefix. */
export function labelOf(operation: Operation, lengthMax: number, language: Language = 'en'): string {
  // The status matters most, and would be cut off after a body.
  if (isRequest(operation.invocation)) return truncated(describeOperation(operation, 0), lengthMax);
  const text = describeOperation(operation, 300, language).replace(/^txn /, '');
  return truncated(
    text.replace(/\[([^[\]]*)\]/g, elideMiddle).replace(/\{([^{}]*)\}/g, compactFields),
    lengthMax,
  );
}

const endsShown = 3;

function elideMiddle(list: string, inside: string): string {
  const elements = inside.split(',');
  if (elements.length <= 2 * endsShown) return list;
  return `[${elements.slice(0, endsShown).join(',')},…,${elements.slice(-endsShown).join(',')}]`;
}

/** Compacts an object's fields: `a0:20 a1:13`. */
function compactFields(_object: string, inside: string): string {
  return inside.replaceAll(': ', ':').replaceAll(', ', ' ');
}

/** Formats a value for use in a sentence, as the checkers do. */
export function valueInWords(value: Json): string {
  return formatSafely(value, describeValue);
}

function formatSafely(value: Json, format: (value: Json) => string): string {
  return orElse(() => format(value), tooDeep);
}
