/** A program behaves the same whether its cached bytecode is valid, missing or stale. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { compiled } from '../../../harness/build/compiled.js';
import { startWorker } from '../../../harness/engine/poolWorker.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

const runner = new URL('../../../harness/build/program.js', import.meta.url).href;

describe('a compiled program', () => {
  const temporary = temporaryFolder();

  /** A program of two modules, the second of which is only loaded when it is needed. */
  async function programIn(root: string): Promise<string> {
    mkdirSync(join(root, 'code'));
    // esbuild does not escape non-ASCII characters in regular expressions.
    writeFileSync(
      join(root, 'code', 'told.ts'),
      "export const told = (): string => 'ünd ← so'.replace(/(?<=^[öü]nd )←/, '→');\n",
    );
    writeFileSync(
      join(root, 'code', 'first.ts'),
      `type Word = string;
const fail = (): never => { throw new Error('failed on purpose'); };
void (async (): Promise<void> => {
  const { sep } = await import('node:path');
  const { told } = await import('./told.ts');
  const word: Word = told();
  process.stdout.write(word + sep);
  if (process.argv.includes('fail')) fail();
})().catch((error: Error) => process.stdout.write(error.stack ?? ''));
`,
    );
    const folder = await compiled({ entries: ['code/first.ts'], folders: ['code'], format: 'cjs', root });
    return join(folder, 'code/first.cjs');
  }

  async function run(program: string, use: string, ...args: string[]): Promise<string> {
    const script = `import { runProgram } from '${runner}'; runProgram(${JSON.stringify(program)}, '${use}');`;
    const all = ['--input-type=module', '--eval', script, '--', ...args];
    return (await promisify(execFile)(process.execPath, all)).stdout;
  }

  it('caches bytecode for each use, and prints the same with it', async () => {
    const program = await programIn(temporary());
    assert.equal(await run(program, 'one'), 'ünd → so/');
    const code = readFileSync(`${program}.one.code`);
    assert.ok(code.length > 100);
    assert.equal(await run(program, 'one'), 'ünd → so/');
    assert.equal(await run(program, '../other'), 'ünd → so/');
    const kept = readdirSync(join(program, '..')).sort();
    assert.deepEqual(kept, ['first.cjs', 'first.cjs.map', 'first.cjs.one.code', 'first.cjs.other.code']);
  });

  it('regenerates bytecode that is invalid or belongs to another source', async () => {
    const program = await programIn(temporary());
    const file = `${program}.one.code`;
    writeFileSync(file, 'nothing that V8 could read');
    assert.equal(await run(program, 'one'), 'ünd → so/');
    const code = readFileSync(file);
    assert.ok(code.length > 100);
    writeFileSync(program, `${readFileSync(program, 'latin1')}\nprocess.stdout.write('!');`);
    assert.equal(await run(program, 'one'), '!ünd → so/');
    assert.notDeepEqual(readFileSync(file), code);
    // V8 alone would accept the bytecode of any source of the same length.
    writeFileSync(program, readFileSync(program, 'latin1').replace("write('!')", "write('?')"));
    assert.equal(await run(program, 'one'), '?ünd → so/');
  });

  it('regenerates corrupt bytecode', async () => {
    const program = await programIn(temporary());
    const file = `${program}.one.code`;
    await run(program, 'one');
    const code = readFileSync(file);
    for (const share of [0, 0.3, 0.6, 0.9]) {
      const damaged = Buffer.from(code);
      const at = Math.floor(share * code.length);
      damaged[at] = (damaged[at] ?? 0) ^ 0xff;
      writeFileSync(file, damaged);
      assert.equal(await run(program, 'one'), 'ünd → so/');
      assert.notDeepEqual(readFileSync(file), damaged, `corruption at ${at}`);
    }
  });

  it('keeps its bytecode as a worker, which is killed', async () => {
    const program = join(temporary(), 'programMain.cjs');
    writeFileSync(program, "process.on('message', () => process.send({ result: process.argv.slice(1) }));");
    const inodeAfterTask = async (): Promise<number> => {
      const worker = startWorker(program);
      const response = await worker.request(null);
      worker.kill();
      assert.deepEqual(response, { result: [program, String(process.pid)] });
      return statSync(`${program}.job.code`).ino;
    };
    // A worker that rejected the bytecode would replace the file.
    assert.equal(await inodeAfterTask(), await inodeAfterTask());
  });

  it('gives its exports as a library, and keeps bytecode for each set of V8 flags', async () => {
    const library = join(temporary(), 'library.cjs');
    writeFileSync(library, "module.exports = { word: 'hi' };");
    const script = `import { loadLibrary } from '${runner}'; console.log(loadLibrary(${JSON.stringify(library)}).word);`;
    for (const flags of [[], ['--max-lazy'], []]) {
      const all = [...flags, '--input-type=module', '--eval', script];
      assert.equal((await promisify(execFile)(process.execPath, all)).stdout, 'hi\n');
    }
    assert.equal(readdirSync(temporary()).filter((name) => name.endsWith('.code')).length, 2);
  });

  it('maps stack traces to the sources', async () => {
    const root = temporary();
    const program = await programIn(root);
    const output = await run(program, 'one', 'fail');
    assert.match(output, /^ünd → so\/Error: failed on purpose\n {4}at fail /);
    assert.ok(output.includes(`${join(root, 'code/first.ts')}:2:35`), output);
    // Without the source map, frames refer to the compiled program.
    rmSync(`${program}.map`);
    const outputWithoutMap = await run(program, 'one', 'fail');
    assert.match(outputWithoutMap, /^ünd → so\/Error: failed on purpose\n {4}at fail /);
    assert.ok(outputWithoutMap.includes(`${program}:`), outputWithoutMap);
  });
});
