/** The teacher's decisions, in a student's report and on the class page. */
import type { JSX } from 'preact';
import { textIn, type SubmissionGrade } from '../../harness/contract/grading.ts';
import { headline, visible } from '../data/text.ts';
import { Panel } from '../page/panel.tsx';
import { Advice } from '../panels/advice.tsx';
import { pageOf, type Part } from './classPart.ts';
import { decisionsOf, type ShownDecision } from './decisions.ts';
import { decisionWords } from './decisionWords.ts';

export function StudentDecisions({
  grade,
  language,
}: {
  readonly grade: SubmissionGrade;
  readonly language: string;
}): JSX.Element | null {
  const decisions = decisionsOf(grade, language);
  if (decisions.length === 0) return null;
  const words = decisionWords(language);
  return (
    <section id="decisions">
      <h2>{words.heading}</h2>
      {decisions.map((decision, at) => (
        <article key={at}>
          <h3>
            {visible(decision.title, 200)} <small>{decision.points}</small>
          </h3>
          <Advice
            parts={[
              { label: words.reason, text: decision.reason },
              ...(decision.original === undefined
                ? []
                : [{ label: words.original, text: explained(decision, language) }]),
            ]}
          />
        </article>
      ))}
    </section>
  );
}

/** Why Ordeal failed a hidden item would disclose its test. */
function explained({ item, original = '' }: ShownDecision, language: string): string {
  const why = item?.visibility === 'visible' ? item.why : undefined;
  return why === undefined ? original : `${original}: ${headline(textIn(why, language))}`;
}

export function ClassDecisions({ submissions, language }: Part): JSX.Element | null {
  const all = submissions.flatMap((grade) => decisionsOf(grade, language).map((one) => ({ grade, ...one })));
  if (all.length === 0) return null;
  return (
    <Panel id="decisions" title={decisionWords(language).classHeading} gist={String(all.length)}>
      <ul>
        {all.map(({ grade, item, title, points, original, reason }, at) => (
          <li key={at}>
            <a href={`${pageOf(grade)}#decisions`}>{visible(grade.student ?? grade.name, 80)}</a>,{' '}
            {visible(textIn(item?.title ?? title, language))}: <b>{points}</b>
            {original !== undefined && ` (Ordeal: ${original})`}. {visible(reason, 300)}
          </li>
        ))}
      </ul>
    </Panel>
  );
}
