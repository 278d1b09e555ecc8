/** The roles that columns and JSON fields can have, and the names by which they are recognised. */
import type { JsonObject } from '../../base/json.ts';
import { UsageError } from '../../contract/exit.ts';
import { inEnglish } from '../inEnglish.ts';
import { unitNamed, type TimeUnit } from './times.ts';

/**
 * Names in lower case without punctuation, most likely first. Roles take their columns in this order, so `value` is the
 * output if there is also an `arg`, and `type` is the status if there is also an `op`.
 */
const names = {
  process:
    'process processid proc client clientid clientname thread threadid threadname session sessionid worker workerid connection connectionid actor',
  f: 'f op operation operationtype operationname optype opname method command cmd action function statement kind verb type',
  key: 'key k register object objectid variable var resource resourceid lock lockname queue queuename topic account accountid product productid sku path',
  value:
    'input inputvalue arg args argument arguments amount quantity qty delta element elem value val v written writtenvalue writevalue item newvalue new body requestbody payload data',
  output:
    'output outputvalue result returnvalue returned response reply answer readvalue ret out return responsebody got observed actual received balance value val',
  start:
    'start starttime starttimestamp startts startat startedat started begin begintime began beginat invoke invoketime invoked invokedat invocation invocationtime call calltime calledat timestampstart timestart',
  end: 'end endtime endtimestamp endts endat endedat ended finish finishtime finished finishedat complete completetime completed completedat completion completiontime return returntime returnedat stop stoptime timestampend timeend commitat committime committs committimestamp',
  duration: 'duration latency elapsed took',
  status:
    'status ok success succeeded successful committed outcome statuscode httpstatus httpcode responsecode isok issuccess issuccessful acked acknowledged state type',
  node: 'node server host replica nodeid serverid',
  error:
    'error err errormessage errorcode errno exitcode exitstatus returncode rc exception failed failure aborted timedout cancelled',
  unknown: 'unknown indeterminate',
  swapped: 'swapped exchanged casresult cassucceeded',
  txn: 'txn txnid tx txid transaction transactionid transactionnumber trx trxid xid',
  // These two depend on the layout of the table (infer.ts).
  event: '',
  time: '',
};

export type Role = keyof typeof names;
export type Columns = Readonly<Partial<Record<Role, string>>>;

export const roles = Object.keys(names) as readonly Role[];
export const namesOf = (role: Role): readonly string[] => names[role].split(' ').filter(Boolean);

/** Names of key namespaces: the same key in two namespaces refers to two objects. */
export const keySpaces = /^(?:database|schema|keyspace|namespace|table|collection|bucket)$/i;

const timeRoles: readonly Role[] = ['start', 'end', 'duration'];
const unitSuffix = /(?:(?:nano|micro|milli)(?:second)?s|[num]sec|[nuµm]s|seconds|secs|sec|s)$/;

/** The unit in a name such as `start_ms` or `Invoke Time (us)`. */
export function unitOfColumn(name = ''): TimeUnit | undefined {
  const plain = inEnglish(name);
  // `starts` and `start_ts` are not in seconds, but `start_s` is.
  const isWord =
    /^(?:starts|ends|ts)$/i.test(name) || timeRoles.some((role) => namesOf(role).includes(plain));
  return isWord ? undefined : unitNamed(unitSuffix.exec(plain)?.[0] ?? '');
}

/** Looks up a role by its own name or by a typical column name: `result` is `output`. */
export function roleNamed(name: string): Role | undefined {
  return roles.find((role) => role === name) ?? roles.find((role) => namesOf(role).includes(inEnglish(name)));
}

/** Assigns columns to the roles that are not given. A given column that does not exist is dropped. */
export function columnsOf(header: readonly string[], given: Columns = {}): Columns {
  const plain = header.map(inEnglish);
  const bare = plain.map((name) => name.replace(unitSuffix, ''));
  const found: Partial<Record<Role, string>> = {};
  for (const [role, name] of Object.entries(given) as [Role, string][]) {
    const column = header.includes(name) ? name : header[plain.indexOf(inEnglish(name))];
    if (column !== undefined) found[role] = column;
  }
  // Next to `call`, `return` is a time and not a response.
  const hasCall = bare.some((name) => /^call(?:time|edat)?$/.test(name));
  for (const role of hasCall ? [...timeRoles, ...roles] : roles) {
    const taken = Object.values(found);
    const candidates = timeRoles.includes(role) ? bare : plain;
    for (const known of namesOf(role)) {
      if (found[role] !== undefined) break;
      const column = header.find(
        (name, at) => (plain[at] === known || candidates[at] === known) && !taken.includes(name),
      );
      if (column !== undefined) found[role] = column;
    }
  }
  return found;
}

/** Throws UsageError if a given column does not exist. */
export function rejectMissingColumns(file: string, header: readonly string[], given: Columns): void {
  const missing = Object.values(given).find((name) => !header.map(inEnglish).includes(inEnglish(name)));
  if (missing !== undefined) throw missingColumn(file, header, missing);
}

export const missingColumn = (file: string, header: readonly string[], name: string): UsageError =>
  new UsageError(`${file} has no column '${name}'; its columns are ${header.join(', ')}`);

const cachedMax = 1000;
const cached = new Map<string, Columns>();

/** The roles of an object's fields. Cached, because most objects in a file have the same fields. */
export function rolesIn(object: JsonObject): Columns {
  const fields = Object.keys(object);
  const signature = JSON.stringify(fields);
  const columns = cached.get(signature) ?? columnsOf(fields);
  if (cached.size === cachedMax) cached.clear();
  cached.set(signature, columns);
  return columns;
}
