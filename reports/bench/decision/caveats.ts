/** What qualifies an answer: subjects that could not take part in the decision, and noise in the measurements. */
import type { SubjectResults } from '../../../harness/contract/bench.ts';
import { percent } from '../../data/format.ts';
import { isFresh, isLinearizable, keeps } from '../choice.ts';
import { listNames } from '../listNames.ts';
import { modeNames, type BenchView, type SubjectView } from '../view.ts';
import { describeLatency, type Answer } from './answer.ts';
import { decisionOf, hasErrors } from './data.ts';
import { ranked } from './ranking.ts';
import type { Requirements } from './requirements.ts';

export function caveatsOf(view: BenchView, answer: Answer, requirements: Requirements): readonly string[] {
  const { subjects } = view;
  const bestMs = answer.best?.meanMs ?? Infinity;
  const faster = subjects.filter(({ load }) => (load?.all.response.meanMs ?? Infinity) < bestMs);
  const broken = faster.filter(({ isBroken }) => isBroken);
  const undecided = faster.filter(({ results }) => lacksEvidence(results, requirements));
  const missing = subjects.filter(({ load }) => (load?.all.response.meanMs ?? null) === null).length;
  const caveats = [
    ...aboutBest(view, answer, requirements),
    ...naming('Left out for violating the claimed guarantee', broken),
    ...naming('Left out because operations failed without any fault', faster.filter(hasErrors)),
    ...naming('Not enough evidence for', undecided),
    ...naming(
      'The seed picks the leader’s region, so compare several seeds for',
      subjects.filter(isLedByChance),
    ),
  ];
  if (missing > 0)
    caveats.push(`${missing} of ${subjects.length} configurations were not measured or did not respond.`);
  if (subjects.some(({ load }) => load?.runs.some(({ isDisturbed }) => isDisturbed)))
    caveats.push('The machine was busy during the benchmark, so another run may give a different result.');
  return caveats;
}

function aboutBest(view: BenchView, { best, ties }: Answer, requirements: Requirements): readonly string[] {
  const chosen = view.subjects.find(({ name }) => name === best?.name);
  if (best === undefined || chosen === undefined) return [];
  const { failed, results } = chosen;
  const notes: string[] = [];
  if (results.claim.guarantees.length === 0) notes.push('It claims no guarantee.');
  if (failed) notes.push(`${percent(failed.share, 1)} of its operations failed ${modeNames[failed.mode]}.`);
  // A slightly lower latency may not be worth more machines.
  const smaller = decisionOf(view).profiles.filter(({ nodes }) => nodes < best.nodes);
  for (const one of ranked(smaller, requirements, 1))
    notes.push(`On fewer nodes, the best is ${one.name}: ${describeLatency(one, requirements)}.`);
  return [
    ...notes,
    ...naming('Within 5 % of its latency', ties),
    ...naming('No significant difference from', indistinguishable(view, chosen)),
  ];
}

function naming(text: string, named: readonly { readonly name: string }[]): readonly string[] {
  return named.length === 0 ? [] : [`${text}: ${listNames(named)}.`];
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

/** On real processes, two measurements may differ by chance. */
function indistinguishable(
  { mode, subjects, results }: BenchView,
  best: SubjectView,
): readonly SubjectView[] {
  if (mode !== 'real') return [];
  return subjects.filter((other) => {
    const names = [best.results.subject.name, other.results.subject.name];
    const tests = results.comparisons.filter(({ a, b }) => a !== b && names.includes(a) && names.includes(b));
    return tests.length > 0 && !tests.some(({ isSignificant }) => isSignificant);
  });
}

/** Elections put a leader in any region, and a benchmark has too few runs to average that out. */
function isLedByChance({ results, load }: SubjectView): boolean {
  return results.subject.leader === undefined && load?.regions?.some(({ hasLeader }) => hasLeader) === true;
}
