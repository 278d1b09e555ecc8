/** What a guest offers is a closed list, and each call on it ends as in Node, whatever its arguments. */
import assert from 'node:assert/strict';
import { builtinModules } from 'node:module';
import { mock } from 'node:test';
import { Turns } from '../../../harness/guests/turns.ts';
import refusedMembers from './refusedMembers.json' with { type: 'json' };
import { printedByNode, simulated } from './javascriptRuns.ts';
import { assertSameOutcomes } from './sameOutcomes.ts';

const ofMocha = /^globalThis ((before|after)(Each)?|x?(context|describe|specify|it))$/;

describe('the interface of a JavaScript guest', () => {
  // A refusal then ends only its own call.
  before(() =>
    mock.method(Turns.prototype, 'unsupported', () => {
      throw Object.assign(new Error('refused'), { code: 'REFUSED' });
    }),
  );
  after(() => mock.restoreAll());

  it('has no member that is neither allowed nor known to be refused', async () => {
    const modules = builtinModules.filter((name) => !name.startsWith('_'));
    const found = (await simulated(['refused.cjs'], 1, modules)).printed.trim().split('\n');
    const known = Object.entries(refusedMembers).flatMap(([holder, members]) =>
      members.split(' ').map((member) => `${holder} ${member}`),
    );
    assert.equal(found.pop(), 'done');
    assert(found.includes('util throttle') && found.includes('Event timeStamp'));
    assert.deepEqual(
      found.filter((member) => !known.includes(member) && !ofMocha.test(member)),
      [],
      'Simulate each of these, or add it to allowedMembers.json if it is pure, or else to refusedMembers.json.',
    );
  });

  for (const table of ['clocks', 'random', 'network', 'fs sync', 'fs callbacks', 'fs promises', 'FileHandle'])
    it(`takes awkward arguments as Node does: ${table}`, async () => {
      const real = await printedByNode('calls.cjs', [table]);
      const { printed, failure } = await simulated(['calls.cjs'], 1, [table], 'node', 60_000);
      assertSameOutcomes(printed, real, failure);
    });
});
