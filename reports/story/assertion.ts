/** Explains a failed assertion of a test function by the steps that led to it. Only the test knows what they mean. */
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
import type { Variables } from '../../harness/contract/variables.ts';
import { describeExchange } from '../data/requests.ts';
import { withoutValues } from '../../harness/text/hiddenValues.ts';
import { visible, visibleJson } from '../data/text.ts';

interface Step {
  readonly text: Phrase;
  readonly index: number;
  /** The event with which it ended. */
  readonly endIndex: number;
  readonly isFault?: boolean;
}

/** The fields of the nemesis's events that harness/directed/functions records. */
interface FaultFields {
  readonly node?: string;
  readonly nodes?: readonly string[];
  readonly ms?: number;
  readonly why?: string;
  readonly env?: Variables;
  readonly emptyDisk?: true;
  readonly isKilled?: true;
}

const firstShown = 8;
const lastShown = 16;
const faultsShown = 16;
const bodyLengthMax = 160;

/** One numbered row for each request, fault and sleep. Repetitions are folded, and the middle of a long test keeps only its faults. */
export function stepRows(history: OpList, language: Language): readonly Row[] {
  const steps = folded(withOverlaps(stepsIn([...history])));
  const faults = steps.filter(({ isFault }) => isFault).slice(-faultsShown);
  const shown = new Set([...steps.slice(0, firstShown), ...faults, ...steps.slice(-lastShown)]);
  const rows: [label: Phrase, text: Phrase][] = [];
  let previous = -1;
  for (const [at, step] of steps.entries()) {
    if (!shown.has(step)) continue;
    const count = at - previous - 1;
    if (count > 0) rows.push(['…', message('function.more-steps', { count })]);
    rows.push([message('function.step', { number: at + 1 }), step.text]);
    previous = at;
  }
  return rows.map(([label, text]) => ({ label: phraseIn(label, language), text: phraseIn(text, language) }));
}

function withOverlaps(steps: readonly Step[]): readonly Step[] {
  return steps.map((step, at) => {
    const overlaps = step.endIndex > (steps[at + 1]?.index ?? Infinity);
    return overlaps ? { ...step, text: message('function.overlapping', { text: step.text }) } : step;
  });
}

function folded(steps: readonly Step[]): readonly Step[] {
  return foldRepeats(steps, ({ text }) => inEnglish(text)).flatMap(({ items, times }) => {
    if (times === 1) return items;
    const last = items.at(-1)!;
    const text = message('function.repeated', { text: last.text, times, steps: items.length });
    return items.with(-1, { ...last, text });
  });
}

function stepsIn(history: readonly Op[]): readonly Step[] {
  const requests = operationsOf(history).map((operation) => ({
    text:
      operation.invocation.f === functionEvents.request ? requestText(operation) : operationText(operation),
    index: operation.invocation.index,
    endIndex: operation.completion?.index ?? Infinity,
  }));
  const faults = history.flatMap((op) => {
    const text = op.process === 'nemesis' ? faultText(op) : undefined;
    return text === undefined
      ? []
      : [{ text, index: op.index, endIndex: op.index, isFault: op.f !== functionEvents.sleep }];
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

/** A call of `write` or `read`, as the test spells it. */
function operationText({ invocation, completion }: Operation): Phrase {
  const { node, f } = invocation;
  const [key, value] = [invocation.key!, (completion ?? invocation).value].map((part) =>
    visibleJson(part, bodyLengthMax),
  );
  const call = `${node} ← ${f}(${f === 'write' ? `${key}, ${value}` : key})`;
  if (!completion) return phrase`${call} ${message('function.no-response')}`;
  if (completion.type === 'ok') return `${call} → ${f === 'write' ? 'ok' : value}`;
  return phrase`${call} → ${completion.type} (${storedPhrase(visible(completion.error ?? '', bodyLengthMax))})`;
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
        env: env ? visibleJson(withoutValues({ env }).env, bodyLengthMax) : '',
      });
    case 'node-exited':
      return message('node-exited', { node: nodes, why: storedPhrase(visible(why, bodyLengthMax)) });
    case functionEvents.sleep:
      return message('function.slept', { ms: Math.round(ms) });
    default:
      return undefined;
  }
}
