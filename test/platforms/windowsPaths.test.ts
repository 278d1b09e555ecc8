/** The files of a JavaScript guest, with Windows's `node:path` in the place of this system's. */
import assert from 'node:assert/strict';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';
import type { SyncFs } from '../../harness/guests/javascript/fsSync.ts';
import type { Machine } from '../../harness/guests/machine.ts';
import type * as nodeFolders from '../../harness/guests/nodeFolders.ts';

type Parts = typeof nodeFolders & { SyncFs: typeof SyncFs };

async function loadForWindows(): Promise<Parts> {
  const contents = `export * from './javascript/fsSync.ts'; export * from './nodeFolders.ts';`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: 'harness/guests' },
    define: { 'import.meta.url': JSON.stringify(import.meta.url), 'import.meta.dirname': '"."' },
    bundle: true,
    write: false,
    platform: 'node',
  });
  const module = { exports: {} };
  const require = (name: string): unknown =>
    process.getBuiltinModule(name === 'node:path' ? 'path/win32' : name);
  Reflect.apply(compileFunction(outputFiles[0]!.text, ['module', 'require']), null, [module, require]);
  return module.exports as Parts;
}

describe("a guest's files, with the paths of Windows", () => {
  it('include its data folder, and the folders of the nodes that a client reads', async () => {
    const windows = await loadForWindows();
    const workingDirectory = String.raw`D:\course\store`;
    const files = new windows.NodeFolders(workingDirectory, ['/data'], {
      peekOf: (node) => (folder, rest) => Buffer.from(`${node} ${folder} ${rest}`),
      draft: () => undefined,
      refuse: () => assert.fail('refused'),
    });
    const fs = new windows.SyncFs({ workingDirectory, files: () => files } as unknown as Machine);
    fs.writeFile('/data/log', 'kept');
    assert.deepEqual(fs.readdir(String.raw`\data`), ['log']);
    assert.equal(String(windows.peekInto(files, '/data/log')), 'kept');
    assert.equal(fs.readFile('/nodes/n2/data/logs/1', 'utf8'), 'n2 data /logs/1');
  });
});
