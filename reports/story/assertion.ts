/** Explains a failed assertion of a test function by the steps that led to it. Only the test knows what they mean. */
import { fieldsOf } from '../../harness/base/json.ts';
import { foldRepeats } from '../../harness/base/repeats.ts';
import { operationsOf, type Op, type Operation, type OpList } from '../../harness/contract/event.ts';
import { functionEvents, type RecordedRequest } from '../../harness/contract/functionEvents.ts';
import type { Language } from '../../harness/contract/language.ts';
import {
  inEnglish,
  joined,
  message,
  phrase,
  phraseIn,
  type Phrase,
} from '../../harness/contract/messages/index.ts';
import { storedPhrase } from '../../harness/contract/messages/stored.ts';
import type { Row } from '../../harness/contract/explanation.ts';
import { describeExchange } from '../data/requests.ts';
import { visible, visibleJson } from '../data/text.ts';
import { exceptionAt, type Printed } from './exception.ts';
import type { Observation } from './witness.ts';

interface Step {
  readonly text: Phrase;
  readonly index: number;
  /** The event with which it ended. */
  readonly endIndex: number;
}

/** The fields of the nemesis's events that harness/directed/functions records. */
interface FaultFields {
  readonly node?: string;
  readonly nodes?: readonly string[];
  readonly ms?: number;
  readonly why?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly emptyDisk?: true;
  readonly isKilled?: true;
}

const firstShown = 8;
const lastShown = 16;
const bodyLengthMax = 160;

/** One numbered row for each request, fault and sleep. Repetitions are folded, and so is the middle of a long test. */
export function stepRows(history: OpList, language: Language): readonly Row[] {
  const steps = stepsIn([...history]);
  const texts = steps.map(({ text, endIndex }, at) =>
    endIndex > (steps[at + 1]?.index ?? Infinity) ? message('function.overlapping', { text }) : text,
  );
  const folded = foldRepeats(texts, inEnglish).flatMap(({ items, times }) =>
    items.map((text, at) =>
      times > 1 && at === items.length - 1
        ? message('function.repeated', { text, times, steps: items.length })
        : text,
    ),
  );
  const rows = folded.map((text, at) => ({
    label: phraseIn(message('function.step', { number: at + 1 }), language),
    text: phraseIn(text, language),
  }));
  const count = rows.length - firstShown - lastShown;
  if (count < 2) return rows;
  return rows.toSpliced(firstShown, count, {
    label: '…',
    text: phraseIn(message('function.more-steps', { count }), language),
  });
}

/** The exception behind the last of these requests that got the status 500, if its node printed one. */
export function printedRows(
  requests: readonly Observation[],
  printed: Printed,
  language: Language,
): readonly Row[] {
  const failed = requests
    .toSorted((one, other) => one.operation.index - other.operation.index)
    .findLast(({ operation }) => fieldsOf(operation.operation.completion?.value)['status'] === 500);
  const exception = failed && exceptionAt(failed, printed);
  if (exception === undefined) return [];
  const label = phraseIn(message('function.printed', { node: failed!.node! }), language);
  return [{ label, text: visible(exception, bodyLengthMax) }];
}

function stepsIn(history: readonly Op[]): readonly Step[] {
  const requests = operationsOf(history).map((operation) => ({
    text: requestText(operation),
    index: operation.invocation.index,
    endIndex: operation.completion?.index ?? Infinity,
  }));
  const faults = history.flatMap((op) => {
    const text = op.process === 'nemesis' ? faultText(op) : undefined;
    return text === undefined ? [] : [{ text, index: op.index, endIndex: op.index }];
  });
  return [...requests, ...faults].sort((one, other) => one.index - other.index);
}

function requestText(operation: Operation): Phrase {
  const { invocation, completion } = operation;
  const { headers } = invocation.value as RecordedRequest;
  const parts: Phrase[] = [`${invocation.node} ← ${describeExchange(operation, bodyLengthMax)}`];
  if (completion?.type !== 'ok') parts.push(message('function.no-response'));
  if (completion?.error !== undefined) parts.push(phrase`(${storedPhrase(completion.error)})`);
  if (headers !== undefined)
    parts.push(message('function.headers', { headers: visibleJson(headers, bodyLengthMax) }));
  return joined(parts, ' ');
}

function faultText({ f, value }: Op): Phrase | undefined {
  const {
    node,
    nodes: hit = [node],
    ms = 0,
    why = '',
    env,
    emptyDisk = false,
    isKilled,
  } = Object(value) as FaultFields;
  const nodes = hit.join(', ');
  switch (f) {
    case 'start-kill':
    case 'start-pause':
    case 'stop-pause':
    case 'start-partition':
    case 'stop-partition':
      return isKilled ? undefined : message(`function.${f}`, { nodes });
    case 'stop-kill':
    case 'node-ready':
      return message('function.started', {
        nodes,
        emptyDisk,
        env: env ? visibleJson(env, bodyLengthMax) : '',
      });
    case 'node-exited':
      return message('node-exited', { node: nodes, why: storedPhrase(visible(why, bodyLengthMax)) });
    case functionEvents.sleep:
      return message('function.slept', { ms: Math.round(ms) });
    default:
      return undefined;
  }
}
