import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { inNamespaces } from './inNamespaces.ts';
import { needsNamespaces } from './needsNamespaces.ts';

describe('nodes that reach each other by their addresses', () => {
  const folder = temporaryFolder();
  before(function () {
    needsNamespaces(this);
  });

  it('can be partitioned in any direction, and healed', async () => {
    assert.equal(await inNamespaces('directMain.ts', folder()), 'as expected');
  });
});
