/** A user's program beside the quorum model with the same sizes. Bars show at a glance whether the two change alike. */
import type { JSX } from 'preact';
import type { ReferenceFigures } from '../../harness/contract/bench.ts';
import { milliseconds, share } from '../data/format.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Table } from './table.tsx';
import type { SubjectView } from './view.ts';
import { pageWords } from './words/page.ts';
import { measuredMeanMs } from '../../harness/decision/findings.ts';

export const referenceStyle = `#reference table{width:100%}
#reference td,#reference thead th{text-align:left}
#reference td{width:30%}
#reference thead td{width:auto}
.paired{display:flex;align-items:center;gap:.4rem;line-height:1.25;white-space:nowrap}
.paired svg{height:.6rem;border-radius:2px;background:var(--link)}
.paired.theirs{color:var(--muted);font-size:.85em}
.paired.theirs svg{background:currentColor;opacity:.45}`;

/** The longest bar, as a percentage of its cell. The rest is for the figure. */
const barMax = 60;

type Figures = Omit<ReferenceFigures, 'protocol' | 'samples'>;

interface Row {
  readonly name: string;
  readonly own: Readonly<Record<keyof Figures, number | null>>;
  readonly reference: ReferenceFigures;
}

export function Reference({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(pageWords);
  const rows = subjects.flatMap(rowOf);
  if (rows[0] === undefined) return null;
  const hasFittedEnds = subjects.some(({ measured }) => measured?.hasFittedEnds);
  const cellOf = ({ own, reference }: Row, figure: keyof Figures): JSX.Element => {
    const longest = Math.max(...rows.flatMap((row) => [row.own[figure] ?? 0, row.reference[figure] ?? 0]));
    const textOf = (value: number): string => (figure === 'fresh' ? share : milliseconds)(value, language);
    const bar = (value: number | null, side: 'yours' | 'theirs'): JSX.Element => (
      <div class={`paired ${side}`}>
        <svg aria-hidden="true" width={`${Math.round((barMax * (value ?? 0)) / (longest || 1))}%`} />
        {value === null ? '–' : textOf(value)}
      </div>
    );
    return (
      <td>
        {bar(own[figure], 'yours')}
        {bar(reference[figure], 'theirs')}
      </td>
    );
  };
  return (
    <section id="reference">
      <h2>{words.besideReference}</h2>
      <p class="note">{words.aboutReference(rows[0].reference.protocol)}</p>
      {hasFittedEnds && <p class="note">{words.referenceDisk}</p>}
      <Table head={['', words.meanRead, words.meanWrite, words.freshAtOnce]}>
        {rows.map((row) => (
          <tr key={row.name}>
            <th scope="row">{row.name}</th>
            {cellOf(row, 'readMs')}
            {cellOf(row, 'writeMs')}
            {cellOf(row, 'fresh')}
          </tr>
        ))}
      </Table>
    </section>
  );
}

function rowOf({ name, load, measured }: SubjectView): readonly Row[] {
  if (load === null || measured?.reference === undefined) return [];
  const own = {
    readMs: measuredMeanMs('read', measured),
    writeMs: measuredMeanMs('write', measured),
    fresh: measured.staleness?.fresh[0]?.fresh ?? null,
  };
  return [{ name, own, reference: measured.reference }];
}
