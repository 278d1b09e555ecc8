import assert from 'node:assert/strict';
import { Command } from 'commander';
import { addRunFlags, settingsIn } from '../../../harness/cli/jepsen/flags.ts';
import type { RunTestOptions } from '../../../harness/contract/runOptions.ts';
import { settingsOf } from '../../../harness/engine/options.ts';

describe('the options of runTest', () => {
  it('include every flag of jepsen', () => {
    const command = addRunFlags(new Command());
    const values: Readonly<Record<string, string>> = { '--language': 'es', '--reporter': 'github' };
    const words = command.options.flatMap(({ long, short, required, argChoices }) => [
      long ?? short ?? '',
      ...(required ? [argChoices?.[0] ?? values[long ?? ''] ?? '1'] : []),
    ]);
    const settings = settingsIn(command.parse(words, { from: 'user' }));
    assert(Object.keys(settings).length > 20);
    assert.deepEqual(settingsOf(settings), settings);
  });

  it('take lists and records where flags take text, and ignore undefined', () => {
    const options = { set: { r: 1, readRepair: 'off' }, faults: ['kill', 'pause'], rules: { durable: true } };
    assert.deepEqual(settingsOf({ ...options, seed: undefined, onProgress: () => undefined }), {
      set: ['r=1', 'readRepair=off'],
      faults: 'kill,pause',
      rules: '{"durable":true}',
    });
    assert.deepEqual(settingsOf({ set: 'r=1', faults: [] }), { set: ['r=1'], faults: 'none' });
  });

  const invalid: readonly (readonly [unknown, RegExp])[] = [
    ['raft', /needs an object of options/],
    [{ timelimit: 5 }, /unknown option 'timelimit'.*'timeLimit'/],
    [{ timeLimit: '5' }, /timeLimit must be a number of seconds .*, not '5'/],
    [{ timeLimit: Number.NaN }, /timeLimit must be .*, not NaN/],
    [{ nodes: 26 }, /nodes must be a whole number from 1 to 25, not 26/],
    [{ nodes: [3] }, /nodes must be .*, not \[3\]/],
    [{ model: {} }, /model must be a string, not an object/],
    [{ seed: 1.5 }, /seed must be a whole number/],
    [{ concurrency: 'n' }, /concurrency must be .*'2n'/],
    [{ signal: new AbortController() }, /signal must be an AbortSignal/],
    [{ signal: { aborted: false } }, /signal must be an AbortSignal, not/],
  ];
  for (const [options, message] of invalid)
    it(`are rejected with ${message.source}`, () => {
      assert.throws(() => settingsOf(options as RunTestOptions), { name: 'UsageError', message });
    });
});
