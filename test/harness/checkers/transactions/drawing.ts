/**
 * Parses diagrams of transactional histories. Each line is a process, columns are time, and micro-operations are
 * separated by a comma and a space:
 *
 *     spec: list-append
 *     p0  |- append x 1, r y -> [] -|                          -| completes, -x fails, -? stays open
 *     p1         |- append y 1, r x -> [] -|                   reads are invoked with null
 *
 * Transactions that share a column overlap. After an open one, the line continues as a new process. Headers give the
 * expected result: `holds:` lists the levels that hold, and each pair of `finds:` and `says:` lines gives the kind
 * and explanation of an anomaly that violates strict serializability, in order.
 */
import type { Op } from '../../../../harness/contract/event.ts';
import type { Json } from '../../../../harness/base/json.ts';

export interface DrawnTransactions {
  readonly spec: string;
  readonly holds: string;
  readonly finds: readonly string[];
  readonly says: readonly string[];
  readonly history: readonly Op[];
}

export function parseTransactions(text: string): DrawnTransactions {
  const lines = text.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'));
  const header = (name: string): string[] =>
    lines.flatMap((line) => (line.startsWith(`${name}: `) ? [line.slice(name.length + 2).trim()] : []));
  const events = lines.flatMap((line) => eventsOf(line));
  if (events.length === 0) throw new Error('nothing is drawn');
  // Intervals are closed: a transaction that starts in the column where another ends overlaps it.
  const order = events.sort((a, b) => a.column - b.column || rank(a) - rank(b));
  return {
    spec: header('spec')[0] ?? '',
    holds: header('holds')[0] ?? '',
    finds: header('finds'),
    says: header('says'),
    history: order.map(({ column, ...event }, index) => ({ ...event, index, timeNs: column * 1_000_000 })),
  };
}

interface DrawnEvent extends Omit<Op, 'index' | 'timeNs'> {
  readonly column: number;
}

const rank = ({ type }: DrawnEvent): number => (type === 'invoke' ? 0 : 1);

function eventsOf(line: string): DrawnEvent[] {
  const [, lane] = /^p(\d+) /.exec(line) ?? [];
  if (lane === undefined) {
    if (!/^(spec|holds|finds|says): /.test(line)) throw new Error(`no process and no header: ${line}`);
    return [];
  }
  let process = Number(lane);
  return [...line.matchAll(/\|-+ (.*?) -+([|x?])/g)].flatMap(([whole, drawn = '', end], at, all) => {
    const column = all[at]?.index ?? 0;
    const micros = drawn.split(', ').map(microOf);
    const input = micros.map(([f, key, value]) => [f, key, f === 'r' ? null : value]);
    const type = end === '|' ? 'ok' : end === 'x' ? 'fail' : 'info';
    const common = { process, f: 'txn' };
    if (type === 'info') process += 100;
    return [
      { ...common, column, type: 'invoke' as const, value: input },
      { ...common, column: column + whole.length - 1, type, value: type === 'ok' ? micros : input },
    ];
  });
}

function microOf(text: string): readonly [f: string, key: string, value: Json] {
  const [, f = '', key = '', value] = /^(\w+) (\w+)(?: (?:-> )?(.*))?$/.exec(text) ?? [];
  if (f === '') throw new Error(`no micro-operation: ${text}`);
  return [f, key, value === undefined ? null : (JSON.parse(value) as Json)];
}
