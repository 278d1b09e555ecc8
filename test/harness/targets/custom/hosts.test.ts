/** Planning a test with `hosts`. No shell is opened. */
import assert from 'node:assert/strict';
import { openTarget } from '../../../../harness/targets/index.ts';
import { peersOf } from '../../../../harness/runtime/hosts/peers.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { allAtOnce, plan, runnerIn } from './inProcess.ts';

const never = () => assert.fail('a command of the hosts was asked for');
const test = {
  nodes: ['http://one.invalid', 'http://two.invalid', 'http://three.invalid'],
  hosts: { shell: never, pid: never, start: never },
  connect: () => null,
  operations: { ping: () => 1 },
  generate: () => ({ f: 'ping' }),
  checkers: { nothing: () => [] },
};
const allowed = { hostFaults: true, timeLimit: 600 };

describe('a test with hosts', () => {
  const run = runnerIn(temporaryFolder());

  it('needs the flag for any built-in fault, and opens no shell without it', async () => {
    assert.throws(() => plan(test), /need --host-faults/);
    assert.throws(() => plan(test, { faults: 'pause' }), /need --host-faults/);
    assert.equal((await run(test, { ...allAtOnce, faults: 'none' })).valid, true);
  });

  it('is the only target that takes the flag', async () => {
    const submission = 'test/submissions/quorum-python-wrong';
    for (const target of [{ model: 'raft' }, { submission }])
      await assert.rejects(openTarget({ ...target, hostFaults: true }), /only to a test file that has hosts/);
  });

  it('gets the faults that its commands make possible', () => {
    const faultsWith = (hosts: object) => plan({ ...test, hosts }, allowed).config.faults;
    assert.deepEqual(faultsWith(test.hosts), ['partition', 'kill', 'pause']);
    assert.deepEqual(faultsWith({ shell: never, pid: never }), ['partition', 'pause']);
    assert.deepEqual(faultsWith({ shell: never }), ['partition']);
  });

  it('generates only partitions that a packet filter can make', () => {
    const { schedule } = plan(test, { ...allowed, faults: 'partition' }).config;
    assert.deepEqual(new Set(schedule.map(({ params }) => params['mode'])), new Set(['hold']));
    assert.ok(schedule.every(({ params }) => params['shape'] !== 'one-way'));
  });

  it('refuses what cannot be done there', () => {
    const cases = [
      [{ faults: ['clock'] }, /only cuts links and signals/],
      [{ faults: ['disk'] }, /only cuts links and signals/],
      [{ faults: [{ kind: 'partition', mode: 'drop' }] }, /packet filter/],
      [{ faults: [{ kind: 'partition', shape: 'one-way' }] }, /packet filter/],
      [{ faults: ['kill'], hosts: { shell: never, pid: never } }, /no hosts\.start/],
      [{ hosts: {} }, /missing fields: hosts\.shell/],
      [{ nodes: { app: { port: 1, command: never } } }, /must be the URLs of a running cluster/],
    ] as const;
    for (const [fields, message] of cases)
      assert.throws(() => plan({ ...test, ...fields }, allowed), { name: 'UsageError', message });
  });

  it('cuts only addresses that belong to one peer', async () => {
    const peers = (first: string, second: string) =>
      peersOf([
        { node: 'n1', addresses: [first] },
        { node: 'n2', addresses: [second] },
      ]);
    assert.deepEqual((await peers('192.0.2.1', '[2001:db8::2]'))[1]?.addresses, ['2001:db8::2']);
    for (const second of ['192.0.2.1', '127.0.0.2', '[::1]'])
      await assert.rejects(peers('192.0.2.1', second), /cannot tell n2 from the others/);
  });
});
