/** Explains a run's violation from everything in its folder, as its report does. */
import { explainRun } from '../../reports/story/explanation.ts';
import type { Sentences } from '../../reports/story/sentences.ts';
import { orElse } from '../base/orElse.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { Explanation } from '../contract/explanation.ts';
import type { SimTrace } from '../contract/trace.ts';
import { directedTestNamed } from '../directed/index.ts';
import { readStates, runPaths } from '../store/runFolder.ts';
import { storedText } from '../store/storedFile.ts';
import { messagesIn } from './messageLog.ts';
import { outputIn } from './nodeOutput.ts';

/** Undefined if the run has no violation. A missing file only leaves the explanation shorter. */
export function explainStored(
  sentences: Sentences,
  folder: string,
  history: readonly Op[],
  results: Parameters<typeof explainRun>[2],
  trace?: SimTrace,
): Explanation | undefined {
  if (results.valid !== false) return undefined;
  const paths = runPaths(folder);
  const config = orElse(() => JSON.parse(storedText(paths.config)) as RunConfig, undefined);
  const mistake = directedTestNamed(config?.test ?? '')?.mistake;
  const messages = trace ? undefined : messagesIn(paths.messages);
  const states = trace ? undefined : readStates(folder);
  const outputOf = outputIn(paths.nodes);
  return explainRun(sentences, history, results, { config, mistake, messages, trace, states, outputOf });
}
