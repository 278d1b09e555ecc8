/** The items that most of a class got wrong, so that the teacher knows what to explain again. */
import type { JSX } from 'preact';
import { originalItem } from '../../harness/contract/decisions.ts';
import {
  decidingTrial,
  textIn,
  type ItemGrade,
  type SubmissionGrade,
} from '../../harness/contract/grading.ts';
import { isLanguage } from '../../harness/contract/language.ts';
import { visible } from '../data/text.ts';
import { Panel } from '../page/panel.tsx';
import { languages } from '../story/languages.ts';
import { pageOf, type Part } from './classPart.ts';

interface Mistake {
  readonly item: ItemGrade;
  readonly madeBy: readonly SubmissionGrade[];
  /** How many submissions have a result for this item. */
  readonly outOf: number;
  /** The likely cause that most of their reports give, if any gives one. */
  readonly cause: { readonly text: string; readonly count: number } | undefined;
}

const shownMax = 6;
const examplesMax = 3;

/** Most common first. Only a failed test shows a mistake: an item that was blocked, withheld or never ran does not. */
export function mistakesOf(submissions: readonly SubmissionGrade[], language: string): readonly Mistake[] {
  const failures = submissions.flatMap((grade) =>
    grade.items
      .filter((item) => item.status === 'failed' && originalItem(item).status === 'failed')
      .map((item) => ({ grade, item })),
  );
  return largestFirst(failures, ({ grade, item }) => `${grade.rubric.hash} ${item.id}`).map((alike) => {
    const { grade, item } = alike[0]!;
    const causes = alike.flatMap((failure) => likelyCauseOf(failure.item, language) ?? []);
    const [commonest] = largestFirst(causes, (cause) => cause);
    return {
      item,
      madeBy: alike.map((failure) => failure.grade),
      outOf: submissions
        .filter(({ rubric }) => rubric.hash === grade.rubric.hash)
        .filter(({ items }) => !items.some(({ id, status }) => id === item.id && status === 'withheld'))
        .length,
      cause: commonest && { text: commonest[0]!, count: commonest.length },
    };
  });
}

function largestFirst<T>(all: readonly T[], keyOf: (one: T) => string): readonly (readonly T[])[] {
  const groups = new Map<string, T[]>(all.map((one) => [keyOf(one), []]));
  for (const one of all) groups.get(keyOf(one))!.push(one);
  return [...groups.values()].sort((one, other) => other.length - one.length);
}

function likelyCauseOf({ trials }: ItemGrade, language: string): string | undefined {
  const sentences = languages[isLanguage(language) ? language : 'en'];
  const rows = decidingTrial(trials, false)?.advice?.[sentences.language];
  return rows?.find(({ label }) => label === sentences.labels.cause)?.text;
}

export function CommonMistakes({ submissions, words, language }: Part): JSX.Element | null {
  const mistakes = mistakesOf(submissions, language).slice(0, shownMax);
  if (mistakes.length === 0) return null;
  return (
    <Panel id="mistakes" title={words.class.mistakes} isOpen>
      <ol class="mistakes">
        {mistakes.map(({ item, madeBy, outOf, cause }, rank) => (
          <li key={rank}>
            <b>{words.class.failedBy(madeBy.length, outOf)}</b> {visible(textIn(item.title, language), 200)}
            {cause && (
              <p>
                {words.class.likelyCause(cause.count)} {visible(cause.text, 400)}
              </p>
            )}
            <p class="note">
              {words.class.examples}{' '}
              {madeBy.slice(0, examplesMax).map((grade, at) => [
                at > 0 && '; ',
                <a key={grade.name} href={`${pageOf(grade)}#${item.id}`}>
                  {visible(grade.student ?? grade.name, 60)}
                </a>,
              ])}
            </p>
          </li>
        ))}
      </ol>
    </Panel>
  );
}
