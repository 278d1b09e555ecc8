/** Which column of a table, or member of an object, says what of an operation: by its name, or as somebody says. */
import type { JsonObject } from '../../../nodes/kernel/wire.ts';
import { UsageError } from '../../contract/exit.ts';
import { inEnglish } from '../inEnglish.ts';
import { unitNamed } from './times.ts';

/** In the order in which their columns are looked for: a name may say several things. */
export const roles = [
  'process',
  'f',
  'key',
  'value',
  'output',
  'start',
  'end',
  'duration',
  'status',
  'node',
  'error',
  'txn',
] as const;
export type Role = (typeof roles)[number];
const times: readonly Role[] = ['start', 'end', 'duration'];

/** What stands in a row, or an object, by the names of the columns. */
export interface Row {
  /** From 1. */
  readonly line: number;
  readonly fields: JsonObject;
}

/** The names of columns by what they are, as `--columns` gives them. */
export type Columns = Readonly<Partial<Record<Role, string>>>;

/** The usual names, in lower case and without anything but letters and digits; the likeliest first. */
export const usualNames: Readonly<Record<Role, readonly string[]>> = {
  process: words(
    'process processid proc client clientid clientname thread threadid threadname session sessionid worker workerid connection connectionid actor',
  ),
  f: words(
    'f op operation operationtype operationname optype opname method command cmd action function statement kind verb type',
  ),
  key: words(
    'key k register object objectid variable var resource resourceid lock lockname queue queuename topic account accountid product productid sku path',
  ),
  // What is added, taken or moved; the likeliest names first.
  value: words(
    'input inputvalue arg args argument arguments amount quantity qty delta element elem value val v written writtenvalue writevalue item newvalue new body requestbody payload data',
  ),
  // `value` beside `arg` or `amount` is what came back.
  output: words(
    'output outputvalue result returnvalue returned response reply answer readvalue ret out return responsebody got observed actual received balance value val',
  ),
  start: words(
    'start starttime starttimestamp startts startat startedat started begin begintime began beginat invoke invoketime invoked invokedat invocation invocationtime call calltime calledat timestampstart timestart',
  ),
  end: words(
    'end endtime endtimestamp endts endat endedat ended finish finishtime finished finishedat complete completetime completed completedat completion completiontime return returntime returnedat stop stoptime timestampend timeend commitat committime committs committimestamp',
  ),
  // From the start to the end, with its unit.
  duration: words('duration latency elapsed took'),
  status: words(
    'status ok success succeeded successful committed outcome statuscode httpstatus httpcode responsecode isok issuccess issuccessful acked acknowledged state type',
  ),
  node: words('node server host replica nodeid serverid'),
  error: words(
    'error err errormessage errorcode errno exitcode exitstatus returncode rc exception failed failure aborted timedout cancelled',
  ),
  txn: words('txn txnid tx txid transaction transactionid transactionnumber trx trxid xid'),
};

function words(text: string): readonly string[] {
  return text.split(' ');
}

const unit =
  /(?:nanoseconds|nanos|nsec|ns|microseconds|micros|usec|us|µs|milliseconds|millis|msec|ms|seconds|secs|sec|s)$/;

/** The nanoseconds that a column of times counts in, if its name says so: `start_ms`, `Invoke Time (us)`. */
export function unitOfColumn(name: string | undefined): bigint | undefined {
  const plain = inEnglish(name ?? '');
  // `starts` and `ends` are no seconds, as `start_s` is.
  const isWhole =
    usualNames.start.includes(plain) ||
    usualNames.end.includes(plain) ||
    /^(?:starts|ends|ts)$/i.test(name ?? '');
  return isWhole ? undefined : unitNamed(unit.exec(plain)?.[0] ?? '');
}

/** The role that somebody means, by its name or by a usual name of its columns: `result` is `output`. */
export function roleNamed(name: string): Role | undefined {
  return (
    roles.find((role) => role === name) ?? roles.find((role) => usualNames[role].includes(inEnglish(name)))
  );
}

/** By role, the name of the column as it stands there. Throws UsageError for a column that is not there. */
export function columnsOf(names: readonly string[], chosen: Columns, file: string): Columns {
  const found: Partial<Record<Role, string>> = {};
  for (const [role, name] of Object.entries(chosen) as [Role, string][]) {
    const column =
      names.find((one) => one === name) ?? names.find((one) => inEnglish(one) === inEnglish(name));
    if (column === undefined)
      throw new UsageError(`${file} has no column '${name}'; its columns are ${names.join(', ')}`);
    found[role] = column;
  }
  // `return` is a time beside `call`, else an answer; `type` is the operation unless another column is.
  const isReturnTime = names.some((name) => /^call(?:time|edat)?$/.test(inEnglish(name).replace(unit, '')));
  const order = isReturnTime ? [...times, ...roles.filter((role) => !times.includes(role))] : roles;
  for (const role of order) {
    if (found[role] !== undefined) continue;
    const taken = new Set(Object.values(found));
    const free = names.filter((name) => !taken.has(name));
    const isTime = times.includes(role);
    const column = usualNames[role]
      .map((usual) =>
        free.find((name) => {
          const plain = inEnglish(name);
          return plain === usual || (isTime && plain.replace(unit, '') === usual);
        }),
      )
      .find((name) => name !== undefined);
    if (column !== undefined) found[role] = column;
  }
  return found;
}

/** Those of the chosen columns that have one of these names: not every object has all members. */
export function chosenAmong(names: readonly string[], chosen: Columns): Columns {
  const here = new Set(names.map(inEnglish));
  return Object.fromEntries(Object.entries(chosen).filter(([, name]) => here.has(inEnglish(name))));
}

const signaturesMax = 1000;
/** How a file is read as a whole depends on these. */
const stays: ReadonlySet<string> = new Set([...times, 'f', 'txn']);

/**
 * The columns of the rows that follow: those that are known, and others where a row has members that none had before, such as
 * an error, or the answer of a read after many writes.
 */
export function laterColumns(
  file: string,
  known: Columns,
  rows: readonly Row[],
): (fields: JsonObject) => Columns {
  const names = new Set(rows.flatMap(({ fields }) => Object.keys(fields)));
  let columns = known;
  return (fields) => {
    const others = Object.keys(fields).filter((name) => !names.has(name));
    if (others.length === 0 || names.size > signaturesMax) return columns;
    others.forEach((name) => names.add(name));
    const found = Object.entries(columnsOf([...names], columns, file));
    return (columns = { ...Object.fromEntries(found.filter(([role]) => !stays.has(role))), ...columns });
  };
}

/** The same of one object after the other: most have the members that others had. */
export function columnsOfObjects(): (object: JsonObject) => Columns {
  const known = new Map<string, Columns>();
  return (object) => {
    const names = Object.keys(object);
    const signature = JSON.stringify(names);
    const columns = known.get(signature) ?? columnsOf(names, {}, '');
    if (known.size < signaturesMax) known.set(signature, columns);
    return columns;
  };
}
