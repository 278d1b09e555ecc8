import assert from 'node:assert/strict';
import { chmodSync, linkSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { layOver, readOverlay } from '../../../../harness/targets/submission/overlay.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from '../../grading/submissions/filesIn.ts';

describe('an overlay', () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);
  const textsIn = (path: string): Record<string, string> =>
    Object.fromEntries([...readOverlay(at(path))].map(([name, { content }]) => [name, content.toString()]));

  it('replaces single files, and whatever is in their way', () => {
    const files = { 'lib/net.py': 'new', 'was-file/a': 'new', 'was-folder': 'new' };
    filesIn(at('overlay'), files);
    filesIn(at('copy'), { 'lib/net.py': 'old', 'lib/own.py': 'own', 'was-file': '', 'was-folder/a': '' });
    layOver(at('copy'), readOverlay(at('overlay')));
    assert.deepEqual(textsIn('copy'), { ...files, 'lib/own.py': 'own' });
  });

  it('keeps bytes and the permission to execute', () => {
    const content = Buffer.from([0, 0xff, 0xfe, 13, 10]);
    writeFileSync(join(filesIn(at('overlay'), {}), 'bridge'), content);
    chmodSync(at('overlay/bridge'), 0o500);
    layOver(filesIn(at('copy'), { bridge: '' }), readOverlay(at('overlay')));
    assert.deepEqual(readOverlay(at('copy')).get('bridge'), { content, mode: 0o755 });
  });

  it('is written through no link of the copy', () => {
    const files = { soft: 'new', hard: 'new', dangling: 'new', 'lib/kept': 'new' };
    filesIn(folder(), { 'outside/kept': 'old', 'copy/own': 'own' });
    symlinkSync(at('outside/kept'), at('copy/soft'));
    linkSync(at('outside/kept'), at('copy/hard'));
    symlinkSync(at('outside/absent'), at('copy/dangling'));
    symlinkSync(at('outside'), at('copy/lib'));
    layOver(at('copy'), readOverlay(filesIn(at('overlay'), files)));
    assert.deepEqual(textsIn('outside'), { kept: 'old' });
    assert.deepEqual(textsIn('copy'), { ...files, own: 'own' });
  });

  it('follows its own links, except in circles, and names one that is broken', () => {
    filesIn(folder(), { 'common/net.py': 'net', 'overlay/__pycache__/net.pyc': '' });
    symlinkSync('../common', at('overlay/lib'));
    symlinkSync('.', at('overlay/again'));
    assert.deepEqual(textsIn('overlay'), { 'lib/net.py': readFileSync(at('common/net.py'), 'utf8') });
    symlinkSync('absent', at('overlay/broken'));
    assert.throws(() => readOverlay(at('overlay')), /cannot use the files in .*broken/);
  });
});
