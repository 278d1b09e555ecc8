import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../e2e/folder.ts';
import { storedNames, testFilesNaming } from './names.ts';
import { replayStored, storedFailure } from './stored.ts';

describe('a stored failure', () => {
  const folder = temporaryFolder();
  const correct = { model: 'quorum', guarantee: 'linearizable', seed: 1, seeds: 5, timeLimit: 1 };

  it('comes back shrunk, with its report', async () => {
    const search = { ...correct, set: ['r=1', 'w=1'], out: folder() };
    const [failure] = (await storedFailure('small-quorums', search)).failures;
    assert.equal(failure?.kind, 'linearizable');
    assert.ok(failure.shrunk?.diagnosis);
    assert.ok(existsSync(join(failure.folder!, 'report.html')));
  });

  it('names the command that regenerates it, if it is stale or missing', async () => {
    const search = { ...correct, model: 'raft', out: folder() };
    await assert.rejects(
      replayStored('small-quorums', search),
      /no longer fails.*npm run test:failures -- small-quorums$/,
    );
    await assert.rejects(replayStored('absent', search), /not stored yet.*npm run test:failures -- absent$/);
  });

  it('is named by a test', () => {
    assert.deepEqual(
      storedNames().filter((name) => testFilesNaming(name).length === 0),
      [],
    );
  });
});
