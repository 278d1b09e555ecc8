/** Times that stand in several columns, or in several units that nobody names: a part alone would order things wrongly. */
import type { Json } from '../../../nodes/kernel/wire.ts';
import { columnsOf, unitOfColumn, type Columns, type Row } from './columnRoles.ts';

/** What is wrong with the columns of times, in words; undefined if nothing is. */
export function doubtOfTimes(
  rows: readonly Row[],
  names: readonly string[],
  columns: Columns,
  chosen: Columns,
): string | undefined {
  const cells = (name = ''): readonly Json[] =>
    rows.flatMap(({ fields: { [name]: cell = null } }) => (cell === null ? [] : [cell]));
  for (const role of ['start', 'end'] as const) {
    const { [role]: column } = columns;
    if (column === undefined || chosen[role] !== undefined) continue;
    const { [role]: finer } = columnsOf(
      names.filter((name) => !Object.values(columns).includes(name)),
      {},
      '',
    );
    const isPart =
      unitOfColumn(finer) !== undefined && cells(column).every(isWhole) && new Set(cells(finer)).size > 1;
    if (isPart)
      return (
        `${column} and ${finer} may be two parts of one timestamp; merge them ` +
        `into one column, or choose one with --columns ${role}=NAME`
      );
  }
  const { start, end } = columns;
  const isSame = start === undefined || end === undefined || unitOfColumn(start) !== undefined;
  const spans = rows.flatMap(({ fields }) => {
    const [from, to] = [fields[start ?? ''] ?? null, fields[end ?? ''] ?? null];
    return from === null || to === null ? [] : [{ from: Number(from), to: Number(to) }];
  });
  const areApart =
    spans.length > 0 && spans.every(({ from, to }) => from >= secondsOfToday && to / from > 500);
  return !isSame && areApart
    ? `${start} and ${end} seem to use different units; put the units ` +
        'in the column names, such as start_s and end_ms'
    : undefined;
}

/** Since 1970, in 2001: what is counted from the beginning of a run is less in most units. */
const secondsOfToday = 1e9;

/** Whether a time has nothing behind its seconds, or whatever it counts. */
const isWhole = (time: Json): boolean => !/[.,]\d/.test(JSON.stringify(time));
