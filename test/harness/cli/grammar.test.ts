/** One idea has one spelling in every command, and every released spelling still works. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { commandNamed, commandNames } from '../../../harness/cli/commands.ts';
import { seconds, secondsWithUnit, timerSecondsMax } from '../../../harness/cli/flagValues.ts';
import { intendedFlag } from '../../../harness/cli/guesses.ts';
import { descriptionOf, wholeList } from '../../../harness/cli/list.ts';
import { listWords } from '../../../harness/cli/listWords.ts';
import { settingsIn } from '../../../harness/cli/jepsen/flags.ts';
import { comparedSettings } from '../../../harness/cli/pathArgument.ts';
import { commandIn } from '../../../harness/text/commandIn.ts';
import { runCommand } from '../../command.ts';

/** The flags of each command in release 0.1.0. `=` marks those that take a value. */
const released = JSON.parse(readFileSync('test/harness/cli/releasedFlags.json', 'utf8')) as Record<
  string,
  string
>;

async function commandAt(path: string): Promise<Command> {
  const [first = '', ...rest] = path.split(' ');
  let command = await commandNamed(first);
  for (const name of rest)
    command = command.commands.find((child) => child.name() === name) ?? assert.fail(path);
  return command;
}

async function parsed(path: string, line: string): Promise<Command> {
  const command = (await commandAt(path)).exitOverride().allowUnknownOption().allowExcessArguments();
  return command.action(() => undefined).parse(line.split(' '), { from: 'user' });
}

