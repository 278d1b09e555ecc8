/**
 * A subject's name, with the badges shown wherever it appears: recommended, violates its guarantee, or has a high
 * error rate.
 */
import type { JSX } from 'preact';
import type { Recommendation } from '../../harness/contract/bench.ts';
import { percent } from '../data/format.ts';
import { modeNames, type SubjectView } from './view.ts';

const recommendationLabels: Readonly<
  Record<Recommendation['question'], { readonly short: string; readonly long: string }>
> = {
  linearizable: { short: 'linearizable', long: 'best linearizable' },
  guarantee: { short: 'best', long: 'best for your requirements' },
  fresh: { short: 'fresh', long: 'best with 99.9\u00a0% fresh reads after 10\u00a0ms' },
};

export function SubjectName({ subject }: { readonly subject: SubjectView }): JSX.Element {
  return (
    <>
      <span class={subject.isBroken ? 'subject broken' : 'subject'}>{subject.name}</span>{' '}
      <Badges subject={subject} length="short" />
    </>
  );
}

export function Badges({
  subject,
  length,
}: {
  readonly subject: SubjectView;
  readonly length: 'short' | 'long';
}): JSX.Element {
  return (
    <>
      {subject.isBroken && (
        <span class="chip bad">
          ✗<span> violates its guarantee</span>
        </span>
      )}
      {subject.failed !== null && (
        <span class="chip bad" title="Latencies do not include failed operations">
          {percent(subject.failed.share, 1)} failed {modeNames[subject.failed.mode]}
        </span>
      )}
      {subject.answers.map((question) => (
        <span key={question} class={`chip ${question}`} title={recommendationLabels[question].long}>
          ★<span> {recommendationLabels[question][length]}</span>
        </span>
      ))}
    </>
  );
}
