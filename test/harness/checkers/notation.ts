/**
 * Parses histories drawn as timelines. Each line is a process, and columns are time:
 *
 *     spec: register
 *     says: read of x by process 0 (ops 4–5) returned 1, but …     (invalid histories only; one line per anomaly)
 *     checker: convergence                                         (if not the linearizability checker)
 *
 *     p0  |- x: write 1 -|                      |- x: read -> 1 -|
 *     p1                   |- x: write 2 -|
 *
 * `-|` completes, `-x` fails, and `-?` stays open. The output follows `->` and defaults to the input. Words are
 * strings, and everything else is JSON. The key is optional. Operations that share a column overlap. After an open
 * operation, the line continues as a new process (0, then 100, 200 …). `p0@n1` sends requests to node n1. `#` starts
 * a comment.
 */
import type { Op } from '../../../harness/contract/event.ts';
import type { NodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';

export interface DrawnHistory {
  readonly spec: string;
  readonly says: readonly string[];
  /** The checker to run, or empty for the default. */
  readonly checker: string;
  readonly history: readonly Op[];
}

interface DrawnEvent extends Omit<Op, 'index' | 'timeNs'> {
  readonly column: number;
}

export function parseDrawing(text: string): DrawnHistory {
  const lines = text.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'));
  const header = (name: string): string[] =>
    lines.flatMap((line) => (line.startsWith(`${name}: `) ? [line.slice(name.length + 2).trim()] : []));
  const events = lines.flatMap((line) => eventsOf(line));
  if (events.length === 0) throw new Error('nothing is drawn');
  // Intervals are closed: an operation that starts in the column where another ends overlaps it.
  const order = events.sort((a, b) => a.column - b.column || rank(a) - rank(b));
  const history = order.map(({ column, ...event }, index) => ({
    ...event,
    index,
    timeNs: column * 1_000_000,
  }));
  return {
    spec: header('spec')[0] ?? '',
    says: header('says'),
    checker: header('checker')[0] ?? '',
    history,
  };
}

const rank = ({ type }: DrawnEvent): number => (type === 'invoke' ? 0 : 1);

function eventsOf(line: string): DrawnEvent[] {
  const [, lane, node] = /^p(\d+)(?:@(\w+))? /.exec(line) ?? [];
  if (lane === undefined) {
    if (!/^(spec|says|checker): /.test(line)) throw new Error(`no process and no header: ${line}`);
    return [];
  }
  let process = Number(lane);
  return [...line.matchAll(/\|-+ (.*?) -+([|x?])/g)].flatMap(([whole, text = '', end], at, all) => {
    const column = all[at]?.index ?? 0;
    const { f, key, asked, answered } = operationOf(text);
    const common = {
      process,
      f,
      ...(key === undefined ? {} : { key }),
      ...(node === undefined ? {} : { node: node as NodeId }),
    };
    const type = end === '|' ? 'ok' : end === 'x' ? 'fail' : 'info';
    if (type === 'info') process += 100;
    return [
      { ...common, column, type: 'invoke' as const, value: asked },
      { ...common, column: column + whole.length - 1, type, value: type === 'ok' ? answered : asked },
    ];
  });
}

function operationOf(text: string): { f: string; key: string | undefined; asked: Json; answered: Json } {
  const parts = /^(?:(\w+): )?(\w+)(?: (?!->)(.*?))?(?: -> (.*))?$/.exec(text);
  if (!parts) throw new Error(`no operation: ${text}`);
  const [, key, f = '', inputText, outputText] = parts;
  const asked = inputText === undefined ? null : valueOf(inputText);
  return { f, key, asked, answered: outputText === undefined ? asked : valueOf(outputText) };
}

function valueOf(text: string): Json {
  return /^(?!null$|true$|false$)[a-z]\w*$/i.test(text) ? text : (JSON.parse(text) as Json);
}
