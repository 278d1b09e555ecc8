/** The committed table of costs, and the quick tests that follow from it. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { temporaryFolder } from '../e2e/folder.ts';
import { readCosts, writeCosts } from './costs.ts';
import { allTestFiles, isQuick } from './selection.ts';

describe('the table of costs', () => {
  const folder = temporaryFolder();
  const costs = readCosts();
  const cheap = { cpuSeconds: 0.1, seconds: 0.1, cores: 1, usesSystem: false };

  it('gives npm test the cheap files that need only Node, and those without a row', () => {
    const table = {
      cheap,
      computes: { ...cheap, cpuSeconds: 2 },
      waits: { ...cheap, seconds: 20 },
      spawns: { ...cheap, usesSystem: true },
    };
    const quick = [...Object.keys(table), 'new', 'new.root.test.ts'].filter((name) => isQuick(name, table));
    assert.deepEqual(quick, ['cheap', 'new']);
  });

  it('gives npm test the main uses, and the outcomes of clients', () => {
    const quick = allTestFiles().filter((file) => isQuick(file, costs));
    for (const name of ['e2e/mainUses', 'e2e/grade', 'harness/client/outcome'])
      assert.ok(quick.includes(`test/${name}.test.ts`), name);
  });

  it('loses the rows of deleted files when it is written', () => {
    const file = join(folder(), 'costs.json');
    writeCosts({ kept: cheap, deleted: cheap }, ['kept', 'new'], file);
    assert.deepEqual(readCosts(file), { kept: cheap });
  });
});
