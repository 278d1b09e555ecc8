/**
 * `npm run check` on the histories of public test suites. It infers the right spec or asks for one, and never checks
 * against a wrong one.
 */
import assert from 'node:assert/strict';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { assertAmbiguous, check, fileIn } from './inProcess.ts';

/** One sequential operation, in EDN. The output defaults to the input; `?` means that it is indeterminate. */
type Step = readonly [process: number, f: string, asked: string, answered?: string];

function edn(steps: readonly Step[]): string {
  const event = (process: number, type: string, f: string, value: string): string =>
    `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
  return steps
    .map(([process, f, asked, answered = asked]) => {
      const isOpen = answered === '?';
      return (
        event(process, 'invoke', f, asked) +
        event(process, isOpen ? 'info' : 'ok', f, isOpen ? asked : answered)
      );
    })
    .join('');
}

describe('npm run check infers the spec', () => {
  const folder = temporaryFolder();

  /** The spec and the verdict. */
  async function specAndVerdict(
    steps: readonly Step[],
    ...flags: readonly string[]
  ): Promise<readonly unknown[]> {
    const { stdout } = await check(fileIn(folder(), 'a.edn', edn(steps)), '--json', ...flags);
    const [row] = JSON.parse(stdout) as [{ spec: string; valid: unknown }];
    return [row.spec, row.valid];
  }

  /** Asserts a usage error that asks the user to choose. */
  async function assertRejected(
    steps: readonly Step[],
    what: RegExp,
    ...flags: readonly string[]
  ): Promise<void> {
    await assert.rejects(specAndVerdict(steps, ...flags), (error: unknown) => {
      assert(error instanceof UsageError, String(error));
      assert.match(error.message, what);
      return true;
    });
  }

  const ambiguous = (steps: readonly Step[], choice: RegExp, ...flags: readonly string[]): Promise<void> =>
    assertAmbiguous(choice, fileIn(folder(), 'a.edn', edn(steps)), ...flags);

  it('for versioned registers, in the forms [version value] and {value, version}', async () => {
    const written: readonly Step[] = [
      [0, 'write', '[7 [nil 3]]', '[7 [1 3]]'],
      [0, 'cas', '[7 [nil [3 4]]]', '[7 [2 [3 4]]]'],
    ];
    const read = (output: string): Step => [1, 'read', '[7 [nil nil]]', `[7 ${output}]`];
    assert.deepEqual(await specAndVerdict([read('[0 nil]'), ...written, read('[2 4]')]), [
      'versioned-register',
      true,
    ]);
    assert.deepEqual(await specAndVerdict([...written, read('[1 3]')]), ['versioned-register', false]);
    assert.deepEqual(await specAndVerdict([...written, read('[1 4]')]), ['versioned-register', false]);
    const unkeyed: readonly Step[] = [
      [0, 'write', '[nil 3]', '[1 3]'],
      [1, 'read', '[nil nil]', '[1 3]'],
    ];
    assert.deepEqual(await specAndVerdict(unkeyed), ['versioned-register', true]);
    const put: Step = [0, 'write', '"a"', '{:value "a", :version 1}'];
    assert.deepEqual(await specAndVerdict([put, [1, 'read', 'nil', '{:value "a", :version 1}']]), [
      'versioned-register',
      true,
    ]);
    assert.deepEqual(await specAndVerdict([put, [1, 'read', 'nil', '{:value "b", :version 1}']]), [
      'versioned-register',
      false,
    ]);
  });

  it('for sets whose elements are rows', async () => {
    const added: readonly Step[] = [
      [0, 'add', '0', '{:val 0, :sts 17}'],
      [0, 'add', '1', '{:val 1, :sts 18}'],
    ];
    const read = (output: string): Step => [0, 'read', 'nil', output];
    const rows = '{:val 0, :sts 17} {:val 1, :sts 18}';
    assert.deepEqual(await specAndVerdict([...added, read(`[${rows}]`)]), ['set', true]);
    const path = fileIn(folder(), 'b.edn', edn([...added, read(`[${rows}]`)]));
    assert.match(
      (await check(path)).stderr,
      /rows, so Ordeal checked only the column that holds the element/,
    );
    assert.deepEqual(await specAndVerdict([...added, read('[{:val 1, :sts 18}]')]), ['set', false]);
    assert.deepEqual(await specAndVerdict([...added, read(`[${rows} {:val 5, :sts 20}]`)]), ['set', false]);
    await assertRejected(
      [[0, 'add', '0'], read('[[0 17]]')],
      /read returned \[0,17\], but the values passed to add look like 0.*--spec/,
    );
  });

  it('for banks that list balances in account order', async () => {
    const transfer = (from: number, to: number): Step => [
      0,
      'transfer',
      `{:from ${from}, :to ${to}, :amount 3}`,
    ];
    const read = (output: string): Step => [1, 'read', 'nil', output];
    assert.deepEqual(await specAndVerdict([read('[10 10]'), transfer(0, 1), read('[7 13]')]), ['bank', true]);
    assert.deepEqual(await specAndVerdict([read('[10 10]'), transfer(0, 1), read('[10 10]')]), [
      'bank',
      false,
    ]);
    await assertRejected(
      [read('[10 10]'), transfer(1, 2)],
      /a\.edn:3: .*account 2 is unknown\. Reads return a list of balances, so the accounts are numbered 0 to 1/,
    );
  });

  it('for banks, and asks whether overdrafts are allowed', async () => {
    const transfers: readonly Step[] = [
      [1, 'read', 'nil', '{0 10, 1 5}'],
      [0, 'transfer', '{:from 1, :to 0, :amount 9}'],
    ];
    const overdrawn = [...transfers, [1, 'read', 'nil', '{0 19, 1 -4}'] as const];
    await ambiguous(overdrawn, /invalid for bank but valid for overdraft-bank.*--spec/);
    await ambiguous(
      [...transfers, [0, 'transfer', '{:from 0, :to 1, :amount 9}']],
      /valid for overdraft-bank.*--spec/,
    );
    assert.deepEqual(await specAndVerdict(overdrawn, '--spec', 'bank'), ['bank', false]);
    assert.deepEqual(await specAndVerdict(overdrawn, '--spec', 'overdraft-bank'), ['overdraft-bank', true]);
    const opened = [[0, 'open', '{0 10, 1 5}'] as const, ...overdrawn];
    assert.deepEqual(await specAndVerdict(opened), ['bank', false]);
  });

  it('for locks that take a fresh id and return their holder', async () => {
    const acquire = (id: string, client: string, fence: number): Step => [
      0,
      'acquire',
      `"${id}"`,
      `{:client "${client}", :fence ${fence}, :uid "${id}"}`,
    ];
    const release: Step = [0, 'release', '"u2"', '{:client "a", :fence 0, :uid "u2"}'];
    assert.deepEqual(await specAndVerdict([acquire('u1', 'a', 1), release, acquire('u3', 'b', 2)]), [
      'owner-lock',
      true,
    ]);
    assert.deepEqual(await specAndVerdict([acquire('u1', 'a', 2), release, acquire('u3', 'b', 1)]), [
      'owner-lock',
      false,
    ]);
    await ambiguous([acquire('u1', 'a', 1), acquire('u2', 'a', 1)], /reentrant-lock/);
    assert.deepEqual(await specAndVerdict([acquire('u1', 'a', 1), acquire('u2', 'b', 2)]), [
      'owner-lock',
      false,
    ]);
    const both = ['a', 'b'].map((client, at): Step => [at, 'acquire', '"u"', `{:client "${client}"}`]);
    await ambiguous(both, /A semaphore allows this, but a lock does not.*--spec/);
    await assertRejected(
      [
        [0, 'acquire', '"u1"'],
        [0, 'release', '"u2"'],
      ],
      /released by u2, which never acquired it.*--spec/,
    );
  });

  it('for queues, and asks whether they may reorder or repeat elements', async () => {
    const put: readonly Step[] = [
      [0, 'enqueue', '1'],
      [0, 'enqueue', '2'],
    ];
    const take = (...values: readonly string[]): Step[] =>
      values.map((value) => [1, 'dequeue', 'nil', value]);
    const swapped = [...put, ...take('2', '1')];
    const repeated = [...put, ...take('1', '2', '2')];
    await ambiguous(swapped, /but valid for unordered-queue/);
    await ambiguous(repeated, /but valid for at-least-once-queue/, '--guarantee', 'no-lost-writes');
    assert.deepEqual(await specAndVerdict(swapped, '--guarantee', 'no-lost-writes'), ['queue', true]);
    assert.deepEqual(await specAndVerdict(swapped, '--spec', 'queue'), ['queue', false]);
    assert.deepEqual(await specAndVerdict(swapped, '--spec', 'unordered-queue'), ['unordered-queue', true]);
    assert.deepEqual(await specAndVerdict(repeated, '--spec', 'unordered-queue'), ['unordered-queue', false]);
    assert.deepEqual(await specAndVerdict(repeated, '--spec', 'at-least-once-queue'), [
      'at-least-once-queue',
      true,
    ]);
    assert.deepEqual(await specAndVerdict([...put, ...take('2', 'nil')]), ['queue', false]);
  });

  it('for locks that return a named token, and checks the tokens', async () => {
    const handed = (token: number): Step[] => [
      [0, 'acquire', '"a"', '{:token 5}'],
      [0, 'release', '"a"'],
      [1, 'acquire', '"b"', `{:token ${token}}`],
    ];
    assert.deepEqual(await specAndVerdict(handed(6)), ['lock', true]);
    assert.deepEqual(await specAndVerdict(handed(4)), ['lock', false]);
  });

  it('for locks that return a bare number, and asks whether it is a fencing token', async () => {
    const handed = (token: string): Step[] => [
      [0, 'acquire', 'nil', '5'],
      [0, 'release', 'nil'],
      [1, 'acquire', 'nil', token],
    ];
    assert.deepEqual(await specAndVerdict(handed('6')), ['lock', true]);
    assert.deepEqual(await specAndVerdict(handed('5')), ['lock', true]);
    await ambiguous(handed('4'), /invalid for fenced-lock.*--spec/);
    const kept = (token: string): Step[] => handed(token).filter(([, f]) => f === 'acquire');
    await ambiguous(kept('6'), /invalid for lock but valid for fenced-lock/);
    assert.deepEqual(await specAndVerdict(kept('6'), '--spec', 'fenced-lock'), ['fenced-lock', true]);
    assert.deepEqual(await specAndVerdict(kept('5')), ['lock', false]);
  });

  it('unless reads return structured values and nothing was written', async () => {
    await assertRejected(
      [[0, 'read', 'nil', '{:accounts {0 10}, :total 10}']],
      /nothing was written.*--initial.*--spec/,
    );
  });

  it('unless reads list separate writes, which needs --spec write-order', async () => {
    const seen = (output: string): Step[] => [
      [0, 'write', '1'],
      [1, 'write', '2'],
      [2, 'read', 'nil', output],
    ];
    await assertRejected(seen('[1 2]'), /reads return lists, but writes store single values.*write-order/);
    assert.deepEqual(await specAndVerdict(seen('[1 2]'), '--spec', 'write-order'), ['write-order', true]);
    assert.deepEqual(await specAndVerdict(seen('[2]'), '--spec', 'write-order'), ['write-order', false]);
  });

  it('for counters, and leaves convergence unknown for a lagging read without node names', async () => {
    const early: readonly Step[] = [
      [0, 'add', '3'],
      [1, 'read', 'nil', '0'],
      [0, 'read', 'nil', '3'],
    ];
    assert.deepEqual(await specAndVerdict(early, '--guarantee', 'convergence'), ['counter', 'unknown']);
    assert.deepEqual(await specAndVerdict(early), ['counter', false]);
    const invented: readonly Step[] = [...early, [1, 'read', 'nil', '4']];
    assert.deepEqual(await specAndVerdict(invented, '--guarantee', 'convergence'), ['counter', false]);
  });

  it('from synonyms of operation names', async () => {
    const read = (output: string, f = 'read'): Step => [1, f, 'nil', output];
    const counted: readonly Step[] = [
      [0, 'inc', 'nil'],
      [0, 'increment', '3'],
      [1, 'decr', 'nil'],
    ];
    assert.deepEqual(await specAndVerdict([...counted, read('3')]), ['counter', true]);
    assert.deepEqual(await specAndVerdict([...counted, read('4')]), ['counter', false]);
    assert.deepEqual(await specAndVerdict([[0, 'add', '3'], [0, 'sub', '2'], read('1')]), ['counter', true]);
    const locked: readonly Step[] = [
      [0, 'lock', 'nil'],
      [0, 'unlock', 'nil'],
      [1, 'lock', 'nil'],
    ];
    assert.deepEqual(await specAndVerdict(locked), ['lock', true]);
    assert.deepEqual(await specAndVerdict([...locked, [2, 'lock', 'nil']]), ['lock', false]);
    assert.deepEqual(await specAndVerdict([[0, 'SET', '1'], read('1', 'GET')]), ['kv', true]);
    const swapped: Step = [0, 'compare-and-set', '[nil 1]'];
    assert.deepEqual(await specAndVerdict([swapped, read('1')]), ['cas-register', true]);
    const polled: readonly Step[] = [
      [0, 'offer', '1'],
      [0, 'offer', '2'],
    ];
    assert.deepEqual(await specAndVerdict([...polled, read('1', 'poll'), read('2', 'poll')]), [
      'queue',
      true,
    ]);
  });

  it('for stacks, and asks whether FIFO pushes and pops are a queue', async () => {
    const pushed: readonly Step[] = [
      [0, 'push', '1'],
      [0, 'push', '2'],
    ];
    const pop = (output: string): Step => [1, 'pop', 'nil', output];
    assert.deepEqual(await specAndVerdict([...pushed, pop('3')]), ['stack', false]);
    const [last, first] = [
      [...pushed, pop('2'), pop('1')],
      [...pushed, pop('1'), pop('2')],
    ];
    assert.deepEqual(await specAndVerdict(last), ['stack', true]);
    await ambiguous(first, /invalid for stack but valid for queue.*--spec/);
    assert.deepEqual(await specAndVerdict(last, '--spec', 'stack'), ['stack', true]);
    assert.deepEqual(await specAndVerdict(first, '--spec', 'stack'), ['stack', false]);
    assert.deepEqual(await specAndVerdict(first, '--spec', 'queue'), ['queue', true]);
  });

  it('for increments that return the sum, and asks if they return something else', async () => {
    const answered = (...answers: readonly string[]): Step[] =>
      answers.map((output) => [0, 'inc', 'nil', output]);
    assert.deepEqual(await specAndVerdict(answered('1', '2')), ['summing-counter', true]);
    await ambiguous(answered('1', '1'), /invalid for summing-counter but valid for counter.*--spec/);
    assert.deepEqual(await specAndVerdict(answered('1', '1'), '--spec', 'summing-counter'), [
      'summing-counter',
      false,
    ]);
    const read: Step = [1, 'read', 'nil', '2'];
    assert.deepEqual(await specAndVerdict([...answered('0', '1'), read], '--spec', 'counter'), [
      'counter',
      true,
    ]);
  });

  it('unless --spec is given, and then warns about evidence against it', async () => {
    const steps: readonly Step[] = [
      [0, 'write', '5'],
      [1, 'read', 'nil', '{:value 5, :version 1}'],
    ];
    const path = fileIn(folder(), 'a.edn', edn(steps));
    const { exitCode, stderr } = await check(path, '--spec', 'register');
    assert.equal(exitCode, 2);
    assert.match(stderr, /read returned {value: 5, version: 1}, but the values passed to write look like 5/);
    assert.deepEqual(await specAndVerdict(steps, '--spec', 'versioned-register'), [
      'versioned-register',
      true,
    ]);
  });

  it('for registers, and suggests --initial if the first read returns an unwritten value', async () => {
    const path = fileIn(folder(), 'a.edn', edn([[0, 'read', 'nil', ':nil']]));
    const { exitCode, stdout } = await check(path);
    assert.equal(exitCode, 2);
    assert.match(stdout, /returned "nil", which was never written; .* --initial '"nil"'/);
    assert.deepEqual(
      await check(path, '--initial', '"nil"').then(({ exitCode, stderr }) => [exitCode, stderr]),
      [0, ''],
    );
    await assertRejected(
      [
        [0, 'write', '1'],
        [0, 'read', 'nil', ':nil'],
      ],
      /--initial/,
    );
  });
});
