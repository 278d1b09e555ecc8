import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readScenario } from '../../../harness/campaign/stored/scenarioFile.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('a scenario file', () => {
  const folder = temporaryFolder();

  it('is rejected if an option has the wrong type', () => {
    const file = join(folder(), 'scenario.json');
    const options = { model: null, nodes: '3', set: [], timeLimit: 2 };
    writeFileSync(file, JSON.stringify({ version: 1, options, scenario: {} }));
    assert.throws(() => readScenario(file), /is malformed: .*options\.model must be.*options\.nodes must be/);
  });
});
