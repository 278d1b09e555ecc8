/** The figures of the seed that decides a challenge or a threshold. */
import type { SimFailure, SimTraffic } from '../../campaign/result.ts';
import type { Language } from '../../contract/language.ts';
import { trafficLines } from '../summary.ts';
import { commandLine } from '../words.ts';
import { simWords } from './words.ts';

export function measuredLines(
  traffic: SimTraffic,
  failures: readonly SimFailure[],
  language: Language,
): readonly string[] {
  const words = simWords[language].measured;
  const { seed, missed, challenge, repro } = traffic;
  const failsElsewhere = challenge?.isSolved === true && failures.length > 0;
  return [
    words.heading(seed),
    ...trafficLines({ traffic }, language),
    ...(failsElsewhere ? [`  ${words.failsElsewhere}`] : []),
    ...(missed === undefined ? [] : [`  ${commandLine('repeat', repro, language)}`]),
  ];
}
