/** `ordeal playground`, and the bundle in its page. */
import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { bundlePlayground } from '../../../harness/build/playgroundBundle.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { fileIn } from './check/inProcess.ts';

describe('the playground command', () => {
  const folder = temporaryFolder();

  it('writes one page of at most 3 MB, with its licences, and prints its path', async () => {
    const file = join(folder(), 'new/site/index.html');
    const { code, stdout, stderr } = await runCommand(['playground', '--out', file]);
    assert.deepEqual([code, stdout], [0, `${file}\n`], stderr);
    assert(statSync(file).size <= 3_000_000);
    const page = readFileSync(file, 'utf8');
    for (const part of [
      '<div id="playground"',
      '<noscript>',
      '// preact\n',
      '// seedrandom\n',
      'Permission is hereby granted',
    ])
      assert(page.includes(part), part);
    assert(!/(from|import|require)\W+node:/.test(page), "it imports none of Node's modules");
    assert.equal(page.split('</script').length, 2);
  });

  it('says why it cannot write the page', async () => {
    for (const [out, cause] of [
      [folder(), /must name a file/],
      [join(fileIn(folder(), 'file', ''), 'index.html'), /cannot write .*not a (folder|directory)/],
    ] as const) {
      const { code, stderr } = await runCommand(['playground', '--out', out]);
      assert.equal(code, 254);
      assert.match(stderr, cause);
    }
  });

  it('cannot be built with a module of Node', async () => {
    for (const source of ["import 'node:fs';", "try { require('fs'); } catch {}"])
      await assert.rejects(
        bundlePlayground(folder(), fileIn(folder(), 'entry.js', source)),
        /a browser does not have/,
      );
  });
});
