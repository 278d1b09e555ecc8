/** `check` on Kafka transactions: the anomalies that Jepsen's kafka workload forbids, and those that it allows. */
import assert from 'node:assert/strict';
import { checkFile } from '../../../../harness/check/checkFile.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import type { Draw } from '../../checkers/randomHistory.ts';
import { fileIn } from '../../cli/check/inProcess.ts';
import { KafkaBroker, type Fault } from './kafkaBroker.ts';

/** A linear congruential generator. */
function seeded(seed: number): Draw {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  return (bound) => {
    state = Math.imul(state, 1_664_525) + 1_013_904_223;
    return (state >>> 12) % bound;
  };
}

describe('kafka transactions', () => {
  const folder = temporaryFolder();
  const rowOf = (lines: readonly string[]): ReturnType<typeof checkFile>['row'] =>
    checkFile(fileIn(folder(), 'kafka.edn', lines.join('\n')), { brief: true }).row;
  const kindsIn = (...lines: string[]): string[] => [
    ...new Set(rowOf(lines).anomalies.map(({ kind }) => kind)),
  ];
  const event = (process: number, type: string, value: string, more = ''): string =>
    `{:process ${process}, :type :${type}, :f :txn, :value [${value}]${more}}\n`;
  const invoke = (process: number, result: string): string =>
    event(process, 'invoke', result.replace(/\[\w+ (\w+)\]\]/g, '$1]').replace(/ \{.*?\}/g, ''));
  const ran = (process: number, result: string, type = 'ok', more = ''): string =>
    invoke(process, result) + event(process, type, result, more);
  const together = (...results: string[]): string[] => [
    ...results.map((result, process) => invoke(process, result)),
    ...results.map((result, process) => event(process, 'ok', result)),
  ];
  const sent = ran(9, '[:send :a [0 10]] [:send :a [1 11]] [:send :a [2 12]]');
  const subscribed = '[1 :invoke :subscribe [:a]] [1 :ok :subscribe [:a]]';

  it('must not poll the messages of each other, and the cycle is explained', () => {
    const { anomalies } = rowOf(
      together('[:send :a [0 1]] [:poll {:b [[0 2]]}]', '[:send :b [0 2]] [:poll {:a [[0 1]]}]'),
    );
    assert.deepEqual(
      anomalies.map(({ kind, ops }) => [kind, ops.length]),
      [['G1c', 8]],
    );
    assert.match(
      anomalies[0]?.explanation ?? '',
      /^2 transactions form a cycle: T1 committed before T2, because T2’s poll of a by process 1 .* returned 1 from T1’s send 1 on a /,
    );
  });

  it('must not be polled before they commit, as far as real time shows it', () => {
    const [slow, fast] = ['[:send :a [0 1]] [:poll {:b [[0 2]]}]', ran(1, '[:poll {:a [[0 1]]}]')];
    const later = ran(2, '[:send :b [0 2]]');
    assert.deepEqual(kindsIn(invoke(0, slow), fast, later, event(0, 'ok', slow)), ['G1c-realtime']);
    assert.deepEqual(kindsIn(invoke(0, slow), later, fast, event(0, 'ok', slow)), []);
  });

  it('precede later ones in real time only if they committed', () => {
    const slow = '[:send :a [0 1]] [:poll {:b [[0 2]]}]';
    const kindsIf = (type: string): string[] =>
      kindsIn(
        invoke(0, slow),
        ran(1, '[:poll {:a [[0 1]]}]', type),
        ran(2, '[:send :b [0 2]]'),
        event(0, 'ok', slow),
      );
    assert.deepEqual(['ok', 'info', 'fail'].map(kindsIf), [['G1c-realtime'], [], []]);
  });

  it('make an aborted read only if they committed', () => {
    const kindsIf = (type: string): string[] =>
      kindsIn(sent, ran(0, '[:send :b 1]', 'fail'), ran(1, '[:poll {:b [[0 1]]}]', type));
    assert.deepEqual(['ok', 'info', 'fail'].map(kindsIf), [['aborted-read'], [], []]);
  });

  it('are not called strict-serializable just because their parts are linearizable', () => {
    const validOf = (lines: readonly string[]): unknown =>
      checkFile(fileIn(folder(), 'kafka.edn', lines.join('')), { guarantee: 'strict-serializable' }).row
        .valid;
    assert.equal(
      validOf(together('[:send :a [0 1]] [:send :b [1 2]]', '[:poll {:a [[0 1]]}] [:send :b [0 3]]')),
      'unknown',
    );
    assert.equal(validOf(together('[:send :a [0 1]]', '[:poll {:a [[0 1]]}]')), true);
    assert.equal(validOf([ran(0, '[:send :a [1 1]] [:send :b [0 2]]'), ran(1, '[:send :a [0 3]]')]), false);
  });

  it('may interleave their sends', () => {
    assert.deepEqual(
      kindsIn(
        ...together(
          '[:send :a [0 1]] [:send :a [2 3]] [:send :b [1 4]]',
          '[:send :a [1 2]] [:send :b [0 5]]',
        ),
      ),
      [],
    );
    assert.deepEqual(
      kindsIn(...together('[:send :a [0 1]] [:send :b [1 2]]', '[:poll {:a [[0 1]]}] [:send :b [0 3]]')),
      [],
    );
  });

  it('must not poll their own message, unless another send had the same one', () => {
    const own = ran(0, '[:send :a [3 10]] [:poll {:a [[3 10]]}]');
    assert.deepEqual(kindsIn(own), ['precommitted-read']);
    assert.deepEqual(kindsIn(sent, ran(0, '[:send :a [3 10]] [:poll {:a [[0 10]]}]')), []);
  });

  it('keep their sends in order, even if only a poll shows the offsets', () => {
    const timedOut = ran(0, '[:send :a 1] [:send :a 2]', 'info');
    assert.deepEqual(kindsIn(timedOut, ran(1, '[:poll {:a [[0 2] [1 1]]}]')), ['int-nonmonotonic-send']);
    assert.deepEqual(kindsIn(timedOut, ran(1, '[:poll {:a [[0 1] [1 2]]}]')), []);
  });

  it('rewind the consumer when they abort, unless logs can move between consumers', () => {
    const aborted = [sent, ran(1, '[:poll {:a [[0 10]]}]'), ran(1, '[:poll {:a [[1 11]]}]', 'fail')];
    assert.deepEqual(kindsIn(...aborted, ran(1, '[:poll {:a [[1 11]]}]')), []);
    for (const type of ['ok', 'fail', 'info']) {
      const skips = [...aborted, ran(1, '[:poll {:a [[2 12]]}]', type)];
      assert.match(rowOf(skips).anomalies[0]?.explanation ?? '', /had aborted, so offset 1 should have been/);
      assert.deepEqual(kindsIn(subscribed, ...skips), []);
    }
  });

  it('poll without gaps even when subscribed, unless the log was rebalanced', () => {
    const polls = '[:poll {:a [[0 10]]}] [:poll {:a [[2 12]]}]';
    const other = ran(2, '[:poll {:a [[1 11]]}]');
    assert.deepEqual(kindsIn(sent, other, subscribed, ran(1, polls)), ['poll-skip']);
    assert.deepEqual(
      kindsIn(sent, other, subscribed, ran(1, polls, 'ok', ', :rebalance-log [{:keys [:a]}]')),
      [],
    );
  });

  it('that time out have committed as a whole if one of their messages was polled', () => {
    const history = [
      ran(0, '[:send :a 1] [:send :b [0 2]]', 'info'),
      ran(1, '[:send :b [1 3]]'),
      ran(2, '[:poll {:b [[1 3]]}]'),
    ];
    assert.deepEqual(kindsIn(...history), []);
    assert.deepEqual(kindsIn(...history, ran(3, '[:poll {:a [[0 1]]}]')), ['lost-write']);
  });

  it('list what could not be read', () => {
    const { warnings } = rowOf([sent, event(1, 'invoke', '[:poll]'), event(1, 'ok', '[:poll 5]')]);
    assert.match(warnings.join(), /kafka.edn:4: not checked: a poll whose result is not a map of lists/);
  });

  const seeds = Array.from({ length: 40 }, (_, seed) => seed);

  for (const via of ['assign', 'subscribe'] as const)
    it(`of a correct broker are valid with ${via}, and never violated without final polls`, () => {
      for (const seed of seeds) {
        const broker = new KafkaBroker(seeded(seed), via);
        // Without final polls, a message that nobody polled counts as lost, as in Jepsen.
        const early = rowOf(broker.lines).anomalies.filter(({ checker }) => checker !== 'no-lost-writes');
        assert.deepEqual(early, [], `seed ${seed}`);
        const { valid, anomalies, reasons } = rowOf(broker.withFinalPolls().lines);
        if (!reasons.some((reason) => /nothing to check|too little/.test(reason)))
          assert.deepEqual([valid, anomalies, reasons], [true, [], []], `seed ${seed}`);
      }
    });

  const kinds: Readonly<Record<Exclude<Fault, 'no rewind'>, readonly string[]>> = {
    'swapped sends': ['int-nonmonotonic-send'],
    'reads own sends': ['precommitted-read'],
    'reads aborted': ['aborted-read'],
    'drops a message': ['poll-skip'],
  };
  for (const [fault, expected] of Object.entries(kinds))
    it(`of a broker with the fault '${fault}' are violated whenever it shows`, () => {
      const shown = seeds
        .map((seed) => new KafkaBroker(seeded(seed), seed % 2 ? 'assign' : 'subscribe', fault as Fault))
        .filter(({ showsFault }) => showsFault);
      assert(shown.length >= 5);
      for (const broker of shown.slice(0, seeds.length / 4))
        assert(kindsIn(...broker.withFinalPolls().lines).some((kind) => expected.includes(kind)));
    });

  it('of a consumer that never rewinds show skips, and nothing else', () => {
    const found = seeds.flatMap((seed) =>
      kindsIn(...new KafkaBroker(seeded(seed), 'assign', 'no rewind').withFinalPolls().lines),
    );
    assert.deepEqual([...new Set(found)], ['poll-skip']);
  });
});
