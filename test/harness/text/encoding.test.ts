/** Hand-written files decode to the same text in every encoding that editors use. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSchedule } from '../../../harness/engine/scheduleFile.ts';
import { textOf } from '../../../harness/text/encoding.ts';
import { readConfig } from '../../../harness/store/runFolder.ts';
import { readSubmission } from '../../../harness/targets/submission/manifest.ts';
import { models } from '../../../nodes/index.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

const encodings: Readonly<Record<string, (text: string) => Buffer>> = {
  'as UTF-8': (text) => Buffer.from(text),
  'with a byte order mark': (text) => Buffer.from(`\uFEFF${text}`),
  'in UTF-16': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'in big-endian UTF-16': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'in UTF-16 without a byte order mark': (text) => Buffer.from(text, 'utf16le'),
};

describe('a text file', () => {
  const folder = temporaryFolder();
  const saved = (name: string, content: unknown, save: (text: string) => Buffer): string => {
    const file = join(folder(), name);
    writeFileSync(file, save(JSON.stringify(content, null, 2).replaceAll('\n', '\r\n')));
    return file;
  };

  for (const [how, save] of Object.entries(encodings))
    it(`${how}: submission.json, schedules and config.json are decoded correctly`, () => {
      assert.equal(textOf(save('{"a":"é😀"}')), '{"a":"é😀"}');
      const manifest = { name: 'team-é', model: 'eventual', run: ['./node', '{port}'] };
      saved('submission.json', manifest, save);
      assert.deepEqual(readSubmission(folder(), models).manifest, manifest);
      const entry = { fault: 'kill', atMs: 1000, durationMs: 500, params: { nodes: ['n1'] } };
      assert.equal(readSchedule(saved('schedule.json', [entry], save), [1, 2, 3].map(nodeId)).length, 1);
      saved('config.json', { version: 1 }, save);
      assert.throws(() => readConfig(folder()), /config\.json is malformed: .*is missing 'model'/);
    });

  it('in Windows-1252 keeps the letters that other code pages replace, and those that Latin-1 lacks', () => {
    const bytes = Buffer.from('Pe\xf1a;Ana\xefs;Leb\x9cuf;D\x92Aubign\xe9;Sim\xf5es;Wei\xdf;\x80', 'latin1');
    assert.equal(textOf(bytes), 'Peña;Anaïs;Lebœuf;D’Aubigné;Simões;Weiß;€');
  });
});
