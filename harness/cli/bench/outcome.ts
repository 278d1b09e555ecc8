/** Lays out what a benchmark prints when it ends. The recommendation comes last, where the eye is. */
import { styleText } from 'node:util';
import { decisionOf, tradeOffsOf } from '../../../reports/bench/decision/data.ts';
import { describeSurvival } from '../../../reports/bench/decision/tradeOffs.ts';
import { describeDeployment, describeSearch } from '../../../reports/bench/deploymentText.ts';
import { clientsSentence } from '../../../reports/bench/regionView.ts';
import {
  alsoFresh,
  modeNames,
  repeatedRecommendation,
  viewOf,
  type BenchView,
  type SubjectView,
} from '../../../reports/bench/view.ts';
import { listed, milliseconds, share } from '../../../reports/data/format.ts';
import type { BenchResults, Recommendation } from '../../contract/bench.ts';
import { regionsOf } from '../../latency/networks.ts';
import { wrapped } from '../wrap.ts';
import { columnsMax, overviewLines } from './overview.ts';
import { benchSummary, problemLines } from './summary.ts';

/** With the notes on progress before it, the output has at most 40 lines. */
const linesMax = 32;
const tiesMax = 3;

/** `footer` has the lines that follow the tables, such as the path of the report. */
export function outcomeText(results: BenchResults, footer: readonly string[], isVerbose = false): string {
  const view = viewOf(results, {});
  const problems = problemLines(view);
  if (view.subjects.every(({ measured }) => !measured)) return [...problems, ...footer].join('\n');
  const hasRegions = regionsOf(results.network).length > 0;
  const notes = fitted([
    ...describeSearch(results),
    ...(hasRegions ? [clientsSentence(results.network)] : []),
  ]);
  const ending = [...notes, ...footer, '', ...fitted(answerLines(view, isVerbose))];
  if (isVerbose) return [benchSummary(results), '', ...ending].join('\n');
  const table = overviewLines(view, linesMax - fitted([...problems, ...ending]).length);
  return [...problems, ...table, ...ending].join('\n');
}

function fitted(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => wrapped(line, columnsMax).split('\n'));
}

function answerLines(view: BenchView, isVerbose: boolean): readonly string[] {
  const { answers } = view.results;
  const [first, second] = answers;
  if (first === undefined) return [];
  const notesOf = (answer: Recommendation): readonly string[] => {
    const isFull = isVerbose || answer.subject === null;
    const notes = isFull ? [...tradeOffsOf(answer, view), ...answer.details] : briefNotes(answer, view);
    return notes.map((note) => `  ${note}`);
  };
  const main = [styleText('bold', first.sentence), ...notesOf(first)];
  if (repeatedRecommendation(answers)) return [...main, alsoFresh];
  if (second === undefined || (second.subject === null && !isVerbose)) return main;
  return [second.sentence, ...(isVerbose ? notesOf(second) : []), ...main];
}

function briefNotes({ subject, ties = [] }: Recommendation, view: BenchView): readonly string[] {
  const best = view.subjects.find(({ results }) => results.subject.name === subject);
  if (best === undefined) return [];
  const { profiles, initial } = decisionOf(view);
  const profile = profiles.find(({ name }) => name === best.name);
  const tied = view.subjects
    .filter(({ results }) => ties.includes(results.subject.name))
    .map(({ name }) => name);
  const tiedNames = tied.length > tiesMax ? `${tied.length} others` : listed(tied);
  // The recommendation's sentence has the figures of the primary mode, or the computed ones.
  const otherModes = (['sim', 'real'] as const).filter((mode) => mode !== view.mode || profile?.isComputed);
  const measurements = otherModes.flatMap((mode) => {
    const [load] = best.results[mode]?.loads ?? [];
    if (load === undefined) return [];
    const [reads, writes] = [load.read, load.write].map(({ response }) => milliseconds(response.meanMs));
    return [`Mean ${modeNames[mode]}: reads ${reads}, writes ${writes}.`];
  });
  return [
    ...describeDeployment(best.results),
    ...measurements,
    ...(profile?.staleBecause ? [describeStaleReads(best, profile.staleBecause)] : []),
    ...(profile?.tolerance ? [describeSurvival(profile, initial).join(' ')] : []),
    ...(best.failed ? ['Some of its operations failed; the latencies do not include them.'] : []),
    ...(tied.length > 0 ? [`It ties with ${tiedNames}, within 5 %.`] : []),
  ];
}

function describeStaleReads({ measured }: SubjectView, because: string): string {
  const fresh = measured?.staleness?.fresh[0]?.fresh ?? null;
  const evidence = fresh === null ? '' : ` Without faults, ${share(fresh)} saw a write at once.`;
  return `Reads may be stale: ${because}.${evidence}`;
}
