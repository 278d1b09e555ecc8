/** Whatever the format of a history, `check` never gives the opposite verdict from the one for its plain events. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { checkFile } from '../../../harness/check/checkFile.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import type { Json } from '../../../harness/base/json.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { agreesOn } from '../checkers/fuzz.ts';
import { behaviours, correctHistory, drawFrom, corrupted, type Draw } from '../checkers/randomHistory.ts';
import { fileIn, lines } from '../cli/check/inProcess.ts';

/** Common synonyms for each spec's operations, keys and values. */
const words: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  register: {
    read: ['read', 'GET', 'leer'],
    write: ['write', 'SET', 'put'],
    key: ['key', 'object', 'clave'],
  },
  'cas-register': {
    read: ['read', 'Get'],
    write: ['write', 'SET'],
    cas: ['cas', 'compareAndSet'],
    key: ['k', 'register'],
  },
  append: { read: ['read', 'READ'], append: ['append'], key: ['key', 'topic'], value: ['value', 'element'] },
  set: {
    read: ['members', 'SMEMBERS'],
    add: ['add', 'SADD'],
    remove: ['remove'],
    contains: ['contains', 'SISMEMBER'],
  },
  counter: {
    read: ['read', 'balance'],
    add: ['add', 'deposit'],
    key: ['key', 'account'],
    value: ['value', 'amount'],
  },
  queue: {
    enqueue: ['enqueue', 'offer', 'send'],
    dequeue: ['dequeue', 'take', 'receive'],
    key: ['queue'],
    value: ['item', 'arg'],
  },
  lock: { acquire: ['acquire', 'tryLock'], release: ['release', 'unlock'], key: ['resource', 'lock'] },
};

const informative: ReadonlySet<string> = new Set(['read', 'dequeue', 'contains', 'acquire', 'release']);

type Row = Readonly<Record<string, Json>>;

/** One row per operation, with its start and end. */
function rowsOf(history: readonly Op[], named: (word: string) => string, isWords: boolean): readonly Row[] {
  return history.flatMap((invocation) => {
    if (invocation.type !== 'invoke') return [];
    const end = history.find((op) => op.index > invocation.index && op.process === invocation.process);
    const isOk = end?.type === 'ok';
    const truth = (result: Json): Json =>
      result === false ? (isWords ? 'denied' : false) : isWords ? 'OK' : true;
    const returnsBoolean = ['cas', 'acquire', 'release'].includes(invocation.f);
    const returnsNothing = ['write', 'append', 'add', 'remove', 'enqueue'].includes(invocation.f);
    return [
      {
        client: `c${invocation.process}`,
        op: named(invocation.f),
        [named('key')]: invocation.key ?? null,
        [named('value')]: invocation.value,
        result: !isOk || returnsNothing ? null : returnsBoolean ? truth(end.value) : end.value,
        status: end === undefined ? 'timeout' : end.type,
        start: invocation.index,
        end: end?.index ?? null,
      },
    ];
  });
}

const textOf = (value: Json | undefined): string =>
  value === null || value === undefined ? '' : typeof value === 'string' ? value : JSON.stringify(value);

/** The same rows, with the operation, key and value in a single cell. */
const asCalls = (rows: readonly Row[], named: (word: string) => string): readonly Row[] =>
  rows.map(({ op, [named('key')]: key = null, [named('value')]: value = null, ...others }) => {
    const given = [...(key === null ? [] : [key]), ...(value === null ? [] : [value].flat())];
    return {
      operation: `${textOf(op)}(${given.map((part) => textOf(part) || 'nil').join(', ')})`,
      ...others,
    };
  });

/** A row for each event. */
const eventsOf = (history: readonly Op[], named: (word: string) => string): readonly Row[] =>
  history.map(({ index, process, type, f, key = null, value }) => ({
    time: index,
    process,
    type,
    f: named(f),
    [named('key')]: key,
    [named('value')]: value,
  }));

const table =
  (delimiter: string) =>
  (rows: readonly Row[]): string =>
    [Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row).map(textOf))]
      .map((cells) => cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(delimiter))
      .join('\n');

const printers: readonly ((rows: readonly Row[]) => string)[] = [
  table(','),
  table(';'),
  (rows) => JSON.stringify(rows),
  (rows) => rows.map((row) => JSON.stringify(row)).join('\n'),
  (rows) => rows.map((row) => `10:00:00.125 INFO ${JSON.stringify(row)}`).join('\n'),
];

function verdictOf(file: string, spec?: string): unknown {
  try {
    const options = { guarantee: 'linearizable', budget: 10, brief: true };
    return checkFile(file, { ...options, ...(spec !== undefined && { spec }) }).row.valid;
  } catch (error) {
    if (error instanceof UsageError) return 'refused';
    throw error;
  }
}

describe('npm run check on one history in many forms', () => {
  const folder = temporaryFolder();
  const shape = { operations: 7, processes: 3, keys: 2, crashOneIn: 12, failOneIn: 12 };

  for (const [spec, names] of Object.entries(words))
    agreesOn(
      `${spec}: never gets opposite verdicts`,
      fc.array(fc.nat(), { minLength: 200, maxLength: 200 }),
      (tape) => {
        const draw: Draw = drawFrom(tape);
        const known = behaviours.filter((behaviour) => behaviour.spec.name === spec);
        const behaviour = known[draw(known.length)];
        assert(behaviour);
        const dialect = draw(6);
        const named = (word: string): string => names[word]?.[dialect % names[word].length] ?? word;
        const isEventTable = draw(3) === 0;
        const print = printers[draw(printers.length)];
        const isInWords = draw(2) === 0;
        const correct = correctHistory(behaviour, draw, shape);
        // Corrupt only the results that carry information.
        const history = corrupted(correct, draw, draw(3)).map((op) =>
          informative.has(op.f) ? op : (correct[op.index] ?? op),
        );
        const operationRows = rowsOf(history, named, isInWords);
        const rows = isEventTable
          ? eventsOf(history, named)
          : draw(4) === 0
            ? asCalls(operationRows, named)
            : operationRows;
        const text = print?.(rows) ?? '';
        const plain = verdictOf(fileIn(folder(), 'plain.jsonl', lines(history)), spec);
        const verdict = verdictOf(fileIn(folder(), 'other.txt', text));
        if (typeof plain === 'boolean') assert.notEqual(verdict, !plain, text);
      },
      150,
    );
});
