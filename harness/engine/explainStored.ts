/** Explains a run's failure from everything in its folder, as its report does. */
import { errorsOfRun, explainRun } from '../../reports/story/explanation.ts';
import type { Recorded } from '../../reports/story/failedRun.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import type { Sentences } from '../../reports/story/sentences.ts';
import { orElse } from '../base/orElse.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { Explanation, Row } from '../contract/explanation.ts';
import type { InternalFailure, Results } from '../contract/results.ts';
import type { SimTrace } from '../contract/trace.ts';
import { directedTestNamed } from '../directed/index.ts';
import { readStates, runPaths } from '../store/runFolder.ts';
import { storedText } from '../store/storedFile.ts';
import { messagesIn } from './messageLog.ts';
import { outputIn } from './nodeOutput.ts';

/** Undefined if the run did not fail. A missing file only leaves the explanation shorter. */
export function explainStored(
  sentences: Sentences,
  folder: string,
  history: readonly Op[],
  results: Parameters<typeof explainRun>[2],
  trace?: SimTrace,
  brokenInvariant?: InternalFailure,
): Explanation | undefined {
  if (results.valid !== false) return undefined;
  return explainRun(sentences, history, results, { ...recordedIn(folder, trace), brokenInvariant });
}

/** The program's errors in a run that has no verdict. */
export function errorsOfStored(
  { language }: Sentences,
  folder: string,
  history: readonly Op[],
  results: Results,
  trace?: SimTrace,
): Row | undefined {
  return errorsOfRun({ ...historyDataOf(history), ...recordedIn(folder, trace), history, results }, language);
}

/** What a run's folder holds besides its history and results. A trace replaces the messages and states. */
export function recordedIn(folder: string, trace?: SimTrace): Recorded {
  const paths = runPaths(folder);
  const config = orElse(() => JSON.parse(storedText(paths.config)) as RunConfig, undefined);
  const mistake = directedTestNamed(config?.test ?? '')?.mistake;
  const messages = trace ? undefined : messagesIn(paths.messages);
  const states = trace ? undefined : readStates(folder);
  const outputOf = outputIn(paths.nodes);
  return { config, mistake, messages, trace, states, outputOf };
}
