import assert from 'node:assert/strict';
import { Command } from 'commander';
import { addRunFlags, settingsIn } from '../../../../harness/cli/jepsen/flags.ts';

describe("Maelstrom's flags", () => {
  it('map to the equivalent settings', () => {
    const command = addRunFlags(new Command().allowExcessArguments(true));
    command.parse(
      [
        ...['-w', 'txn-rw-register', '--bin', './txn', '--node-count', '2', '--concurrency', '2n'],
        ...['--rate', '1000', '--consistency-models', 'read-committed', '--availability', 'total'],
        ...['--nemesis', 'partition', '--nemesis-interval', '5', '--log-stderr', '--', '--fast'],
      ],
      { from: 'user' },
    );
    const own = { bin: './txn', workload: 'txn-rw-register', nodes: 2, concurrency: '2n', rate: 1000 };
    const rest = {
      ...{ guarantee: 'read-committed', failIf: ['availability<1'] },
      ...{ faults: 'partition', faultInterval: 5 },
    };
    assert.deepEqual(settingsIn(command), { ...own, ...rest, args: ['--fast'] });
  });

  it("take Elle's names of consistency models", () => {
    const guaranteeOf = (model: string): unknown =>
      settingsIn(addRunFlags(new Command()).parse(['--consistency-models', model], { from: 'user' }))
        .guarantee;
    assert.deepEqual(['repeatable-read', 'monotonic-atomic-view'].map(guaranteeOf), [
      'serializable',
      'read-committed',
    ]);
  });

  it('include those of its tutorial and its transaction tests', () => {
    const line =
      '--nodes n1,n2 --concurrency 10n --test-count 5 --key-count 2 --max-txn-length 3 --log-net-send --log-net-recv';
    assert.deepEqual(settingsIn(addRunFlags(new Command()).parse(line.split(' '), { from: 'user' })), {
      ...{ nodes: 2, concurrency: '10n', repeat: 5 },
      set: ['keyCount=2', 'maxTxnLength=3'],
    });
  });
});
