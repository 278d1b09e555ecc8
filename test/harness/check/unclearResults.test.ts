import assert from 'node:assert/strict';
import type { Json } from '../../../harness/base/json.ts';
import { checkFile } from '../../../harness/check/checkFile.ts';
import { check } from '../../../harness/check/library.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { fileIn } from '../cli/check/inProcess.ts';

type Call = readonly [f: string, argument: Json, result?: Json];

const linesOf = (events: readonly object[]): string =>
  events.map((event) => `${JSON.stringify(event)}\n`).join('');

function textOf(calls: readonly Call[]): string {
  return linesOf(
    calls.flatMap(([f, value, result = value]) => [
      { process: 0, type: 'invoke', f, value },
      { process: 0, type: 'ok', f, value: result },
    ]),
  );
}

/** For each spec: a set-up, an update that must then be refused, one that must succeed, and what shows that it did. */
const conditionals: readonly (readonly [
  spec: string,
  flag: string,
  setUp: Call,
  refused: Call,
  granted: Call,
  after: Call,
])[] = [
  ['cas-register', 'swapped', ['write', 3], ['cas', [5, 2]], ['cas', [3, 2]], ['read', null, 2]],
  ['kv', '[applied]', ['put', 'a'], ['cas', ['c', 'b']], ['cas', ['a', 'b']], ['get', null, 'b']],
  [
    'bank',
    'transferred',
    ['open', { a: 5, b: 0 }],
    ['transfer', { from: 'a', to: 'b', amount: 9 }],
    ['transfer', { from: 'a', to: 'b', amount: 2 }],
    ['read', null, { a: 3, b: 2 }],
  ],
  ['inventory', 'sold', ['restock', 5], ['sell', 9], ['sell', 2], ['read', null, 3]],
  ['bounded-counter', 'applied', ['add', 5], ['add', -9], ['add', -2], ['read', null, 3]],
  ['lock', 'succeeded', ['acquire', 'a'], ['acquire', 'b'], ['release', 'a'], ['acquire', 'b']],
  ['owner-lock', 'succeeded', ['acquire', 'a'], ['acquire', 'b'], ['release', 'a'], ['acquire', 'b']],
];

const unclear: readonly Json[] = [
  0,
  -1,
  409,
  'NOPE',
  '0',
  [],
  { token: null },
  { owner: 'z' },
  { retryAfter: 50 },
  [false, 3],
  { ok: false },
  { won: false },
  { rejected: true },
  { rows: 0 },
  { status: 409 },
  { status: 'declined' },
  { error: { code: 22 } },
  { swapped: false, error: 'timeout' },
];

