/** The names that a power loss leaves, of real files and of virtual ones, beside a model that copies each folder at its sync. */
import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { VirtualFile, VirtualFiles } from '../../../../harness/guests/files.ts';
import { FolderNames } from '../../../../harness/runtime/power/folderNames.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const paths = ['/a/x', '/a/y', '/b/x', '/b/y'];
const path = fc.constantFrom(...paths);
const kind = fc.constantFrom('create', 'create', 'rename', 'rename', 'delete', 'sync', 'lose');
const steps = fc.array(fc.tuple(kind, path, path), { maxLength: 20, size: 'max' });

describe('the names in a folder', () => {
  const folder = temporaryFolder();

  function emptyRoot(): readonly [root: string, names: FolderNames] {
    const root = join(folder(), 'node');
    fs.rmSync(root, { recursive: true, force: true });
    for (const name of ['a', 'b']) fs.mkdirSync(join(root, name), { recursive: true });
    return [root, new FolderNames(root, join(folder(), 'pins'))];
  }

  it('return to those of its last sync, and no moved file gets two or none', async () => {
    const property = fc.property(steps, (made) => {
      const [root, real] = emptyRoot();
      const virtual = new VirtualFiles('/program', ['/a', '/b']);
      let now = new Map<string, string>();
      const synced = new Map<string, string>();
      const sync = (parent: string): void => {
        const before = [...synced.values()];
        const listed = [...now].filter(([name]) => name.startsWith(parent));
        for (const [name, text] of synced)
          if (name.startsWith(parent) || listed.some((one) => one[1] === text)) synced.delete(name);
        for (const [name, text] of listed) synced.set(name, text);
        for (const [name, text] of now)
          if (before.includes(text) && ![...synced.values()].includes(text)) sync(name.slice(0, 2));
      };
      for (const [at, [step, from, to]] of [...made, ['lose', '', ''] as const].entries()) {
        if (step === 'create' && !now.has(from)) {
          fs.writeFileSync(root + from, `${at}`);
          virtual.set(from, new VirtualFile(Buffer.from(`${at}`)), true);
          now.set(from, `${at}`);
        } else if ((step === 'rename' || step === 'delete') && now.has(from) && from !== to) {
          if (step === 'rename') {
            fs.renameSync(root + from, root + to);
            virtual.set(to, virtual.get(from), true);
            now.set(to, now.get(from)!);
          } else fs.rmSync(root + from);
          virtual.set(from, null, true);
          now.delete(from);
        } else if (step === 'sync') {
          const parent = from.slice(0, 2);
          real.sync(String(fs.statSync(root + parent, { bigint: true }).ino));
          virtual.syncFolder(parent);
          sync(parent);
        } else if (step === 'lose') {
          const lost = [...now].filter(([name, text]) => synced.get(name) !== text).length;
          assert.deepEqual(
            [real.undo().length, virtual.losePower({ damage: 'cut', seed: '' }).count],
            [lost, lost],
          );
          now = new Map(synced);
          for (const name of paths) {
            const text = fs.existsSync(root + name) ? fs.readFileSync(root + name, 'utf8') : undefined;
            assert.deepEqual(
              [text, virtual.touched(name)?.content.toString()],
              [now.get(name), now.get(name)],
              name,
            );
          }
        }
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 100 });
  });

  for (const step of ['synced', 'deleted'])
    it(`keep a file that has moved there from a folder which is then ${step}`, () => {
      const [root, real] = emptyRoot();
      fs.writeFileSync(`${root}/a/x`, 'data');
      real.sync(null);
      fs.renameSync(`${root}/a/x`, `${root}/b/x`);
      if (step === 'deleted') fs.rmdirSync(`${root}/a`);
      else real.sync(String(fs.statSync(`${root}/a`, { bigint: true }).ino));
      assert.deepEqual([real.undo(), fs.readdirSync(`${root}/b`)], [[], ['x']]);

      const virtual = new VirtualFiles('/program', ['/a', '/b']);
      virtual.set('/a/x', new VirtualFile(Buffer.from('data')));
      virtual.set('/b/x', virtual.get('/a/x'), true);
      virtual.set('/a/x', null, true);
      if (step === 'deleted') virtual.set('/a', null, true);
      else virtual.syncFolder('/a');
      virtual.losePower({ damage: 'cut', seed: '' });
      assert.deepEqual(virtual.list('/b'), ['x']);
    });

  it('are left alone behind a link', () => {
    const [root, names] = emptyRoot();
    const outside = join(folder(), 'outside');
    fs.mkdirSync(outside);
    fs.symlinkSync(outside, join(root, 'a', 'link'));
    fs.writeFileSync(join(outside, 'x'), '');
    assert.deepEqual([names.undo(), fs.readdirSync(outside)], [[], ['x']]);
  });
});
