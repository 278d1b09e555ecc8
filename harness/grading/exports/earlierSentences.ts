/** Gives codes to the common sentences of a gradebook that was stored before messages had them. */
import type { Gradebook, GradedTrial, Text } from '../../contract/grading.ts';
import type { Coded } from '../../contract/messages/index.ts';
import { readerOf } from '../../contract/messages/stored.ts';

const read = readerOf('history', 'refusal', 'gradebook');

export function withEarlierSentences(book: Gradebook): Gradebook {
  const submissions = book.submissions.map((submission) => ({
    ...withCodes(submission),
    items: submission.items.map((item) => ({ ...withCodes(item), trials: item.trials.map(withCodes) })),
  }));
  return { ...book, submissions };
}

function withCodes<T extends Coded & Pick<GradedTrial, 'why' | 'whyNotSimulated' | 'problem'>>(holder: T): T {
  const { why, whyNotSimulated, problem } = holder;
  return {
    ...holder,
    ...codesOf(holder, [why, whyNotSimulated]),
    ...(problem && { problem: { ...problem, ...codesOf(problem, [problem.explanation]) } }),
  };
}

function codesOf(holder: Coded, texts: readonly (Text | undefined)[]): Coded {
  if (holder.coded !== undefined) return {};
  const coded = texts
    .filter((text) => typeof text === 'string')
    .map(read)
    .filter((one) => typeof one !== 'string');
  return coded.length === 0 ? {} : { coded };
}
