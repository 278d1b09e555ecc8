/** Gives codes to the common sentences of a gradebook that was stored before messages had them. */
import type { Gradebook, GradedTrial, Text } from '../../contract/grading.ts';
import type { Coded } from '../../contract/messages/index.ts';
import { readerOf, refusalCodes, storedCodes } from '../../contract/messages/stored.ts';

/** The list is frozen: newer sentences are stored with their codes. */
const read = readerOf([
  ...storedCodes,
  ...refusalCodes,
  'run-timed-out',
  'program-missing',
  'archive-format',
  'cannot-unpack',
  'link-outside',
  'no-manifest',
  'rename-manifest',
  'example',
  'run-init',
  'unknown-model',
  'nearest-model',
  'at-position',
  'trailing-comma',
  'json-comment',
  'missing-comma',
  'straight-quotes',
  'missing-fields',
  'the-object',
  'unknown-field',
  'nearest-field',
  'grading-refuses-adapter',
  'exits-on-request',
  'exit-cause',
  'two-operations',
  'mute',
  'only-errors',
  'never-succeeded',
  'ended-with',
  'first-node-printed',
  'find-uncaught',
  'finish-responses',
  'try-curl',
  'wrong-api',
  'node-returned',
  'no-route',
  'or-unwritten',
  'method-rejected',
  'body-rejected',
  'result-elsewhere',
  'reproduce-with-curl',
  'suggested-fix',
  'no-other-route',
  'source-mentions',
  'add-route',
  'language-not-simulated',
]);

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
