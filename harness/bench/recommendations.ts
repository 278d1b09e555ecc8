/** The `answers` of bench.json. harness/decision ranks the subjects, and reports/bench/decision puts that into words. */
import { recommendedFreshAfterMs } from '../decision/choice.ts';
import { answerOf } from '../../reports/bench/decision/answer.ts';
import { caveatsOf } from '../../reports/bench/decision/caveats.ts';
import { decisionOf } from '../../reports/bench/decision/data.ts';
import type { Profile } from '../decision/profile.ts';
import { viewOf, type BenchView } from '../../reports/bench/view.ts';
import type { BenchResults, Recommendation } from '../contract/bench.ts';

/** Without `--guarantee`, a second answer accepts stale reads. Only the JSON has it. */
export function withAnswers(results: Omit<BenchResults, 'answers'>): BenchResults {
  const view = viewOf({ ...results, answers: [] }, {});
  const guarantee = results.requirements?.guarantee;
  const isLinearizable = guarantee === undefined || guarantee === 'linearizable';
  const answers = [recommendationFor(isLinearizable ? 'linearizable' : 'guarantee', view)];
  if (guarantee === undefined) answers.push(recommendationFor('fresh', view));
  return { ...results, answers };
}

function recommendationFor(question: Recommendation['question'], view: BenchView): Recommendation {
  const data = decisionOf(view);
  const staleness = question === 'fresh' ? recommendedFreshAfterMs : data.initial.staleness;
  const requirements = { ...data.initial, staleness } as const;
  const answer = answerOf(data, 'en', requirements);
  const { best, runnerUp, ties } = answer;
  const idOf = (profile: Profile): string =>
    view.subjects.find(({ name }) => name === profile.name)!.results.subject.name;
  return {
    question,
    subject: best ? idOf(best) : null,
    sentence: answer.sentence,
    ...(answer.basis !== undefined && { basis: answer.basis }),
    details: caveatsOf(view, answer, requirements),
    ...(runnerUp && { runnerUp: idOf(runnerUp) }),
    ...(ties.length > 0 && { ties: ties.map(idOf) }),
    tradeOffs: answer.notes,
  };
}
