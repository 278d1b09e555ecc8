/** The few lines that the terminal prints for a stored failure. They come from its report's story, and keep that order. */
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { KeyLine } from '../../harness/contract/source.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import { anomaliesOf } from '../data/anomalies.ts';
import { truncated } from '../data/text.ts';
import { viewOf } from '../data/view.ts';
import { select } from '../messages/selection.ts';
import { storyOf, type Step } from '../messages/story.ts';
import { traceOf } from '../messages/trace.ts';
import { finderOf } from '../messages/transit.ts';
import { distinct, linesOfSteps, type StepLine } from './stepLines.ts';
import { sourceWords } from './words.ts';

interface TracedRun extends SimTrace {
  readonly history: readonly Op[];
  readonly config: RunConfig;
}

/** Three responses are often a write and two reads that disagree. */
const linesMax = { sent: 2, handled: 2, interrupted: 2, caught: 2, responded: 3, last: 3, crashed: 1 };

/** The latest of each kind. Among messages, those that were lost come first, and then those with the value in question. */
export function keyLinesOf(run: TracedRun, results: Results, language: Language = 'en'): readonly KeyLine[] {
  if (run.source === undefined) return [];
  const steps = stepsOf(run, results, language);
  const all = linesOfSteps(run.source, steps, results.internalFailure, language).flatMap((lines, at) =>
    lines.map((line) => ({ line: described(line, steps[at]!, language), step: steps[at]! })),
  );
  const latest = (kind: StepLine['kind'], isWanted = (_: Step): boolean => true): readonly StepLine[] => {
    const lines = all
      .filter(({ line, step }) => line.kind === kind && isWanted(step))
      .map(({ line }) => line);
    const kept = distinct(lines);
    return lines.filter((line) => kept.includes(line)).slice(-linesMax[kind]);
  };
  const sent = [
    latest('sent', ({ arrow }) => arrow?.isLost === true),
    latest('sent', ({ kind }) => kind === 'telling'),
    latest('sent'),
  ].find((lines) => lines.length > 0);
  const others = (['handled', 'interrupted', 'caught', 'responded', 'last', 'crashed'] as const).flatMap(
    (kind) => latest(kind),
  );
  const wrong = latest('responded', ({ emphasis }) => emphasis === 'wrong');
  const chosen = new Set([...(sent ?? []), ...others, ...wrong]);
  return all
    .filter(({ line }) => chosen.has(line))
    .map(({ line: { what, calls, before } }) => ({ what, calls, before }));
}

function stepsOf(traced: TracedRun, results: Results, language: Language): readonly Step[] {
  const view = viewOf({
    history: traced.history,
    config: traced.config,
    results,
    environment: {},
    trace: traced,
    language,
  });
  const run = { ...view, find: finderOf(view)! };
  const [found] = anomaliesOf(view);
  const trace = found && results.internalFailure === undefined ? traceOf(found, run) : undefined;
  return storyOf(run, select(run, found, trace), trace ?? {}).steps;
}

/** Without the diagram, a line has to say which message it means. */
function described(line: StepLine, { label, arrow }: Step, language: Language): StepLine {
  const words = sourceWords[language];
  const text = truncated(label.replace(/^(✗|\d+ ×) /, ''), 40);
  if (line.kind === 'responded') return { ...line, what: `${line.what} (${text})` };
  if (line.kind === 'handled') return { ...line, what: `${line.what} ${words.to} ${arrow?.from} (${text})` };
  if (line.kind !== 'sent' || arrow === undefined) return line;
  return {
    ...line,
    what: `${arrow.from} ${arrow.isLost ? words.missed : words.sentTo} ${arrow.to} (${text})`,
  };
}
