/** What r + w > n promises and what it does not, for the options of the subjects on the page. */
import type { JSX } from 'preact';
import { useWords } from '../page/language.ts';
import { replicasOf } from './planes.ts';
import type { SubjectView } from './view.ts';
import { gridWords } from './words/grid.ts';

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
  const words = useWords(gridWords);
  const isSloppy = subjects.some((subject) => optionOf(subject, 'sloppy') === 'on');
  const hasLevel = subjects.some((subject) => (optionOf(subject, 'level') ?? 'QUORUM') !== 'QUORUM');
  return (
    <>
      <ul class="legend">
        <li>
          <span class="frame strict" /> {words.overlap}
        </li>
        <li>
          <span class="frame" /> {words.noOverlap}
        </li>
        {subjects.some(({ isRecommended }) => isRecommended) && <li>{words.star}</li>}
      </ul>
      <p class="note">
        {words.aboutFresh}
        {subjects.some(hasWallClocks) && words.aboutWallClocks}
        {isSloppy && words.aboutSloppy}
        {hasLevel && words.aboutLevel}
      </p>
    </>
  );
}
