/** The `answers` of bench.json. harness/decision ranks the subjects, and reports/bench/decision puts that into words. */
import { recommendedFreshAfterMs } from '../decision/choice.ts';
import { cheapest, ranked } from '../decision/ranking.ts';
import type { Requirements } from '../decision/requirements.ts';
import { viewsBySize } from '../../reports/bench/sizes.ts';
import { answerOf, type DecisionData } from '../../reports/bench/decision/answer.ts';
import { caveatsOf } from '../../reports/bench/decision/caveats.ts';
import { decisionOf } from '../../reports/bench/decision/data.ts';
import type { Profile } from '../decision/profile.ts';
import { viewOf, type BenchView } from '../../reports/bench/view.ts';
import { answerWords } from '../../reports/bench/words/answer.ts';
import type { BenchResults, Recommendation } from '../contract/bench.ts';

/** Without `--guarantee`, a second answer accepts stale reads. Only the JSON has it. */
export function withAnswers(results: Omit<BenchResults, 'answers'>): BenchResults {
  const view = viewOf({ ...results, answers: [] }, {});
  const guarantee = results.requirements?.guarantee;
  const isLinearizable = guarantee === undefined || guarantee === 'linearizable';
  const question = isLinearizable ? 'linearizable' : 'guarantee';
  const sizes = viewsBySize(view);
  const questions = guarantee === undefined ? ([question, 'fresh'] as const) : ([question] as const);
  const overall = questions.map((one): Recommendation =>
    // A size that was left out may be the best for fresh reads.
    one === 'fresh' && results.isGridPruned
      ? { question: one, subject: null, sentence: answerWords.en.notForFreshness, details: [] }
      : recommendationFor(one, bestSize(one, sizes)),
  );
  const bySize = sizes.flatMap((one) =>
    one.size ? [{ ...recommendationFor(question, one), size: one.size.count }] : [],
  );
  return { ...results, answers: [...overall, ...bySize] };
}

function requirementsFor(question: Recommendation['question'], { initial }: DecisionData): Requirements {
  return question === 'fresh' ? { ...initial, staleness: recommendedFreshAfterMs } : initial;
}

/** The size whose own recommendation ranks first, or the smallest if none has one. */
function bestSize(question: Recommendation['question'], sizes: readonly BenchView[]): BenchView {
  const decisions = sizes.map(decisionOf);
  const bests = decisions.map((data) => ranked(data.profiles, requirementsFor(question, data), 1));
  const [winner] = cheapest(bests.flat(), decisions[0]!.initial, 1);
  return sizes.find((_, at) => bests[at]?.[0]?.name === winner?.name)!;
}

function recommendationFor(question: Recommendation['question'], view: BenchView): Recommendation {
  const data = decisionOf(view);
  const requirements = requirementsFor(question, data);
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
