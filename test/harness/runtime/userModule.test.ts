import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { importUserModule } from '../../../harness/runtime/userModule.ts';
import { runCommand } from '../../command.ts';

describe('importUserModule', () => {
  let folder = '';
  before(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-module-'))));
  after(() => rmSync(folder, { recursive: true }));
  const write = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };

  // JavaScript before TypeScript is the harder order, since the import hooks are then registered twice.
  before(() => importUserModule(write('first.mjs', "import 'ordeal';")));

  it('loads TypeScript with top-level await and imports, in a folder without package.json or node_modules', async () => {
    write('two.ts', 'export const two: number = 2;');
    const file = write(
      'main.ts',
      `import { NotApplied } from 'ordeal'; import { two } from './two.ts';
       export default [await Promise.resolve(two as number), new NotApplied('no').applied];`,
    );
    assert.deepEqual(await importUserModule(file), [2, false]);
  });

  it('loads CommonJS, and named exports', async () => {
    assert.deepEqual(await importUserModule(write('old.cjs', 'module.exports = { a: 1 };')), { a: 1 });
    assert.equal(await importUserModule(write('old.ts', 'export default __dirname as string;')), folder);
    assert.deepEqual(
      { ...((await importUserModule(write('named.mjs', 'export const a = 1;'))) as object) },
      { a: 1 },
    );
  });

  it('loads top-level await next to CommonJS names, whether mentioned, declared or used', async () => {
    write('three.cjs', 'module.exports = 3;');
    const files = {
      'mentions.ts': "// Not require('x'), __dirname or module.exports.\nexport default await 'require(';",
      'declares.ts': "const __dirname: string = 'own'; export default await __dirname;",
      'uses.ts': "export default await [__dirname as string, require('./three.cjs')];",
    };
    const loaded = [];
    for (const [name, text] of Object.entries(files)) loaded.push(await importUserModule(write(name, text)));
    assert.deepEqual(loaded, ['require(', 'own', [folder, 3]]);
  });

  it('loads a TypeScript helper of a JavaScript file', async () => {
    write('step.ts', 'export const step = (state: number): number => state;');
    write('between.mjs', "export { step } from './step.ts';");
    const spec = write(
      'spec.mjs',
      "import { step } from './between.mjs'; export default { name: 'any', init: 0, step };",
    );
    const history = write(
      'history.jsonl',
      '{"process":0,"type":"invoke","f":"a"}\n{"process":0,"type":"ok","f":"a"}\n',
    );
    // In a new process, because this one has loaded TypeScript already.
    const { code, stderr } = await runCommand(['check', history, '--spec', spec]);
    assert.equal(code, 0, stderr);
  });

  it('reports a file that is missing or throws as a usage error, with the line', async () => {
    await assert.rejects(importUserModule(join(folder, 'none.ts')), {
      name: 'UsageError',
      message: /does not exist/,
    });
    await assert.rejects(importUserModule(write('throws.mjs', '\nthrow new Error("no password");')), {
      name: 'UsageError',
      message: /throws\.mjs cannot be loaded: no password \(at .*throws\.mjs:2\)/,
    });
  });
});
