/** The cost of more replicas, for quorums of one, a majority and all. */
import type { JSX } from 'preact';
import { count, milliseconds } from '../data/format.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { replicasOf, sizeOf } from './planes.ts';
import { Table } from './table.tsx';
import type { SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { chartWords } from './words/chart.ts';

interface QuorumSize {
  readonly name: string;
  readonly of: (n: number) => number;
}

function sizesIn(language: Language): readonly QuorumSize[] {
  const words = chartWords[language];
  return [
    { name: words.one, of: () => 1 },
    { name: words.aMajority, of: (n: number) => Math.floor(n / 2) + 1 },
    { name: words.all, of: (n: number) => n },
  ];
}

export function Scaling({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(chartWords);
  const families = sizesIn(language).flatMap((r) => sizesIn(language).map((w) => ({ r, w })));
  const ns = [...new Set(subjects.map(replicasOf))].sort((a, b) => a - b);
  const rows = families.flatMap(({ r, w }) => {
    const members = ns.map((n) =>
      subjects.find(
        (subject) =>
          replicasOf(subject) === n && sizeOf(subject, 'r') === r.of(n) && sizeOf(subject, 'w') === w.of(n),
      ),
    );
    return members.filter(Boolean).length < 2 ? [] : [{ name: words.quorums(r.name, w.name), members }];
  });
  const sizesOf = (subject: SubjectView): string =>
    [replicasOf(subject), sizeOf(subject, 'r'), sizeOf(subject, 'w')].join(' ');
  // If subjects also differ in other options, a cell would have to show several of them.
  const isAmbiguous = new Set(subjects.map(sizesOf)).size < subjects.length;
  if (ns.length < 2 || rows.length === 0 || isAmbiguous) return null;
  return (
    <Panel id="scaling" title={words.scaling}>
      <p class="note">{words.aboutScaling}</p>
      <Table head={['', ...ns.map((n) => `n=${n}`)]}>
        {rows.map(({ name, members }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {members.map((subject, at) => (
              <td key={ns[at]}>{subject ? <Costs subject={subject} /> : words.notCompared}</td>
            ))}
          </tr>
        ))}
      </Table>
    </Panel>
  );
}

function Costs({ subject }: { readonly subject: SubjectView }): JSX.Element {
  const language = useLanguage();
  const capacity = subject.measured?.capacity;
  return (
    <>
      {subject.isBroken && '✗ '}
      <b>{milliseconds(subject.load?.all.response.meanMs, language)}</b>
      {capacity && (
        <small>
          {' '}
          {!capacity.isSaturated && '≥ '}
          {count(capacity.perSecond, language)}/s
        </small>
      )}
    </>
  );
}
