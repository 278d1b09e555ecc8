/** A cas of `[key from to]` gets the same verdict in every format, and an unclear one is refused. */
import assert from 'node:assert/strict';
import type { Json } from '../../../harness/base/json.ts';
import { checkFile } from '../../../harness/check/checkFile.ts';
import { check, readHistory } from '../../../harness/check/library.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { fileIn } from '../cli/check/inProcess.ts';

/** One client runs these one after another. The output is the input, unless it is given. */
type Step = readonly [f: string, input: Json, output?: Json, type?: string];

interface Event {
  readonly process: number;
  readonly type: string;
  readonly f: string;
  readonly value: Json;
}

function eventsOf(steps: readonly Step[]): readonly Event[] {
  return steps.flatMap(([f, input, output = input, type = 'ok']) => [
    { process: 0, type: 'invoke', f, value: input },
    { process: 0, type, f, value: output },
  ]);
}

function ednOf(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(ednOf).join(' ')}]`;
  if (typeof value !== 'object') return JSON.stringify(value);
  if (value === null) return 'nil';
  const fields = Object.entries(value).map(([name, field]) => `:${name} ${ednOf(field)}`);
  return `{${fields.join(' ')}}`;
}

const ednMap = ({ type, f, value }: Event): string =>
  `{:process 0 :type :${type} :f :${f} :value ${ednOf(value)}}`;
const textLine = ({ type, f, value }: Event): string => `0\t:${type}\t:${f}\t${ednOf(value)}`;
const jsonLine = (value: unknown): string => JSON.stringify(value);
const cell = (value: Json): string => `"${JSON.stringify(value).replaceAll('"', '""')}"`;
const withKeyField = (event: Event): string =>
  jsonLine({ ...event, key: (event.value as readonly Json[])[0] });

const formats = {
  'history.edn': (steps) => eventsOf(steps).map(ednMap),
  'completions.edn': (steps) =>
    eventsOf(steps)
      .filter(({ type }) => type !== 'invoke')
      .map(ednMap),
  'history.txt': (steps) => eventsOf(steps).map(textLine),
  'jepsen.log': (steps) => eventsOf(steps).map((event) => `INFO  jepsen.util - ${textLine(event)}`),
  'history.jsonl': (steps) => eventsOf(steps).map(jsonLine),
  'history.json': (steps) => [jsonLine(eventsOf(steps))],
  'server.log': (steps) => eventsOf(steps).map((event) => `INFO ${jsonLine(event)}`),
  'keyField.jsonl': (steps) => eventsOf(steps).map(withKeyField),
  'events.csv': (steps) => [
    'process,type,f,value',
    ...eventsOf(steps).map(({ type, f, value }) => `0,${type},${f},${cell(value)}`),
  ],
  'operations.csv': (steps) => [
    'process,f,value,status,start,end',
    ...steps.map(
      ([f, input, output = input, type = 'ok'], at) =>
        `0,${f},${cell(output)},${type},${2 * at},${2 * at + 1}`,
    ),
  ],
  'operations.jsonl': (steps) =>
    steps.map(([f, input, output = input, status = 'ok'], at) =>
      jsonLine({ process: 0, f, input, output, status, start: 2 * at, end: 2 * at + 1 }),
    ),
} satisfies Record<string, (steps: readonly Step[]) => readonly string[]>;

/** Valid only if the last read of `a` returns 2. */
function onTwoKeys(a: Json, b: Json, lastRead: number, cas = 'cas'): readonly Step[] {
  return [
    ['write', [a, 1]],
    ['write', [b, 3]],
    [cas, [a, 1, 2]],
    [cas, [b, 1, 4], [b, 1, 4], 'fail'],
    ['read', [b, null], [b, 3]],
    ['read', [a, null], [a, lastRead]],
  ];
}

