import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, withEnglishMessages } from '../../../../harness/targets/submission/build.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('the locale of a build', () => {
  const folder = temporaryFolder();

  it('has English messages, and keeps the other categories', () => {
    const kept = { LANG: 'es_ES.UTF-8', LC_CTYPE: 'de_DE.UTF-8' };
    const env = { ...kept, LANGUAGE: 'es', LC_MESSAGES: 'es_ES.UTF-8', LC_ALL: '' };
    assert.deepEqual(withEnglishMessages(env), { ...kept, LC_MESSAGES: 'C' });
  });

  it('keeps the encoding of LC_ALL', () => {
    const env = { PATH: '/bin', LANG: 'C', LC_CTYPE: 'C', LC_ALL: 'es_ES.UTF-8' };
    assert.deepEqual(withEnglishMessages(env), { PATH: '/bin', LANG: 'es_ES.UTF-8', LC_MESSAGES: 'C' });
  });

  it('reaches the command', async () => {
    const own = join(folder(), 'own');
    mkdirSync(own);
    const manifest = { name: 'own', build: ['sh', '-c', 'echo "$LC_MESSAGES" > locale'] } as const;
    const built = await build({
      submission: { folder: own, manifest },
      folder: join(folder(), 'runs', 'one'),
    });
    assert.equal(readFileSync(join(built, 'locale'), 'utf8'), 'C\n');
  });
});
