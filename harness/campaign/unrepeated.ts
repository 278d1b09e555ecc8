/** A failure in a run that did not repeat. What was seen stands, but nothing that needs the same run again is done with it. */
import { message, phrasesOf, withCoded } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { Trial } from './trials/trial.ts';

export function unrepeatedTrial(trial: Trial): Trial {
  if (trial.isUnrepeated === true) return trial;
  const caveats = [message('failure-unrepeated'), ...phrasesOf(trial, trial.caveats ?? [])];
  return withCoded({ ...trial, isUnrepeated: true, caveats });
}

/** Its run folder has the caveat too. */
export function unrepeatedRun<Run extends Recorded & { readonly trial: Trial }>(run: Run): Run {
  if (run.trial.isUnrepeated === true) return run;
  const warnings = [message('failure-unrepeated'), ...(run.warnings ?? [])];
  return { ...run, trial: unrepeatedTrial(run.trial), warnings };
}
