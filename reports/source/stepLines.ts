/** Finds the program's lines behind each step of a story. A step whose line is in doubt gets none. */
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import type {
  Interruption,
  KeyLine,
  SourcedError,
  SourcedMessage,
  SourceTrace,
} from '../../harness/contract/source.ts';
import type { Band } from '../data/bands.ts';
import { atSteps, type Step } from '../messages/story.ts';
import { sourceWords, type SourceWords } from './words.ts';

export interface StepLine extends KeyLine {
  readonly kind: 'sent' | 'handled' | 'responded' | 'interrupted' | SourcedError['kind'];
}

/** An adapter may take a few turns of its event loop to complete an operation. */
const clientLagNs = 2e6;
const errorsPerStepMax = 3;
const interruptionsPerStepMax = 2;

export function linesOfSteps(
  source: SourceTrace,
  steps: readonly Step[],
  language: Language = 'en',
  faults: readonly Pick<Band, 'fromNs'>[] = [],
): readonly (readonly StepLine[])[] {
  const words = sourceWords[language];
  // Only failed calls are recorded as caught, and a fault is expected to make calls fail.
  const isRoutine = ({ kind, timeNs }: SourcedError): boolean =>
    kind === 'caught' && faults.some(({ fromNs }) => fromNs <= timeNs);
  const errors = atSteps(
    source.errors.filter((one) => !isRoutine(one)),
    steps,
  );
  const interruptions = interruptionLines(source, steps, words);
  return steps.map((step, at) => {
    const own = errors.filter((one) => one.step === at).map(({ recorded }) => errorLine(recorded, words));
    const ofErrors = distinct(own).slice(-errorsPerStepMax);
    return [
      ...arrowLines(source, step, words),
      ...handlerLines(source, step, steps, words),
      ...interruptions[at]!,
      ...ofErrors,
    ];
  });
}

/** Keeps the last of those with the same places. */
function distinct(lines: readonly StepLine[]): readonly StepLine[] {
  return [...new Map(lines.map((one) => [JSON.stringify([one.calls, one.before]), one])).values()];
}

export function errorLine({ kind, node, error, places }: SourcedError, words: SourceWords): StepLine {
  return {
    kind,
    what: `${node} ${words[kind]} ${error}`,
    calls: places,
    before: [],
  };
}

export function interruptionLine({ node, places, meanwhile }: Interruption, words: SourceWords): StepLine {
  const what = `${node} ${words.interrupted} (${words.meanwhile[meanwhile ?? 'other-lines']})`;
  return { kind: 'interrupted', what, calls: places, before: [] };
}

/** For each step. Only those during which another thread ran the same assignment, or, if there are none, ran at all. */
function interruptionLines(
  { interruptions = [] }: SourceTrace,
  steps: readonly Step[],
  words: SourceWords,
): readonly (readonly StepLine[])[] {
  const inStory = atSteps(interruptions, steps).filter(({ step }) => step >= 0);
  const hasSame = inStory.some(({ recorded }) => recorded.meanwhile === 'same-assignment');
  const meanwhile = hasSame ? 'same-assignment' : 'other-lines';
  const shown = inStory.filter(({ recorded }) => recorded.meanwhile === meanwhile);
  return steps.map((_, at) => {
    const own = shown
      .filter(({ step }) => step === at)
      .map(({ recorded }) => interruptionLine(recorded, words));
    return distinct(own).slice(-interruptionsPerStepMax);
  });
}

function responseLines(
  { sites, responses }: SourceTrace,
  node: string,
  fromNs: number,
  toNs: number,
  words: SourceWords,
): readonly StepLine[] {
  const recent = responses.filter((one) => one.node === node && one.timeNs >= fromNs && one.timeNs <= toNs);
  const site = onlySite(recent.filter((one) => one.timeNs === recent.at(-1)?.timeNs));
  return site === undefined
    ? []
    : [{ kind: 'responded', what: `${node} ${words.responded}`, ...sites[site]! }];
}

function arrowLines(
  source: SourceTrace,
  { arrow, kind, timeNs, content, asked }: Step,
  words: SourceWords,
): readonly StepLine[] {
  // After a timeout, an earlier response would be that of another operation.
  if (asked !== undefined) return responseLines(source, asked, timeNs, timeNs, words);
  if (arrow === undefined || kind === 'request') return [];
  const { from, to, sentNs } = arrow;
  if (kind === 'answer') return responseLines(source, from, timeNs - clientLagNs, timeNs, words);
  const { sites, messages } = source;
  const together = messages.filter((one) => one.sentNs === sentNs && one.from === from && one.to === to);
  const site = onlySite(together.filter(({ message }) => hasContent(message, content)));
  return site === undefined ? [] : [{ kind: 'sent', what: `${from} ${words.sent}`, ...sites[site]! }];
}

/** A long run's story leaves replies out, but their lines show what the receiver did. Only an immediate reply is surely its own. */
function handlerLines(
  { sites, messages }: SourceTrace,
  { arrow, timeNs, content }: Step,
  steps: readonly Step[],
  words: SourceWords,
): readonly StepLine[] {
  const { type } = fieldsOf(content);
  if (arrow === undefined || arrow.isLost || type === undefined) return [];
  const isBack = ({ from, to, sentNs }: Pick<SourcedMessage, 'from' | 'to' | 'sentNs'>): boolean =>
    from === arrow.to && to === arrow.from && sentNs === timeNs;
  if (steps.some((step) => step.arrow !== undefined && isBack(step.arrow))) return [];
  const site = onlySite(messages.filter((one) => isBack(one) && fieldsOf(one.message)['request'] === type));
  return site === undefined
    ? []
    : [{ kind: 'handled', what: `${arrow.to} ${words.handled}`, ...sites[site]! }];
}

function onlySite(candidates: readonly { readonly site: number }[]): number | undefined {
  const site = candidates[0]?.site;
  return candidates.every((one) => one.site === site) ? site : undefined;
}

/** A step shows a Maelstrom message without its envelope. */
function hasContent(message: Json, content: Json | undefined): boolean {
  const text = JSON.stringify(content);
  return JSON.stringify(message) === text || JSON.stringify(fieldsOf(message)['body']) === text;
}
