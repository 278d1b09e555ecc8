import assert from 'node:assert/strict';
import {
  appendFileSync,
  chmodSync,
  constants,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { SharedPackages } from '../../../../harness/targets/submission/sharedPackages.ts';
import { copyFolder } from '../../../../harness/targets/submission/workingCopies.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const large = 'x'.repeat(100_000);
const library = 'node_modules/library/bundle.js';

function clones(file: string): boolean {
  try {
    copyFileSync(file, `${file}.clone`, constants.COPYFILE_FICLONE_FORCE);
    return true;
  } catch {
    return false;
  }
}

describe('packages in working copies', () => {
  const folder = temporaryFolder();
  const at = (...names: string[]): string => join(folder(), ...names);
  const runs = (): string => at('runs');

  /** Creates working copies for two nodes of a run. The flag is true if the files come from a build. */
  function copies(run: string, isInRunFolder = false): readonly [string, string] {
    const packages = new SharedPackages(runs(), isInRunFolder);
    const nodes = [at('runs', run, 'n1'), at('runs', run, 'n2')] as const;
    for (const node of nodes) copyFolder(at('program'), node, [runs()], packages);
    return nodes;
  }
  /** Writes to a read-only file, as root can. */
  function force(file: string): void {
    chmodSync(file, 0o644);
    appendFileSync(file, 'written');
  }
  const text = (copy: string, name: string): string => readFileSync(join(copy, name), 'utf8');
  /** Whether two files share storage. Assumed on file systems that clone, where sharing is not visible. */
  const sharesStorage = (a: string, b: string): boolean => statSync(a).ino === statSync(b).ino || clones(a);

  beforeEach(() => {
    mkdirSync(at('program', 'node_modules', 'library'), { recursive: true });
    writeFileSync(at('program', library), large);
    writeFileSync(at('program', 'node_modules', 'library', 'index.js'), 'small');
    writeFileSync(at('program', 'data.txt'), large);
  });

  it('take the space of one copy across all nodes and runs', () => {
    const [first, second] = copies('a');
    const [later] = copies('b');
    assert.equal(text(first, library), large);
    assert.ok(sharesStorage(join(first, library), join(second, library)));
    assert.ok(sharesStorage(join(first, library), join(later, library)));
  });

  it('link to the output of a build, and take no space after the run', () => {
    const [first, second] = copies('a', true);
    assert.ok(sharesStorage(join(first, library), join(second, library)));
    assert.ok(sharesStorage(join(first, library), at('program', library)));
    assert.ok(!existsSync(at('runs', '.packages')));
  });

  it('are not shared if a program may write them: small, new, non-code, generated or outside packages', () => {
    const data = 'node_modules/library/words.db';
    const generated = 'node_modules/.pnpm/client/node_modules/.prisma/index.js';
    mkdirSync(dirname(at('program', generated)), { recursive: true });
    writeFileSync(at('program', generated), large);
    writeFileSync(at('program', data), large, { mode: 0o755 });
    const [first, second] = copies('a');
    for (const name of [
      'data.txt',
      data,
      generated,
      'node_modules/library/index.js',
      'node_modules/library/new.js',
    ])
      appendFileSync(join(first, name), 'written');
    assert.equal(text(second, 'data.txt'), large);
    assert.equal(text(second, data), large);
    assert.equal(text(second, generated), large);
    assert.equal(text(second, 'node_modules/library/index.js'), 'small');
    assert.deepEqual(readdirSync(join(second, 'node_modules/library')).sort(), [
      'bundle.js',
      'index.js',
      'words.db',
    ]);
    assert.equal(text(at('program'), 'data.txt'), large);
  });

  it('never change the submission, and are no longer shared once a program has written to them', () => {
    const [first] = copies('a');
    force(join(first, library));
    assert.equal(text(at('program'), library), large);
    const [next, other] = copies('b');
    assert.equal(text(next, library), large);
    force(join(next, library));
    assert.equal(text(other, library), large);
  });

  it('are refreshed when the submission changes', () => {
    copies('a');
    writeFileSync(at('program', library), large.replaceAll('x', 'y'));
    assert.equal(text(copies('b')[0], library), large.replaceAll('x', 'y'));
  });

  it('are evicted once no recent run has used them', () => {
    copies('a');
    rmSync(at('runs', 'a'), { recursive: true });
    const kept = (): string[] => readdirSync(runs()).flatMap((name) => readdirSync(at('runs', name)));
    const before = kept();
    new SharedPackages(runs(), false);
    assert.deepEqual(kept(), before);
    new SharedPackages(runs(), false, Date.now() + 7_200_000);
    assert.deepEqual(kept(), []);
  });
});