describe('results in other forms', () => {
  const folder = temporaryFolder();
  const fileWith = (text: string): string => fileIn(folder(), 'history.jsonl', text);

  /** The command and the library must agree. */
  function assertVerdict(spec: string, calls: readonly Call[], valid: Validity): void {
    const text = textOf(calls);
    const { row } = checkFile(fileWith(text), { spec, brief: true });
    assert.equal(row.valid, valid, text + row.reasons.join());
    assert.equal(check(text, { spec }).valid, valid, text);
    if (valid === 'unknown') assert.match(row.reasons[0]!, /unclear what that means; .*record/);
  }

  for (const [spec, flag, setUp, refused, granted, after] of conditionals) {
    const history = (ofRefused: Json, ofGranted: Json): Call[] => [
      setUp,
      [refused[0], refused[1], ofRefused],
      [granted[0], granted[1], ofGranted],
      after,
    ];

    it(`are read by their flag (${spec})`, () => {
      assertVerdict(spec, history({ [flag]: false }, { [flag]: true }), true);
      assertVerdict(spec, history({ [flag]: 0 }, { [flag]: 1 }), true);
      assertVerdict(spec, history(false, { error: null }), true);
      assertVerdict(spec, history('denied', { ok: true, error: null }), true);
      assertVerdict(spec, history(false, { body: { [flag]: false } }), false);
    });

    it(`give neither a violation nor a pass if they are unclear (${spec})`, () => {
      for (const result of unclear) {
        assertVerdict(spec, history(result, true), 'unknown');
        assertVerdict(spec, history(false, result), 'unknown');
      }
    });
  }

  const others: readonly (readonly [title: string, spec: string, valid: Validity, ...calls: Call[]])[] = [
    [
      'may omit a flag that is false',
      'cas-register',
      'unknown',
      ['write', 1],
      ['cas', [5, 2], { header: { revision: 4 } }],
      ['cas', [1, 3], { succeeded: true }],
      ['read', null, 3],
    ],
    [
      'hide no other violation',
      'cas-register',
      false,
      ['write', 1],
      ['cas', [1, 2], 'NOPE'],
      ['read', null, 7],
    ],
    [
      'may be the value that a cas found',
      'cas-register',
      'unknown',
      ['write', 3],
      ['cas', [5, 2], 3],
      ['read', null, 3],
    ],
    [
      'keep a flag beside an echo',
      'cas-register',
      true,
      ['write', 1],
      ['cas', [5, 2], { from: 5, to: 2, swapped: false }],
      ['read', null, 1],
    ],
    [
      'may be the error of a write',
      'register',
      'unknown',
      ['write', 1],
      ['write', 2, { ok: false }],
      ['read', null, 1],
    ],
    [
      'may wrap a value',
      'register',
      'unknown',
      ['write', 1],
      ['read', null, 1],
      ['read', null, { value: 1 }],
    ],
    [
      'are data if they were written',
      'register',
      true,
      ['write', { ok: false }],
      ['read', null, { ok: false }],
    ],
    [
      'may mean an empty queue',
      'queue',
      'unknown',
      ['enqueue', 1],
      ['dequeue', null, 1],
      ['dequeue', null, { empty: true }],
    ],
    [
      'say what a set contains',
      'set',
      true,
      ['add', 1],
      ['contains', 1, { found: true }],
      ['contains', 2, { found: false }],
    ],
    ['may hold a wrong sum', 'summing-counter', 'unknown', ['add', 1, { sum: 7 }], ['read', null, 1]],
    [
      'are no ids if they are errors',
      'unique-ids',
      'unknown',
      ['generate', null, 1],
      ['generate', null, { error: 'busy' }],
      ['generate', null, { error: 'busy' }],
    ],
    [
      'may be what is left',
      'inventory',
      true,
      ['restock', 5],
      ['sell', 2, 3],
      ['read', null, 3],
      ['sell', 3, 0],
    ],
    ['may be random ids', 'unique-ids', true, ['generate', null, 'V1StGXR8'], ['generate', null, 'x9FaiLq2']],
    ['may be tokens', 'lock', true, ['acquire', 'a', '299'], ['release', 'a'], ['acquire', 'b', '300']],
    [
      'may be a whole text',
      'kv',
      true,
      ['append', 'a '],
      ['append', 'not b', 'a not b'],
      ['get', null, 'a not b'],
    ],
    [
      'may deny a write',
      'register',
      'unknown',
      ['write', 1],
      ['write', 2, { written: false }],
      ['read', null, 1],
    ],
    [
      'may confirm a cas',
      'cas-register',
      true,
      ['write', 1],
      ['cas', [1, 2], { ok: true, value: 2 }],
      ['cas', [2, 3], { type: 'cas_ok', in_reply_to: 9 }],
      ['read', null, 3],
    ],
    [
      'may wrap a value beside a cas with named parts',
      'cas-register',
      'unknown',
      ['write', 1],
      ['read', null, 1],
      ['cas', { from: 1, to: 2 }],
      ['read', null, { value: 2 }],
    ],
  ];
  for (const [title, spec, valid, ...calls] of others) it(title, () => assertVerdict(spec, calls, valid));

  it('are not taken for one unit of stock', () => {
    const file = fileWith(
      textOf([
        ['restock', 1],
        ['read', null, { stock: 7 }],
      ]),
    );
    assert.throws(() => checkFile(file), /must be a number/);
  });

  it('are read beside a value that repeats the argument', () => {
    const cas = { process: 0, f: 'cas', value: [5, 2] };
    for (const result of [{ swapped: false }, false]) {
      const refusal = linesOf([
        { ...cas, type: 'invoke' },
        { ...cas, type: 'ok', result },
      ]);
      const { row } = checkFile(fileWith(textOf([['write', 1]]) + refusal + textOf([['read', null, 1]])));
      assert.deepEqual([row.valid, row.warnings], [true, []]);
    }
  });
});

describe('events with other field names', () => {
  const folder = temporaryFolder();

  for (const [field, name] of [
    ['process', 'p'],
    ['process', 'proc'],
    ['f', 'does'],
  ] as const)
    it(`are refused with the --columns that reads them (${name})`, () => {
      const text = textOf([
        ['write', 1],
        ['read', null, 1],
      ]).replaceAll(`"${field}"`, `"${name}"`);
      const file = fileIn(folder(), 'history.jsonl', text);
      assert.throws(() => checkFile(file), new RegExp(`--columns ${field}=NAME$`));
      assert.equal(checkFile(file, { columns: { [field]: name } }).row.valid, true);
    });
});
