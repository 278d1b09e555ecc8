/** Finds true/false columns that may say whether operations took effect. */
import type { Json } from '../../base/json.ts';
import { isHarmless } from '../../history/formats/unchecked.ts';
import { isFlag, splitsBy, type Split } from '../../history/tables/flags.ts';
import type { FlagMeaning, MappedTable } from '../../history/tables/mapping.ts';
import { presence } from '../../history/tables/nested.ts';
import { unknownColumns } from '../../history/tables/unmapped.ts';
import type { CheckInput } from '../input.ts';
import { tableOf } from '../recording.ts';
import { isNullToken } from '../valueFlow.ts';
import { mappingFlag, remapped, type Alternative } from './alternatives.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

const meaningTexts: Readonly<Record<FlagMeaning, Phrase>> = {
  refused: message('check.was-refused'),
  info: message('check.may-have-failed'),
};

/** A refusal can reverse either verdict. An unknown outcome can only make a history valid. */
export function* outcomeFlags(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { recording, options } = input;
  const { flags = {} } = options.mapping;
  const candidatesIn = (mapped: MappedTable): string[] => {
    // An empty status may be a refusal. So may an empty `swapped`, which only the reader of tables takes for one.
    const { status, swapped } = mapped.mapping.columns;
    const withRole = [status, recording.mapped ? undefined : swapped].flatMap((name) => name ?? []);
    return [...unknownColumns(mapped), ...withRole].filter(
      (name) => !Object.hasOwn(flags, name) && isFlag(mapped.table, name),
    );
  };
  const sample = tableOf(recording);
  const mapped = sample && candidatesIn(sample).length > 0 ? tableOf(recording, Infinity) : undefined;
  if (mapped === undefined) return;
  for (const name of candidatesIn(mapped)) {
    const splits = splitsBy(mapped, name);
    // A column such as `retried` or `shard` is no reason to doubt a valid history, or that an operation ended.
    const isWeak = splits.some((split) => split.isWeak);
    if (isWeak && ((valid && isHarmless(name)) || isNumeric(mapped, name))) continue;
    // Inside a response, a false `found` can only mean that nothing was found.
    const isCertain = valid || isWeak || presence.test(name.split('.')[1] ?? '');
    for (const meaning of isCertain ? (['refused'] as const) : (['refused', 'info'] as const))
      for (const value of ['false', 'true'] as const) {
        if (value === 'true' && name === mapped.mapping.columns.status) continue;
        if (!isPlausible(mapped, name, splits, value)) continue;
        const chosen = { flags: { ...flags, [name]: { [value]: meaning } } };
        yield {
          choice: message('check.flag-column', {
            value,
            name,
            meaning: meaningTexts[meaning],
            ifSo: mappingFlag(chosen),
            otherwise: mappingFlag({ flags: { ...flags, [name]: {} } }),
          }),
          apply: remapped(input, chosen),
        };
      }
  }
}

/** 0 and 1 also number shards and attempts, so they count only where an operation can be refused. */
function isNumeric({ table }: MappedTable, name: string): boolean {
  return table.values(name).some((cell) => typeof cell === 'number');
}

/** Whether the rows with this value look like operations that did not succeed. */
function isPlausible(
  mapped: MappedTable,
  name: string,
  splits: readonly Split[],
  value: 'true' | 'false',
): boolean {
  const {
    table,
    mapping: { columns },
  } = mapped;
  const resultOf = (row: number): Json => table.cell(columns.output, row) ?? table.cell(columns.value, row);
  const isEmpty = (result: Json): boolean =>
    result === null || isNullToken(result) || (Array.isArray(result) && result.length === 0);
  // Reads that returned data show that the column is about something else, such as a cache.
  if (splits.some(({ kind, rows }) => kind === 'read' && !rows[value].map(resultOf).every(isEmpty)))
    return false;
  const hasResult = (row: number): boolean =>
    typeof table.cell(columns.output, row) === 'boolean' || table.cell(columns.swapped, row) !== null;
  return splits.some(({ kind, rows }) =>
    kind === 'conditional' ? !rows[value].every(hasResult) : kind === 'read' || !isNumeric(mapped, name),
  );
}