describe('the command line', () => {
  it('keeps every released command and flag', async () => {
    for (const [path, flags] of Object.entries(released)) {
      const { options } = await commandAt(path);
      const known = options.map(({ long, short, required }) => `${long ?? short}${required ? '=' : ''}`);
      assert.deepEqual(
        flags.split(' ').filter((flag) => flag !== '' && !known.includes(flag)),
        [],
        path,
      );
    }
  });

  it('counts seeds with --seeds, and with its earlier names', async () => {
    for (const flag of ['--seeds', '--repeat', '--test-count'])
      assert.deepEqual(settingsIn(await parsed('jepsen', `${flag} 4`)), { repeat: 4 });
    for (const flag of ['--seeds', '--runs'])
      assert.equal((await parsed('grade calibrate', `${flag} 4`)).getOptionValue('seeds'), 4);
  });

  it('reads a duration with or without a unit', () => {
    const durations = {
      '90': 90,
      '.5': 0.5,
      '1e2': 100,
      '100ms': 0.1,
      '2 min': 120,
      '1.1h': 3960,
      '1m30s': 90,
    };
    for (const [text, value] of Object.entries(durations)) assert.equal(seconds(7200)(text), value, text);
    for (const text of ['', '0s', '-1s', '3h', '1m30', '2d', 's', '1.2.3s'])
      assert.throws(() => seconds(7200)(text), /Expected a time/, text);
    assert.throws(() => secondsWithUnit(7200)('90'), /90m/);
    assert.equal(secondsWithUnit(7200)('2h'), 7200);
    assert.throws(() => secondsWithUnit(7200)('121m'), /at most 2h/);
  });

  it('refuses a deadline that no timer can wait for', async () => {
    assert(1000 * timerSecondsMax < 2 ** 31);
    const { code, stderr } = await runCommand(['grade', '.', '--deadline', '1000h', '--language', 'es']);
    assert.equal(code, 254);
    assert.match(stderr, /de 596h como máximo/);
  });

  it('takes a unit in every duration', async () => {
    const durations = {
      jepsen: ['--time-limit', '--fault-interval'],
      sim: ['--time-limit', '--fault-interval'],
      check: ['--budget'],
      grade: ['--budget', '--deadline'],
      'grade export gradescope': ['--timeout'],
    };
    for (const [path, flags] of Object.entries(durations))
      for (const flag of flags)
        assert(Object.values((await parsed(path, `${flag} 7m`)).opts()).includes(420), flag);
  });

  it('takes a path beside reference models in bench', async () => {
    const submission = 'test/submissions/eventual-node';
    const system = 'test/examples/gallery/redis-fsync.ordeal.ts';
    assert.deepEqual(comparedSettings(await parsed('bench', `${submission} --model raft`)), { submission });
    assert.deepEqual(comparedSettings(await parsed('bench', system)), { system });
    const both = await parsed('bench', `${submission} --system etcd`);
    assert.throws(() => comparedSettings(both), /omit one/);
    const script = await parsed('bench', 'test/submissions/maelstrom-broadcast/broadcast.py');
    assert.throws(() => comparedSettings(script), /has "transport": "maelstrom"/);
  });

  it('names the command that takes a misplaced path', async () => {
    const history = await parsed('jepsen', 'test/samples/stale-read.edn');
    assert.throws(() => settingsIn(history), /check -- test\/samples/);
    assert.match((await runCommand(['cluster', 'test'])).stderr, /takes no path; jepsen/);
  }).timeout(60_000);

  it('lists only names, and the details of one name', async () => {
    const names = await wholeList(listWords.en);
    assert.ok(names.split('\n').length < 30);
    assert.doesNotMatch(names, /--bug/);
    assert.match(await descriptionOf('raft', listWords.en), /--bug ack-before-commit/);
    assert.match(await descriptionOf('stale-read', listWords.en), /^stale-read: looks for a program that /);
    assert.match(
      await descriptionOf('minority-of-two', listWords.en),
      /\n {2}needs regular, 5 nodes, .*failover=highest-log.*; faults partition, slow$/,
    );
  }).timeout(60_000);

  it('lists one topic', async () => {
    assert.match((await runCommand(['list', 'units'])).stdout, /^ {2}g-counter: /m);
    assert.match((await runCommand(['list', 'faults'])).stdout, /^faults .*\n( {2}.*\n)+$/);
  }).timeout(60_000);

  it('knows what a guessed flag means', async () => {
    const hints = {
      '--r 1 --model quorum': '--set r=1',
      '--read-repair=off': '--set readRepair=off',
      '--write-quorum 2': '--set w=2',
      '--duration 5': '--time-limit',
      '--timeout 5': '--budget',
      '--quorum 2,3': '--set r=2 --set w=3',
      '-n 3': '--nodes',
      '--consistency causal': '--guarantee',
      '--r 1 --model raft': undefined,
    };
    for (const [line, hint] of Object.entries(hints))
      assert.equal(intendedFlag(line.split(' ')[0]!, await parsed('sim', line)), hint, line);
  });

  it('knows what a guessed command means, and offers no internal one', async () => {
    await assert.rejects(commandNamed('test', ['my store']), /jepsen -- 'my store'\n.*sim -- 'my store'/);
    await assert.rejects(commandNamed('test/samples/stale-read.edn'), /check -- test\/samples/);
    await assert.rejects(
      commandNamed('frobnicate'),
      ({ message }: Error) => /doctor/.test(message) && !/bench-/.test(message),
    );
  });

  it('starts a long help with a few common flags', async () => {
    for (const name of commandNames) {
      const command = await commandNamed(name);
      if (command.options.length <= 15) continue;
      const first = command
        .helpInformation()
        .split('\n\n')
        .find((group) => /^ {2}--/m.test(group));
      assert.match(first ?? '', /^Common options:/, name);
      assert(first!.match(/^ {2}--/gm)!.length <= 10, name);
    }
  });

  it("adds a language to a command before the program's own arguments", () => {
    for (const start of ['npm run sim --', 'npx --no-install ordeal sim'])
      assert.equal(
        commandIn(`${start} --maelstrom 'a -- b' -- -v`, 'es'),
        `${start} --maelstrom 'a -- b' --language es -- -v`,
      );
  });
});
