/** For each configuration: how many samples stand behind its figures, and the options that were derived from the network. */
import type { JSX } from 'preact';
import type { Measured } from '../../harness/contract/bench.ts';
import { loadFor } from '../../harness/decision/findings.ts';
import { count, milliseconds } from '../data/format.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Table } from './table.tsx';
import type { BenchView } from './view.ts';
import { methodWords } from './words/method.ts';

export function Samples({ view }: { readonly view: BenchView }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(methodWords);
  const rows = view.subjects.flatMap(({ name, measured }) =>
    measured?.timing ? [{ name, counts: countsOf(measured), ...measured.timing }] : [],
  );
  if (rows.length === 0) return null;
  return (
    <Table
      head={[words.samples, words.reads, words.writes, words.probes, words.clientTimeout, words.derived]}
    >
      {rows.map(({ name, counts, clientTimeoutMs, options }) => (
        <tr key={name}>
          <th scope="row">{name}</th>
          {counts.map((samples, at) => (
            <td key={at}>{count(samples, language)}</td>
          ))}
          <td>{milliseconds(clientTimeoutMs, language)}</td>
          <td class="text">
            {Object.entries(options)
              .map((pair) => pair.join('='))
              .join(', ') || '–'}
          </td>
        </tr>
      ))}
    </Table>
  );
}

/** Reads, writes and probes. */
function countsOf(measured: Measured): readonly number[] {
  const operations = (['read', 'write'] as const).map((kind) => loadFor(kind, measured)?.[kind].count ?? 0);
  return [...operations, (measured.staleness?.fresh ?? []).reduce((sum, { reads }) => sum + reads, 0)];
}
