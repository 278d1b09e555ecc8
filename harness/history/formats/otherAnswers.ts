/**
 * Answers in a column whose name says nothing to us, such as `seen`: without them every read would have found nothing, and
 * the verdict would be on what never happened.
 */
import type { Json } from '../../../nodes/kernel/wire.ts';
import { UsageError } from '../../contract/exit.ts';
import { keyText } from '../../specs/describe.ts';
import type { History } from '../columns/history.ts';
import { nullId } from '../columns/interner.ts';
import { okOutcome } from '../columns/operations.ts';
import { usualWord } from '../usualWords.ts';
import { columnsOf, type Columns, type Row } from './columnRoles.ts';
import { typeColumn } from './eventTypes.ts';
import { withBytesOf } from './fileBytes.ts';
import type { HistoryFormat } from './format.ts';
import { withJoinedKeys } from './joinedKeys.ts';
import { isObserver } from './operationNames.ts';
import { circumstances, isOfRuns } from './otherKeys.ts';
import { isOutcome } from './outcomes.ts';

/** Of the rows that read, and of the others. */
const lookedAt = 1000;

/** Throws UsageError where no read says what it answered, and another column may. Only there the file is read again. */
export function refuseSilentReads(
  file: string,
  { rows }: HistoryFormat,
  history: History,
  chosen: Columns = {},
): void {
  if (rows === undefined || chosen.output !== undefined) return;
  const read = silentRead(history);
  if (read === undefined) return;
  const reads: Row[] = [];
  const others: Row[] = [];
  withBytesOf(file, (source) => {
    for (const row of withJoinedKeys(rows(file, source), chosen)) {
      const { f = '' } = columnsOf(Object.keys(row.fields), chosen, file);
      const among = isRead(row.fields[f] ?? null) ? reads : others;
      if (among.length < lookedAt) among.push(row);
      else if (reads.length === others.length) break;
    }
  });
  const [name] = answersIn(reads, others, (names) => columnsOf(names, chosen, file));
  if (name !== undefined)
    throw new UsageError(
      `${file}: no ${read} has a result; if it is in '${name}', pass ` +
        `--columns output=${name}; otherwise remove that column`,
    );
}

const isRead = (f: Json): boolean =>
  typeof f === 'string' && (usualWord(f) === 'pop' || isObserver(usualWord(f) ?? ''));

/** What the first read is called, if something was read, and nothing found. O(operations) at worst. */
function silentRead({ operations, events }: History): string | undefined {
  const { f, outcome, output } = operations;
  const areReads = Array.from({ length: events.fNames.size }, (_, id) => isRead(events.fNames.get(id)));
  let first: number | undefined;
  for (let row = 0; row < operations.length; row++) {
    if (areReads[f[row] ?? 0] !== true || outcome[row] !== okOutcome) continue;
    if (output[row] !== nullId) return undefined;
    first ??= f[row];
  }
  return first === undefined ? undefined : events.fNames.get(first);
}

const saysNothing = /^(?:|false|-|.*\b(?:not[ _-]?found|missing|empty|nothing|none)\b.*)$/is;

/** The columns that mean nothing to us, and say something of reads alone, or what others wrote. */
function answersIn(
  reads: readonly Row[],
  others: readonly Row[],
  columnsIn: (names: readonly string[]) => Columns,
): readonly string[] {
  const names = [...new Set([...reads, ...others].flatMap(({ fields }) => Object.keys(fields)))];
  const columns = columnsIn(names);
  const { key = '' } = columns;
  const taken = new Set([...Object.values(columns), ...key.split('+'), typeColumn(others[0]?.fields ?? {})]);
  const cells = (rows: readonly Row[], name = ''): readonly string[] =>
    rows.flatMap(({ fields: { [name]: cell = null } }) => (cell === null ? [] : [keyText(cell)]));
  const written = new Set(cells(others, columns.value));
  return names
    .filter((name) => !taken.has(name) && !isOfRuns(name))
    .filter((name) => {
      const said = cells(reads, name).filter((cell) => !saysNothing.test(cell));
      const isOfReads = said.length > 0 && cells(others, name).every(isOutcome);
      return isOfReads || (!circumstances.test(name) && said.some((cell) => written.has(cell)));
    });
}
