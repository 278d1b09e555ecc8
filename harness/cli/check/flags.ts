/** The flags of `check`, as they are typed and as they are meant. */
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Reading } from '../../history/columns/events.ts';
import { roleNamed, roles, type Columns } from '../../history/formats/columnRoles.ts';
import { guaranteeNamed } from '../../contract/guaranteeNamed.ts';

export interface Flags {
  readonly spec?: string;
  readonly guarantee?: string;
  readonly format: string;
  readonly columns?: Columns;
  readonly sort?: 'file' | 'time';
  readonly initial?: string;
  readonly nilRead?: Reading['nilRead'];
  readonly failedCas?: Reading['failedCas'];
  readonly ownWrites?: Exclude<Reading['ownWrites'], undefined>;
  readonly budget: number;
  readonly exportEdn?: string;
  readonly json?: boolean;
  readonly brief?: boolean;
}

export interface CheckFlags {
  readonly spec?: string;
  /** `strongest`: the strongest level of the spec, and which held if it did not. */
  readonly guarantee?: Guarantee | 'strongest';
  /** The name of a format, or `auto`. */
  readonly format: string;
  readonly reading: Partial<Reading>;
  /** Which column of a table is what. */
  readonly columns?: Columns;
  readonly sort?: 'file' | 'time';
  readonly initial?: Json;
}

/** Throws UsageError for a level that there is not. */
export function checkFlagsOf({
  spec,
  guarantee,
  format,
  columns,
  sort,
  initial,
  nilRead,
  failedCas,
  ownWrites,
}: Flags): CheckFlags {
  return {
    format,
    ...(sort === undefined ? {} : { sort }),
    reading: {
      ...(nilRead === undefined ? {} : { nilRead }),
      ...(failedCas === undefined ? {} : { failedCas }),
      ...(ownWrites === undefined ? {} : { ownWrites }),
    },
    ...(columns === undefined ? {} : { columns }),
    ...(spec === undefined ? {} : { spec }),
    ...(guarantee === undefined ? {} : { guarantee: guaranteeNamed(guarantee, 'strongest') }),
    ...(initial === undefined ? {} : { initial: valueOf(initial) }),
  };
}

/** `process=client,start=t0`. Throws UsageError. */
export function columnsIn(text: string): Columns {
  const pairs = text.split(',').map((pair) => {
    const [, role = '', name = ''] = /^\s*([^=]*?)\s*=\s*(.*?)\s*$/.exec(pair) ?? [];
    const known = roleNamed(role);
    if (known === undefined || name === '')
      throw new UsageError(
        `--columns expects ROLE=NAME, with commas between them, found '${pair}'; the roles are ${roles.join(', ')}`,
      );
    return [known, name] as const;
  });
  return Object.fromEntries(pairs);
}

/** JSON, or `nil` as EDN has it, or else a text. */
function valueOf(text: string): Json {
  if (text === 'nil') return null;
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text;
  }
}