describe('a cas of [key from to]', () => {
  const folder = temporaryFolder();
  const fileOf = (name: string, lines: readonly string[]): string =>
    fileIn(folder(), name, `${lines.join('\n')}\n`);
  const verdictOf = (steps: readonly Step[], name: keyof typeof formats = 'history.jsonl'): unknown =>
    checkFile(fileOf(name, formats[name](steps))).row.valid;

  const keyPairs: readonly (readonly [Json, Json])[] = [
    ['a', 'b'],
    ['r', 'w'],
    [1, 2],
    [
      ['t', 1],
      ['t', 2],
    ],
    [{ id: 1 }, { id: 2 }],
    [true, false],
  ];
  for (const name of Object.keys(formats) as (keyof typeof formats)[])
    it(`is read in ${name}, with keys of any type`, () => {
      const hasKeyField = name === 'keyField.jsonl';
      // A field for the key holds a string or a number.
      for (const [a, b] of hasKeyField ? keyPairs.slice(0, 3) : keyPairs) {
        const verdicts = [2, 1].map((lastRead) => verdictOf(onTwoKeys(a, b, lastRead), name));
        assert.deepEqual(verdicts, [true, false], jsonLine(a));
      }
    });

  it('may have another name, or stand beside a cas of [key [from to]]', () => {
    assert.equal(verdictOf(onTwoKeys('a', 'b', 2, 'compare-and-set')), true);
    const withNested: readonly Step[] = [...onTwoKeys('a', 'b', 2), ['cas', ['a', [2, 5]]]];
    assert.equal(verdictOf([...withNested, ['read', ['a', null], ['a', 5]]]), true);
    assert.equal(verdictOf([...withNested, ['read', ['a', null], ['a', 2]]]), false);
  });

  it('may complete with whether it matched, or with an error', () => {
    const endingWith = (output: Json, type: string, read: number): unknown =>
      verdictOf([
        ['write', ['a', 1], null],
        ['cas', ['a', 1, 2], output, type],
        ['read', ['a', null], ['a', read]],
      ]);
    assert.equal(endingWith(true, 'ok', 2), true);
    assert.equal(endingWith(false, 'ok', 1), false);
    assert.equal(endingWith(['a', false], 'ok', 2), false);
    assert.equal(endingWith('timeout', 'info', 2), true);
    assert.equal(endingWith('timeout', 'info', 3), false);
  });

  it('may be the only operation that repeats the field for its key', () => {
    const verdictIn = (key: string, read: number): unknown => {
      const events = eventsOf([
        ['write', 1],
        ['cas', [key, 1, 2]],
        ['read', null, read],
      ]);
      const lines = events.map((event) => jsonLine({ ...event, key: 'a' }));
      return checkFile(fileOf('history.jsonl', lines)).row.valid;
    };
    assert.deepEqual([verdictIn('a', 2), verdictIn('a', 1)], [true, false]);
    assert.throws(() => verdictIn('b', 2), /:3: this cas is on key a, but its value .* starts with another/);
  });

  const write: Step = ['write', ['a', 1]];
  const cas: Step = ['cas', ['a', 1, 2]];
  const unclear: readonly (readonly [string, readonly Step[], RegExp])[] = [
    ['nothing else has a key', [cas], /:1: .*no other operation has a key/],
    ['the key comes last', [write, ['cas', [1, 2, 'a']]], /:3: .*come last in every cas/],
    ['a write has no key', [['write', 1], cas], /:1: .*this write must be \[key, value\], not 1/],
    ['a read has no key', [write, cas, ['read', null, 2]], /:6: .*this read must be \[key, value\], not 2/],
    ['another cas has no key', [write, cas, ['cas', [2, 3]]], /:5: .*this cas must be \[key, from, to\]/],
    ['a key is null', [write, cas, ['cas', [null, 2, 3]]], /:5: .*this cas must be \[key, from, to\]/],
    ['it completes on another key', [write, ['cas', ['a', 1, 2], ['b', 1, 2]]], /:4: .*invoked on key a/],
    [
      'a key has two types',
      [
        ['write', [1, 1]],
        ['cas', ['1', 1, 2]],
      ],
      /:3: key 1 is a string in some events/,
    ],
  ];
  for (const [title, steps, error] of unclear)
    it(`is refused if ${title}`, () => {
      assert.throws(() => verdictOf(steps), error);
    });

  it('is read by the library too', () => {
    const verdicts = [2, 1].map((lastRead) => {
      const file = fileOf('history.edn', formats['history.edn'](onTwoKeys('a', 'b', lastRead)));
      return check(readHistory(file), { spec: 'cas-register' }).valid;
    });
    assert.deepEqual(verdicts, [true, false]);
  });

  it('reaches a user’s own spec as it was recorded', async () => {
    const spec = fileOf('spec.mjs', [
      "export default { name: 'own', init: 0, step: (state, { f, value }) => (value.length === (f === 'cas' ? 3 : 2) ? state : 'inconsistent') };",
    ]);
    const history = fileOf('history.jsonl', formats['history.jsonl'](onTwoKeys('a', 'b', 2)));
    const { code, stdout, stderr } = await runCommand(['check', history, '--spec', spec]);
    assert.equal(code, 0, stdout + stderr);
  });
});
