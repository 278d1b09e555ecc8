/** What qualifies an answer: subjects that could not take part in the decision, and noise in the measurements. */
import type { SubjectResults } from '../../../harness/contract/bench.ts';
import { percent } from '../../data/format.ts';
import { isFresh, isLinearizable, keeps } from '../../../harness/decision/choice.ts';
import { hasSlowWrites } from '../../../harness/contract/latency.ts';
import { listNames } from '../listNames.ts';
import { modeNames, type BenchView, type SubjectView } from '../view.ts';
import type { Language } from '../../../harness/contract/language.ts';
import { answerWords } from '../words/answer.ts';
import { describeLatency, type Answer } from './answer.ts';
import { decisionOf, hasErrors, indistinguishable } from './data.ts';
import { ranked } from '../../../harness/decision/ranking.ts';
import type { Requirements } from '../../../harness/decision/requirements.ts';
import { loadFor } from '../../../harness/decision/findings.ts';
import { latenciesOf } from '../../../harness/decision/profile.ts';

export function caveatsOf(view: BenchView, answer: Answer, requirements: Requirements): readonly string[] {
  const { language } = view;
  const words = answerWords[language];
  const { subjects } = view;
  const bestMs = answer.best?.meanMs ?? Infinity;
  const faster = subjects.filter(({ load }) => (load?.all.response.meanMs ?? Infinity) < bestMs);
  const broken = faster.filter(({ isBroken }) => isBroken);
  const undecided = faster.filter(({ results }) => lacksEvidence(results, requirements));
  const missing = subjects.filter(
    ({ results, measured }) => !measured || latenciesOf(results, measured) === null,
  ).length;
  const caveats = [
    ...aboutBest(view, answer, requirements),
    ...naming(words.leftOutBroken, broken, language),
    ...naming(words.leftOutFailing, faster.filter(hasErrors), language),
    ...naming(words.undecided, undecided, language),
    ...naming(words.ledByChance, subjects.filter(isLedByChance), language),
  ];
  for (const kind of ['read', 'write'] as const)
    if (subjects.some(({ measured, load }) => measured && load && loadFor(kind, measured) !== load))
      caveats.push(kind === 'read' ? words.rareReads : words.rareWrites);
  if (missing > 0) caveats.push(words.missing(missing, subjects.length));
  if (subjects.some(({ load }) => load?.runs.some(({ isDisturbed }) => isDisturbed)))
    caveats.push(words.busy);
  if (subjects.some(({ results }) => results.isSimulatedProgram)) caveats.push(words.withoutCpuTime);
  const hasProgram = subjects.some(({ results }) => results.isRealProgram ?? results.isSimulatedProgram);
  if (hasProgram && hasSlowWrites(view.results.network))
    caveats.push(words.withoutSlowWrites(view.results.network.name));
  if (view.results.network.name === 'loopback') caveats.push(words.withoutNamespaces);
  if (view.results.isGridPruned) caveats.push(words.prunedGrid);
  return caveats;
}

function aboutBest(view: BenchView, { best, ties }: Answer, requirements: Requirements): readonly string[] {
  const { language } = view;
  const words = answerWords[language];
  const chosen = view.subjects.find(({ name }) => name === best?.name);
  if (best === undefined || chosen === undefined) return [];
  const { failed, results } = chosen;
  const notes: string[] = [];
  if (results.claim.guarantees.length === 0) notes.push(words.noClaim);
  if (failed)
    notes.push(words.failedShare(percent(failed.share, 1, language), modeNames[language][failed.mode]));
  // A slightly lower latency may not be worth more machines.
  const smaller = decisionOf(view).profiles.filter(({ nodes }) => nodes < best.nodes);
  for (const one of ranked(smaller, requirements, 1))
    notes.push(words.onFewerNodes(one.name, describeLatency(one, requirements, language)));
  return [
    ...notes,
    ...naming(words.ties, ties, language),
    ...naming(words.indistinguishable, indistinguishable(view, chosen), language),
  ];
}

function naming(
  text: string,
  named: readonly { readonly name: string }[],
  language: Language,
): readonly string[] {
  return named.length === 0 ? [] : [`${text}: ${listNames(named, language)}.`];
}

/** Whether the runs leave it open if the subject is consistent enough. */
export function lacksEvidence(
  results: SubjectResults,
  { staleness, guarantee = 'none' }: Requirements,
): boolean {
  if (staleness === 'linearizable') return isLinearizable(results) === 'unknown';
  if (staleness !== 'any') return isFresh(results, staleness) === 'unknown';
  return guarantee !== 'none' && keeps(results, guarantee) === 'unknown';
}

/** Elections put a leader in any region, and a benchmark has too few runs to average that out. */
function isLedByChance({ results, load }: SubjectView): boolean {
  return results.subject.leader === undefined && load?.regions?.some(({ hasLeader }) => hasLeader) === true;
}
