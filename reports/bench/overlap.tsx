/** What r + w > n promises and what it does not, for the options of the subjects on the page. */
import type { JSX } from 'preact';
import { replicasOf } from './planes.ts';
import type { SubjectView } from './view.ts';

function optionOf({ results: { subject } }: SubjectView, name: string): string | number | undefined {
  return subject.model === 'quorum' ? subject.options[name] : undefined;
}

function hasWallClocks(subject: SubjectView): boolean {
  return optionOf(subject, 'timestamps') === 'wall';
}

/** Whether reads do reach every acknowledged write, so that only its timestamp can make them ignore it. */
export function overlapsWithWallClocks(subject: SubjectView): boolean {
  const n = replicasOf(subject);
  // An absent size, or 0, means a majority.
  const sizeOf = (name: string): number => Number(optionOf(subject, name)) || Math.floor(n / 2) + 1;
  const level = optionOf(subject, 'level') ?? 'QUORUM';
  const overlaps = level === 'QUORUM' ? sizeOf('r') + sizeOf('w') > n : level === 'ALL';
  return overlaps && hasWallClocks(subject) && optionOf(subject, 'sloppy') !== 'on';
}

/** The legend of the r × w planes. */
export function OverlapLegend({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element {
  const isSloppy = subjects.some((subject) => optionOf(subject, 'sloppy') === 'on');
  const hasLevel = subjects.some((subject) => (optionOf(subject, 'level') ?? 'QUORUM') !== 'QUORUM');
  return (
    <>
      <ul class="legend">
        <li>
          <span class="frame strict" /> r + w &gt; n: every read reaches a replica that received the latest
          acknowledged write
        </li>
        <li>
          <span class="frame" /> r + w ≤ n: it may reach none, even without faults
        </li>
        {subjects.some(({ isRecommended }) => isRecommended) && <li>★ recommended</li>}
      </ul>
      <p class="note">
        “Fresh” is measured without faults, for one write at a time. A read may or may not see a write that is
        still in flight.
        {subjects.some(hasWallClocks) &&
          ' With wall-clock timestamps, as in one-round, replicas acknowledge but discard a write whose timestamp is lower than that of an earlier write. Reads can then be stale even with r + w > n.'}
        {isSloppy && ' With sloppy=on, quorums overlap only while every replica responds in time.'}
        {hasLevel && ' With level=ONE or level=ALL, r and w are ignored.'}
      </p>
    </>
  );
}
