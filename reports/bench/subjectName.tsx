/**
 * A subject's name, with the badges shown wherever it appears: recommended, violates its guarantee, or has a high
 * error rate.
 */
import type { JSX } from 'preact';
import { percent } from '../data/format.ts';
import { modeNames, type SubjectView } from './view.ts';

export function SubjectName({ subject }: { readonly subject: SubjectView }): JSX.Element {
  return (
    <>
      <span class={subject.isBroken ? 'subject broken' : 'subject'}>{subject.name}</span>{' '}
      <Badges subject={subject} />
    </>
  );
}

export function Badges({ subject }: { readonly subject: SubjectView }): JSX.Element {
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
      {subject.isRecommended && (
        <span class="chip recommended" title="recommended">
          ★<span> recommended</span>
        </span>
      )}
    </>
  );
}
