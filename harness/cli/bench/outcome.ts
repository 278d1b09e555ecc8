/** Lays out what a benchmark prints when it ends. The recommendation comes last, where the eye is. */
import { styleText } from 'node:util';
import { answerOf } from '../../../reports/bench/decision/answer.ts';
import { caveatsOf } from '../../../reports/bench/decision/caveats.ts';
import { decisionOf } from '../../../reports/bench/decision/data.ts';
import type { Profile } from '../../decision/profile.ts';
import { describeSearch } from '../../../reports/bench/deploymentText.ts';
import { clientsSentence } from '../../../reports/bench/regionView.ts';
import { modeNames, viewOf, type BenchView } from '../../../reports/bench/view.ts';
import { localized } from '../../contract/messages/index.ts';
import { milliseconds } from '../../../reports/data/format.ts';
import type { BenchResults } from '../../contract/bench.ts';
import { regionsOf } from '../../latency/networks.ts';
import { wrapped } from '../wrap.ts';
import type { Language } from '../../contract/language.ts';
import { viewsBySize } from '../../../reports/bench/sizes.ts';
import { columnsMax } from './grids.ts';
import { overviewLines, throughputLines } from './overview.ts';
import { benchSummary, problemLines } from './summary.ts';
import { benchWords } from './words.ts';
import { resendMinMs } from '../../latency/timeouts.ts';

/** `footer` has the lines that follow the tables, such as the path of the report. */
export function outcomeText(
  results: BenchResults,
  footer: readonly string[],
  isVerbose = false,
  language: Language = 'en',
): string {
  const view = viewOf(localized(results, language), {}, language);
  const problems = problemLines(view);
  if (view.subjects.every(({ measured }) => !measured)) return [...problems, ...footer].join('\n');
  const hasRegions = regionsOf(results.network).length > 0;
  const notes = fitted([
    ...derivedLines(view),
    ...describeSearch(results, language),
    ...(hasRegions ? [clientsSentence(results.network, language)] : []),
  ]);
  const answers = viewsBySize(view).flatMap((one) => ['', ...fitted(answerLines(one))]);
  const tables = isVerbose
    ? [benchSummary(results, language), '', ...throughputLines(view)]
    : [...problems, ...overviewLines(view)];
  return [...tables, ...notes, ...footer, ...answers].join('\n');
}

/** Only if the network lengthened a timeout. Each placement has its own, for which only the report has room. */
function derivedLines({ results, subjects, language }: BenchView): readonly string[] {
  const lengthened = subjects
    .flatMap(({ measured }) => Object.entries(measured?.timing?.options ?? {}))
    .filter(([name, ms]) => name !== 'resendAfterMs' || ms !== resendMinMs)
    .map((pair) => pair.join('='));
  if (lengthened.length === 0 || results.search !== undefined) return [];
  return [benchWords[language].derived([...new Set(lengthened)].join(', '))];
}

function fitted(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => wrapped(line, columnsMax).split('\n'));
}

function answerLines(view: BenchView): readonly string[] {
  const { language } = view;
  const decision = decisionOf(view);
  const answer = answerOf(decision, language);
  const measurements = answer.best ? otherMeasurements(answer.best, view) : [];
  const notes = [...measurements, ...answer.notes, ...caveatsOf(view, answer, decision.initial)];
  const basis = answer.basis === undefined ? '' : ` ${answer.basis}`;
  return [styleText('bold', answer.sentence) + basis, ...notes.map((note) => `  ${note}`)];
}

/** The answer's sentence has the figures of the primary mode, or the computed ones. */
function otherMeasurements(best: Profile, view: BenchView): readonly string[] {
  const { language } = view;
  const subject = view.subjects.find(({ name }) => name === best.name);
  const modes = (['sim', 'real'] as const).filter((mode) => mode !== view.mode || best.isComputed);
  return modes.flatMap((mode) => {
    const [load] = subject?.results[mode]?.loads ?? [];
    if (load === undefined) return [];
    const reads = milliseconds(load.read.response.meanMs, language);
    const writes = milliseconds(load.write.response.meanMs, language);
    return [benchWords[language].means(modeNames[language][mode], reads, writes)];
  });
}
