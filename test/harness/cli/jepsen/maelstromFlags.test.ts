import assert from 'node:assert/strict';
import { Command } from 'commander';
import { addRunFlags, settingsIn } from '../../../../harness/cli/jepsen/flags.ts';

describe("Maelstrom's flags", () => {
  it('mean what they do there', () => {
    const command = addRunFlags(new Command().allowExcessArguments(true));
    command.parse(
      [
        ...['-w', 'txn-rw-register', '--bin', './txn', '--node-count', '2', '--concurrency', '2n'],
        ...['--rate', '1000', '--consistency-models', 'read-committed', '--availability', 'total'],
        ...['--nemesis', 'partition', '--nemesis-interval', '5', '--log-stderr', '--', '--fast'],
      ],
      { from: 'user' },
    );
    const own = { maelstrom: './txn', workload: 'txn-rw-register', nodes: 2, concurrency: '2n', rate: 1000 };
    const rest = {
      ...{ guarantee: 'read-committed', failIf: ['availability<1'] },
      ...{ faults: 'partition', faultInterval: 5 },
    };
    assert.deepEqual(settingsIn(command), { ...own, ...rest, args: ['--fast'] });
  });
});
