/** Compiled output always matches the current sources. */
import assert from 'node:assert/strict';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cached, cacheIn, pinSources } from '../../../harness/build/cache.js';
import { compiled } from '../../../harness/build/compiled.js';
import { userPlaceIn } from '../../../harness/runtime/watch/userPlace.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('compiled commands', () => {
  const temporary = temporaryFolder();

  interface Repository {
    readonly make: () => Promise<string>;
    readonly say: (text: string) => void;
    readonly kept: () => string[];
  }

  /** A repository of two modules. The first exports the value of the second, and its own URL. */
  function repository(source: string): Repository {
    const root = temporary();
    mkdirSync(join(root, 'code'), { recursive: true });
    const say = (text: string): void => writeFileSync(join(root, 'code', 'said.ts'), text);
    writeFileSync(
      join(root, 'code', 'first.ts'),
      "import { said } from './said.ts';\nexport const told: readonly string[] = [said, import.meta.url];\n",
    );
    say(source);
    return {
      make: () => compiled({ entries: ['code/first.ts'], folders: ['code'], root }),
      say,
      kept: () => readdirSync(join(root, 'node_modules/.cache/ordeal/compiled')),
    };
  }

  const told = async (folder: string): Promise<readonly string[]> =>
    ((await import(pathToFileURL(join(folder, 'code/first.mjs')).href)) as { told: readonly string[] }).told;

  it('are built once, and rebuilt when a source changes', async () => {
    const { make, say, kept } = repository("export const said = 'old';");
    const first = await make();
    assert.equal(await make(), first);
    assert.deepEqual(await told(first), ['old', pathToFileURL(join(temporary(), 'code/first.ts')).href]);
    say("export const said = 'new';");
    assert.equal((await told(await make()))[0], 'new');
    assert.equal(kept().length, 2);
  });

  it('are built in the temporary folder if the cache is full, and else fail with advice', async () => {
    const made = { what: ['full'], folders: [], root: temporary() };
    const full = new Error('Failed to write to output file: write main.cjs: no space left on device');
    const folder = await cached(made, (outdir) =>
      outdir.startsWith(cacheIn(temporary()))
        ? Promise.reject(full)
        : writeFile(join(outdir, 'main.cjs'), ''),
    );
    assert.deepEqual(readdirSync(folder), ['main.cjs']);
    assert.deepEqual(readdirSync(cacheIn(temporary())), []);
    await assert.rejects(
      cached(made, () => Promise.reject(full)),
      { code: 'ENOSPC', message: /no space to compile Ordeal .* set TMPDIR/ },
    );
  });

  it('are not rebuilt while the sources are pinned, and never stored under an outdated pin', async () => {
    const { make, say } = repository("export const said = 'old';");
    const pinOfSuite = process.env['ORDEAL_PINNED_SOURCES'];
    try {
      pinSources(['code'], temporary());
      const first = await make();
      say("export const said = 'newer';");
      assert.equal(await make(), first);

      rmSync(first, { recursive: true });
      const second = await make();
      assert.notEqual(second, first);
      assert.equal((await told(second))[0], 'newer');
    } finally {
      process.env['ORDEAL_PINNED_SOURCES'] = pinOfSuite ?? '[]';
    }
  });

  it('are shared by concurrent callers, with no leftovers', async () => {
    const { make, kept } = repository("export const said = 'once';");
    const folders = await Promise.all(Array.from({ length: 5 }, make));
    assert.equal(new Set(folders).size, 1);
    assert.equal((await told(folders[0] ?? ''))[0], 'once');
    assert.equal(kept().length, 1);
  });

  it('are not cached when a source does not compile', async () => {
    const { make, say, kept } = repository(
      "import { nothing } from './nowhere.ts';\nexport const said = nothing;",
    );
    await assert.rejects(make, /Could not resolve/);
    assert.deepEqual(kept(), []);
    say("export const said = 'mended';");
    assert.equal((await told(await make()))[0], 'mended');
  });

  it('go to a temporary folder if the cache is not writable', async () => {
    const { make } = repository("export const said = 'passing';");
    // The target of this link cannot be created, as in a read-only folder.
    symlinkSync('/proc/nothing/there', join(temporary(), 'node_modules'));
    const folder = await make();
    assert.equal((await told(folder))[0], 'passing');
    assert.ok(!folder.startsWith(temporary()), folder);
    // An error in that folder is reported at the user's call.
    const stack = `Error\n    at defineTest (${folder}/index.cjs:9:1)\n    at /home/ana/test.mjs:3:1`;
    assert.equal(userPlaceIn(stack), ' (at /home/ana/test.mjs:3)');
  });

  it("leave the compiler's settings out of the environment, where a Go program would get them", async () => {
    const { make } = repository("export const said = 'alone';");
    const { env } = process;
    const before = env['GOGC'];
    const root = temporary();
    await compiled({ entries: ['code/first.ts'], folders: ['code'], format: 'cjs', root, isAlone: true });
    assert.ok(process.env === env);
    assert.equal(env['GOGC'], before);
    assert.equal((await told(await make()))[0], 'alone');
  });

  it('are as readable for other users as any new folder', async () => {
    const folder = await repository("export const said = 'shared';").make();
    assert.equal(statSync(folder).mode, statSync(join(temporary(), 'code')).mode);
  });

  it('leave installed packages untouched if the cache is not writable', async () => {
    const root = temporary();
    repository("export const said = 'passing';");
    mkdirSync(join(root, 'node_modules'));
    symlinkSync('/proc/nothing/there', join(root, 'node_modules/.cache'));
    writeFileSync(join(root, 'node_modules/other.cjs'), '// é');
    await compiled({ entries: ['code/first.ts'], folders: ['code'], format: 'cjs', root });
    assert.equal(readFileSync(join(root, 'node_modules/other.cjs'), 'utf8'), '// é');
  });

  it('are evicted by the next build after a day without use', async () => {
    const { make, say, kept } = repository("export const said = 'old';");
    const first = await make();
    const yesterday = Date.now() / 1000 - 25 * 3600;
    utimesSync(first, yesterday, yesterday);
    say("export const said = 'newer';");
    const second = await make();
    assert.deepEqual(
      kept().map((name) => second.endsWith(name)),
      [true],
    );
  });
});
