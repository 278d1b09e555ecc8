/** A row for each kind of operation. On a phone, the rows become blocks with labelled values. */
import type { JSX } from 'preact';
import type { KindReport } from '../../harness/contract/results.ts';
import { count, milliseconds } from '../data/format.ts';
import { shortErrorText } from '../data/outcomes.ts';
import { visible } from '../data/text.ts';
import { useLanguage } from '../page/language.ts';
import { behaviourWords } from './words.ts';

/** The JSON results have the rest. */
const rowsMax = 20;
const errorsMax = 2;

interface TableProps {
  readonly rows: readonly KindReport[];
  readonly isTimed: boolean;
}

export function KindTable({ rows, isTimed }: TableProps): JSX.Element {
  const language = useLanguage();
  const words = behaviourWords[language];
  const counted = (['ok', 'refused', 'fail', 'info'] as const).filter(
    (outcome) => outcome !== 'refused' || rows.some(({ refused }) => refused > 0),
  );
  const columns = [...counted, ...(isTimed ? (['median', 'p99', 'outage'] as const) : [])];
  const hasErrors = rows.some(({ errors }) => errors.length > 0);
  const textOf = (row: KindReport, column: (typeof columns)[number]): string => {
    if (column === 'outage')
      return row.longestOutage ? milliseconds(row.longestOutage.ms, language) : words.none;
    if (column === 'median' || column === 'p99') return milliseconds(row[`${column}Ms`], language);
    return count(row[column], language);
  };
  return (
    <table id="kinds" aria-label={words.table}>
      <thead>
        <tr>
          {(['kind', ...columns, ...(hasErrors ? (['errors'] as const) : [])] as const).map((column) => (
            <th key={column} scope="col" class={column}>
              {words.columns[column]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.slice(0, rowsMax).map((row) => (
          <tr key={row.kind}>
            <th scope="row">{visible(row.kind, 40)}</th>
            {columns.map((column) => (
              <td
                key={column}
                class={column === 'outage' ? 'longest' : undefined}
                data-name={words.columns[column]}
              >
                {textOf(row, column)}
              </td>
            ))}
            {hasErrors && (
              <td class="errors">
                {row.errors.slice(0, errorsMax).map(({ error, count: times }) => (
                  <span key={error}>
                    {count(times, language)}×{' '}
                    <q>
                      <code>{visible(shortErrorText(error, language), 120)}</code>
                    </q>{' '}
                  </span>
                ))}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
