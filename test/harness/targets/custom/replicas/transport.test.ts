/** `defineReplicas`: its transport keeps its promises, and takes every liberty that it is given. */
import assert from 'node:assert/strict';
import { openCampaign } from '../../../../../harness/campaign/workers.ts';
import { describeDeeper, itLongUnless } from '../../../../depth.ts';
import { temporaryFolder } from '../../../../e2e/folder.ts';
import { searched, simulated, written } from '../virtual/simulated.ts';
import { logs } from './logs.ts';

describeDeeper('defineReplicas', function (isDeep) {
  this.timeout(150_000);
  const folder = temporaryFolder();
  const fileWith = (fields: string): string => written(folder(), 'logs.mjs', logs(fields));

  it('delivers every message once and in order, under all its faults', async () => {
    assert.deepEqual((await simulated(fileWith(''), { seeds: isDeep ? 15 : 5, rate: 300 })).warnings, []);
  });

  for (const liberty of ['loses', 'duplicates', 'reorders'])
    itLongUnless(liberty === 'loses')(
      `${liberty} messages if it may, and does nothing else to them`,
      async () => {
        const file = fileWith(`transport: { ${liberty}: true }`);
        // With a fixed concurrency, every seed goes to the profiles with long faults.
        const concurrency = 6;
        const { failures, seeds } = await searched(file, { concurrency });
        assert.equal(failures[0]?.kind, 'convergence');
        const repaired = await searched(file, {
          concurrency,
          set: [`repair=${liberty}`],
          ...(!isDeep && { seeds }),
        });
        assert.equal(repaired.valid, true);
      },
    );

  it('kills replicas only if messages may be lost', async () => {
    const system = fileWith('');
    await assert.rejects(openCampaign({ system, faults: 'kill' }), /kill loses the messages/);
    await openCampaign({ system, faults: 'all' });
  });
});
