import assert from 'node:assert/strict';
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check } from './inProcess.ts';

const sample = 'test/samples/stale-read.edn';

describe('check --report', () => {
  const folder = temporaryFolder();

  it('writes the page, and changes neither the output nor the exit code', async () => {
    const page = join(folder(), 'new', 'report.html');
    assert.deepEqual(await check(sample, '--brief', '--report', page), await check(sample, '--brief'));
    assert.match(
      readFileSync(page, 'utf8'),
      /<h1>Not linearizable<\/h1>[^]*<svg class="lanes"[^]*id="explorer"/,
    );
  });

  it("names the history's partition in the legend of its picture", async () => {
    const page = join(folder(), 'report.html');
    await check(sample, '--report', page);
    assert.match(readFileSync(page, 'utf8'), /<svg class="other"[^]{0,120}<\/svg>partition</);
  });

  it('ends a full verdict with the path of the page', async () => {
    const page = join(folder(), 'named.html');
    assert.ok((await check(sample, '--report', page)).stdout.endsWith(`\nreport  ${page}\n`));
  });

  it('rejects several files, an unwritable path, and overwriting a history', async () => {
    const history = join(folder(), 'history.edn');
    copyFileSync(sample, history);
    await assert.rejects(
      check(sample, history, '--report', join(folder(), 'a.html')),
      /takes one input file, not 2/,
    );
    await assert.rejects(check(sample, '--report', join(history, 'a.html')), /a\.html cannot be written/);
    await assert.rejects(check('--report', history, sample), /would overwrite/);
    assert.equal(readFileSync(history, 'utf8'), readFileSync(sample, 'utf8'));
  });
});
