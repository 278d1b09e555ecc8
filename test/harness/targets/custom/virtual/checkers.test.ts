/** What a user's checker finds in virtual time survives shrinking and storing. */
import assert from 'node:assert/strict';
import type { Op } from '../../../../../harness/contract/event.ts';
import { resultsIn } from '../../../../../harness/campaign/findings.ts';
import { endAtFailure } from '../../../../../harness/campaign/trials/roundReductions.ts';
import type { Scenario } from '../../../../../harness/campaign/trials/scenario.ts';
import { signatureOf } from '../../../../../harness/campaign/trials/signature.ts';
import { itLong, itLongUnless } from '../../../../depth.ts';
import { temporaryFolder } from '../../../../e2e/folder.ts';
import { errorOf, simulated, written } from './simulated.ts';

describe('own checkers in virtual time', function () {
  this.timeout(150_000);
  const folder = temporaryFolder();

  function fileWith(checkers: string): string {
    written(folder(), 'server.cjs', `require('node:net').createServer().listen(8080);`);
    const text = `let calls = 0;
      module.exports = {
        nodes: { app: { port: 8080, command: () => ['node', 'server.cjs'] } }, faults: [], connect: () => ({}),
        operations: { call: () => ++calls }, generate: () => ({ f: 'call' }), checkers: ${checkers},
      };`;
    return written(folder(), 'calls.cjs', text);
  }

  const forms = {
    'a function': `{ idle: () => (calls > 0 ? [{ message: 'called' }] : []) }`,
    'an object': `[{ name: 'idle', meaning: 'no calls', check: () => ({ valid: calls === 0, stats: {},
      anomalies: calls > 0 ? [{ kind: 'idle', explanation: 'called', ops: [], minimal: [] }] : [] }) }]`,
  };
  for (const [form, checkers] of Object.entries(forms))
    itLongUnless(form === 'a function')(
      `stores the violation of ${form} that shares a variable with the operations`,
      async () => {
        const { result, message } = await errorOf(simulated(fileWith(checkers), { seeds: 1, shrink: false }));
        assert.equal(resultsIn(result.failures[0]?.folder ?? '').valid, false);
        assert.match(message, /Violates idle\n +Called/);
      },
    );

  itLong('does not shrink one complaint into another', async () => {
    const file = fileWith(
      `{ count: ({ length }) => [{ message: length < 3 ? 'too few' : length + ' are too many' }] }`,
    );
    const { result } = await errorOf(simulated(file, { seeds: 1, timeLimit: 1 }));
    assert.equal(result.failures[0]?.shrunk?.explanation, '3 are too many');
  });

  it('takes messages that differ only in their data for the same complaint', () => {
    const history: Op[] = [
      { index: 0, timeNs: 0, process: 0, type: 'invoke', f: 'add', value: ['fig', 'pear'] },
    ];
    const signature = (explanation: string): string | null =>
      signatureOf({ kind: 'kept', explanation }, history, ['kept']);
    assert.equal(signature('k7 lost 2 items: fig, pear'), signature('k0 lost 1 item: pear'));
    assert.notEqual(signature('k0 lost pear'), signature('k0 invented pear'));
  });

  it('keeps the final reads of rounds too', () => {
    const current = {
      scenario: { hasFinalReads: true, script: { kind: 'rounds', steps: [] } } as unknown as Scenario,
      history: [],
      failedNs: undefined,
    };
    const constraints = { sizes: [], entrances: () => [], isRoaming: true };
    assert.equal([...endAtFailure(current, constraints)].length, 1);
    assert.deepEqual([...endAtFailure(current, { ...constraints, keepsFinalReads: true })], []);
  });
});
