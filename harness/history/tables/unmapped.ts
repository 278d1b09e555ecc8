/** Finds unmapped columns that could be the output, the key, an error or a time to live. */
import type { Json } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';
import { isLifetime } from '../formats/unchecked.ts';
import { inEnglish } from '../inEnglish.ts';
import { canonicalName } from '../operationNames.ts';
import { isObserver } from './cells.ts';
import { ignoredColumns, type MappedTable } from './mapping.ts';
import { columnsOf, keySpaces } from './roles.ts';
import { failureWords, isNoError, isOutcome } from './statuses.ts';

/** Names of request metadata, such as client, location and time, which is neither a key nor a result. */
const metadata =
  /region|zone|site|rack|center|centre|location|country|city|machine|host|^pod|node|replica|leader|thread|process|user|client|session|index|seq|line|^id$|request.?id|trace|span|attempt|retr|latency|duration|elapsed|took|time|date|stamp|(?:^|_)(?:ms|us|ns|sec)$|level|logger|phase|fault|comment|note|remark|description|message|error|reason|code|version|status|state|type|ttl|lease|expir|consist|quorum|mode(?!l)|role|protocol|port|addr|^ip|size|count(?!er)/i;

/** Whether a column separates runs, each of which starts with empty objects. */
export const isRun = (name: string): boolean =>
  /^(?:run|trial|experiment|test|scenario|iteration|repetition|round|seed)(?:id|no|nr|number|name|case)?$/.test(
    inEnglish(name),
  );

/** An ignored column may still have a known meaning, such as a transaction id in a table of events. */
export function unknownColumns(mapped: MappedTable): string[] {
  const known = Object.values(columnsOf(mapped.table.names, mapped.mapping.columns));
  return ignoredColumns(mapped).filter((name) => !known.includes(name));
}

/** Columns that could be a missing key, or the missing part of one. */
export function possibleKeys(mapped: MappedTable): string[] {
  const { key, process, event } = mapped.mapping.columns;
  const mayBeKey = (name: string): boolean =>
    key === undefined
      ? !metadata.test(name) || (process !== undefined && /^(?:id|user(?:[ _]?(?:id|name))?)$/i.test(name))
      : keySpaces.test(name) || /^(?:group|tenant)(?:_?id)?$/i.test(name);
  /** A key column names several objects, and some of them in more than one operation. */
  const repeats = (cells: readonly Json[]): boolean => {
    const { size } = new Set(cells.map(keyText));
    return size > 1 && size * (event === undefined ? 1 : 2) < cells.length;
  };
  return unknownColumns(mapped).filter(
    (name) => isRun(name) || (mayBeKey(name) && repeats(mapped.table.values(name))),
  );
}

/** In a table without statuses, the columns that hold only errors. */
export function possibleErrors(mapped: MappedTable): string[] {
  const { status, error } = mapped.mapping.columns;
  if ((status ?? error) !== undefined) return [];
  return unknownColumns(mapped).filter((name) => {
    // 500 is a failure among status codes, and a limit or a size elsewhere.
    const isError = (text: string): boolean =>
      (failureWords.test(text) && (/status|code|http|resp|result/i.test(name) || !/^\d+$/.test(text))) ||
      (/time.?out|fail|crash|lost/i.test(name) && /^(?:true|yes|1)$/i.test(text));
    const cells = mapped.table.values(name).filter((cell) => !isNoError(cell));
    return cells.length > 0 && cells.map(keyText).every(isError);
  });
}

/** Columns that give some operation a time to live. */
export function possibleLifetimes(mapped: MappedTable): string[] {
  return unknownColumns(mapped).filter(
    (name) => isLifetime(name, 1) && mapped.table.values(name).some((cell) => isLifetime(name, cell)),
  );
}

export const isRead = (f: string): boolean =>
  canonicalName(f) === 'pop' || isObserver(canonicalName(f) ?? '');

const emptyResult = /^(?:|false|-|.*\b(?:not[ _-]?found|missing|empty|nothing|none)\b.*)$/is;

/** A column in which reads show values that were written, or else one that only reads fill in. */
export function possibleOutput(mapped: MappedTable): string | undefined {
  const { table, mapping } = mapped;
  const reads = new Set(Object.entries(mapping.operations).flatMap(([name, f]) => (isRead(f) ? [name] : [])));
  const cells = (name: string | undefined, ofReads: boolean): string[] =>
    table.lines.flatMap((_, row) => {
      const cell = table.cell(name, row);
      return cell !== null && reads.has(keyText(table.cell(mapping.columns.f, row))) === ofReads
        ? [keyText(cell)]
        : [];
    });
  const written = new Set(cells(mapping.columns.value, false));
  const resultsIn = (name: string): string[] => cells(name, true).filter((cell) => !emptyResult.test(cell));
  const names = unknownColumns(mapped).filter((name) => !isRun(name));
  return (
    names.find((name) => !metadata.test(name) && resultsIn(name).some((cell) => written.has(cell))) ??
    names.find((name) => resultsIn(name).length > 0 && cells(name, false).every(isOutcome))
  );
}
