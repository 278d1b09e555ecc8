/** `check` on the histories that Maelstrom's and Jepsen's workloads record. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { checkFile } from '../../../../harness/check/checkFile.ts';
import type { CheckFileOptions } from '../../../../harness/check/options.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { fileIn } from './inProcess.ts';

const event = (process: number, type: string, f: string, value: string, more = ''): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${more}}\n`;
const ok = (process: number, f: string, input: string, output = input, more = ''): string =>
  event(process, 'invoke', f, input, more) + event(process, 'ok', f, output, more);
const open = (process: number, f: string, input: string): string =>
  event(process, 'invoke', f, input) + event(process, 'info', f, input);
const finals = (...values: string[]): string =>
  values.map((value, at) => ok(10 + at, 'read', 'nil', value, ', :final? true')).join('');

describe('check on the workloads of Maelstrom and Jepsen', () => {
  const folder = temporaryFolder();
  let runs = 0;
  /** A store folder of this test with these files. */
  const store = (name: string, files: Readonly<Record<string, string>>): string => {
    const place = join(folder(), name, String(runs++));
    mkdirSync(place, { recursive: true });
    for (const [file, text] of Object.entries(files)) fileIn(place, file, text);
    return place;
  };
  const verdict = (edn: string, options: CheckFileOptions = {}, name = 'test'): unknown =>
    checkFile(store(name, { 'history.edn': edn }), options).row.valid;

  it('takes the echo from the whole response', () => {
    const echoed = (text: string): string =>
      ok(0, 'echo', '"a"', `{:type "echo_ok", :echo "${text}", :in_reply_to 1}`);
    assert.equal(verdict(echoed('a')), true);
    assert.equal(verdict(echoed('b')), false);
  });

  it('reads the results of Maelstrom as a live run does, and those of other tests as they are', () => {
    assert.equal(verdict(ok(0, 'broadcast', '1') + finals('[1 1]')), true);
    const added = ok(0, 'add', '1') + finals('[1 1]');
    assert.deepEqual([verdict(added, {}, 'g-set'), verdict(added)], [true, false]);
    const txn = (input: string, output = input): string => ok(0, 'txn', input, output);
    const zero = txn('[[:r 1 nil] [:r 2 nil]]', '[[:r 1 0] [:r 2 nil]]') + txn('[[:w 1 1]]');
    const history = zero + txn('[[:r 1 nil]]', '[[:r 1 1]]');
    assert.deepEqual([verdict(history, {}, 'txn-rw-register'), verdict(history)], [true, 'unknown']);
  });

  const setup = (flags: string): string =>
    `2026-01-01 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Command line:\nlein run test ${flags}\n`;

  it('finds the guarantee in a gzipped log', () => {
    const stale = ok(0, 'txn', '[[:append 1 1]]') + ok(1, 'txn', '[[:r 1 nil]]', '[[:r 1 []]]');
    for (const flag of ['--consistency-models', '--expected-consistency-model']) {
      const place = store('sql', { 'history.edn': stale });
      fileIn(place, 'jepsen.log.gz', gzipSync(setup(`${flag} read-committed`)));
      assert.deepEqual(checkFile(place).row.guarantee.judged, ['read-committed']);
    }
  });

  it('recognises a log with a long setup under any name', () => {
    const events = [':invoke :write 1', ':ok :write 1', ':invoke :read nil', ':ok :read 1'];
    const log = setup('').repeat(100) + events.map((one) => `INFO  jepsen.util - 0 ${one}\n`).join('');
    assert.equal(checkFile(fileIn(folder(), 'output.gz', gzipSync(log))).row.valid, true);
  });

  it('does not ignore the argument of a read', () => {
    const history = ok(0, 'write', '["a" 1]') + ok(0, 'write', '["b" 2]') + ok(0, 'read', '"a"', '["a" 1]');
    assert.throws(() => verdict(history), /read was invoked with "?a"?, but takes no argument/);
  });

  it('asks for the order of writes only if no-lost-writes matters', () => {
    const stale = store('test', {
      'history.edn': ok(0, 'write', '1') + ok(1, 'write', '2') + ok(2, 'read', 'nil', '1'),
    });
    const asks = (guarantee: string): boolean => {
      const { warnings, reasons } = checkFile(stale, { guarantee }).row;
      return /leaderless/.test([...warnings, ...reasons].join());
    };
    assert.deepEqual([asks('linearizable'), asks('no-lost-writes')], [false, true]);
  });

  describe('broadcast', () => {
    const sent = ok(0, 'broadcast', '1') + ok(1, 'read', 'nil', '[]') + ok(1, 'broadcast', '2');

    it('allows stale reads before the final ones, unless linearizability is requested', () => {
      assert.equal(verdict(sent + finals('[1 2]', '[2 1]')), true);
      assert.equal(verdict(sent + finals('[1 2]', '[2 1]'), { guarantee: 'convergence' }), true);
      assert.equal(verdict(sent + finals('[1 2]', '[2 1]'), { guarantee: 'linearizable' }), false);
    });

    it('requires every final read to have every message, and takes nil for an empty set', () => {
      for (const reads of [finals('[1]', '[1 2]'), finals('[1 2]', '[1]'), finals('[1 2]', 'nil')])
        for (const options of [{}, { guarantee: 'no-lost-writes' }, { guarantee: 'convergence' }])
          assert.equal(verdict(sent + reads, options), false);
    });

    it('keeps the :final? marks when it sorts or exports a history', () => {
      const at = (time: number): string => `, :time ${time}`;
      const unsorted =
        ok(1, 'read', 'nil', '[]', `${at(90)}, :final? true`) +
        ok(2, 'read', 'nil', '[1]', `${at(95)}, :final? true`) +
        ok(0, 'broadcast', '1', '1', at(10));
      const exportEdn = join(folder(), 'exported.edn');
      assert.equal(verdict(unsorted, { sort: 'time', exportEdn }), false);
      assert.equal(verdict(readFileSync(exportEdn, 'utf8')), false);
    });
  });

  it('finds the unmarked final reads of g-set by the wait before them', () => {
    const history = (last: string): string =>
      ok(0, 'add', '1', '1', ', :time 5') +
      ok(1, 'read', 'nil', '[]', ', :time 9') +
      ok(1, 'read', 'nil', last, ', :time 10000000100') +
      ok(0, 'read', 'nil', '[1]', ', :time 10000000200');
    assert.equal(verdict(history('[1]'), {}, 'g-set'), true);
    assert.equal(verdict(history('[]'), {}, 'g-set'), false);
    assert.equal(verdict(history('[1]'), {}, 'linearizable-set'), false);
  });

  it('accepts a final counter value only if some of the open additions give it', () => {
    const added = ok(0, 'add', '3') + open(1, 'add', '4') + open(2, 'add', '-1');
    const accepted = [1, 2, 3, 4, 5, 6, 7, 8].filter(
      (sum) => verdict(added + finals('3', `${sum}`)) === true,
    );
    assert.deepEqual(accepted, [2, 3, 6, 7]);
    assert.equal(verdict(added + finals('5', '3')), false);
  });

  it('knows that lin-kv starts empty, from its folder, its log or its errors', () => {
    const zero = ok(0, 'read', '[0 nil]', '[0 0]');
    const failed =
      event(1, 'invoke', 'cas', '[0 [1 2]]') +
      event(1, 'fail', 'cas', '[0 [1 2]]', ', :error [:precondition-failed "no"]');
    const log = 'INFO jepsen.core: Command line:\nlein run test -w lin-kv --bin ./node\n';
    assert.equal(verdict(zero), true);
    assert.equal(verdict(zero, {}, 'lin-kv'), false);
    assert.equal(verdict(zero, { initial: 0 }, 'lin-kv'), true);
    assert.equal(verdict(zero + failed), false);
    assert.equal(checkFile(store('copy', { 'history.edn': zero, 'jepsen.log': log })).row.valid, false);
  });

  it('checks transactions for the consistency models of their run', () => {
    const stale = ok(0, 'txn', '[[:w 1 1]]') + ok(1, 'txn', '[[:r 1 nil]]');
    const run = (models: string, options: CheckFileOptions = {}): ReturnType<typeof checkFile>['row'] => {
      const log = `Command line:\nlein run test -w txn-rw-register --consistency-models ${models} --rate 9\n`;
      return checkFile(store('txn', { 'history.edn': stale, 'jepsen.log': log }), options).row;
    };
    assert.deepEqual(run('read-committed').guarantee.judged, ['read-committed']);
    assert.equal(run('read-committed').valid, true);
    assert.equal(run('read-committed', { guarantee: 'strict-serializable' }).valid, false);
    assert.match(run('cursor-stability').warnings.join(), /cursor-stability, which Ordeal cannot check/);
  });

  describe('kafka', () => {
    const sent =
      ok(0, 'send', '[[:send "k" 7]]', '[[:send "k" [0 7]]]') +
      ok(0, 'send', '[[:send "k" 8]]', '[[:send "k" [1 8]]]');
    const rewound = ok(1, 'assign', '["k"]', '["k"]', ', :seek-to-beginning? true');
    const poll = (page: string): string => ok(1, 'poll', '[[:poll]]', `[[:poll {"k" ${page}}]]`);

    it('starts the final polls at offset 0, and requires them to return every message', () => {
      assert.equal(verdict(sent + rewound + poll('[]') + poll('[[0 7]]') + poll('[[1 8]]')), true);
      assert.equal(verdict(sent + rewound + poll('[[1 8]]')), false);
      assert.equal(verdict(sent + rewound + poll('[[0 7]]') + poll('[]')), false);
      assert.equal(verdict(sent + ok(1, 'assign', '["k"]') + poll('[[1 8]]')), 'unknown');
    });

    it('takes the results of the final polls from history.txt', () => {
      const edn = sent + rewound + ok(1, 'poll', '[[:poll]]');
      const text = (page: string): string =>
        (sent + ok(1, 'assign', '["k"]') + poll(page)).replace(
          /\{:process (\d), :type (\S+), :f (\S+), :value (.*)\}/g,
          '$1\t$2\t$3\t$4',
        );
      const both = (page: string): unknown =>
        checkFile(store('kafka', { 'history.edn': edn, 'history.txt': text(page) })).row.valid;
      assert.equal(both('[[0 7] [1 8]]'), true);
      assert.equal(both('[[1 8]]'), false);
      const { valid, warnings } = checkFile(store('kafka', { 'history.edn': edn })).row;
      assert.equal(valid, 'unknown');
      assert.match(warnings.join(), /some polls have no result/);
    });
  });

  it('rejects a write that completes with another value, but not with an acknowledgement', () => {
    const read = ok(1, 'read', 'nil', '1');
    assert.throws(
      () => verdict(ok(0, 'write', '1', '2') + read),
      /:2: a write was invoked with 1 but completed with 2/,
    );
    assert.throws(
      () => verdict(ok(0, 'write', '1') + ok(0, 'cas', '[1 2]', '[1 3]')),
      /a cas was invoked with/,
    );
    for (const result of ['nil', 'true', '"OK"', '200'])
      assert.equal(verdict(ok(0, 'write', '1', result) + read), true);
    assert.equal(verdict(ok(0, 'write', '5', '0') + ok(0, 'write', '1', '0') + read), true);
  });

  it('decides transactions that write a value twice', () => {
    const written =
      ok(0, 'txn', '[[:w :a 1] [:w :b 1]]') +
      ok(0, 'txn', '[[:w :a 2]]') +
      ok(0, 'txn', '[[:w :a 1] [:w :b 2]]');
    const read = (process: number, b: number): string =>
      ok(process, 'txn', '[[:r :a nil] [:r :b nil]]', `[[:r :a 1] [:r :b ${b}]]`);
    for (const guarantee of ['strict-serializable', 'serializable', 'read-atomic'])
      assert.equal(verdict(written + read(1, 2), { guarantee }), true);
    assert.equal(verdict(written + read(1, 1), { guarantee: 'serializable' }), true);
    // Only the repeated value shows that this read is stale.
    const stale = written + ok(0, 'txn', '[[:w :a 3]]') + ok(0, 'txn', '[[:r :a nil]]', '[[:r :a 1]]');
    assert.equal(verdict(stale), false);
    assert.equal(verdict(stale, { guarantee: 'strong-session-serializable' }), false);
    assert.notEqual(verdict(stale, { guarantee: 'serializable' }), false);
  });
});
