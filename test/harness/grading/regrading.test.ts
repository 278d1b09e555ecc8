/** What a second grading into the same folder does again. */
import assert from 'node:assert/strict';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ItemGrade, Rubric } from '../../../harness/contract/grading.ts';
import { grade } from '../../../harness/grading/grade.ts';
import { KeptBuilds } from '../../../harness/grading/keptBuilds.ts';
import { stageTeacherFiles, writeFiles } from '../../../harness/grading/rubrics/teacherFiles.ts';
import type { EquippedSubmission } from '../../../harness/grading/toolchain/toolchain.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

const rubric: Rubric = {
  title: 'Lab',
  model: 'raft',
  nodes: 1,
  runtime: 'sim',
  overlay: 'overlay',
  items: ['one', 'two'].map((id) => ({ id, title: id, points: 1, tests: [`${id}.mjs:writes`] })),
};
const writes = `export default { async writes(t) {
  await t.write('key', 1);
  assert.equal((await t.read('key')).value, expected);
} };`;
const teachersFiles = {
  'one.mjs': `import assert from 'node:assert'; const expected = 1; ${writes}`,
  'two.mjs': `import assert from 'node:assert'; import expected from './expected.mjs'; ${writes}`,
  'expected.mjs': 'export default 1;',
  'overlay/notes.txt': '',
};

describe('grading again', () => {
  const folder = temporaryFolder();
  const newFolder = (): string => mkdtempSync(join(folder(), 'lab-'));

  it('repeats only the functions that import an edited file, and no build', async () => {
    const lab = newFolder();
    const manifest = {
      name: 'ana',
      model: 'raft',
      build: ['sh', '-c', `cp source.mjs node.mjs && echo built >>${lab}/builds`],
      run: ['node', 'node.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'],
    };
    writeFiles(lab, {
      ...teachersFiles,
      'rubric.json': JSON.stringify(rubric),
      'ana/submission.json': JSON.stringify(manifest),
      'ana/source.mjs': readFileSync('test/harness/grading/simulation/store.mjs'),
    });
    const gradeAna = async (): Promise<object> => {
      let trialsRun = 0;
      const { submissions } = await grade({
        submissions: [join(lab, 'ana')],
        rubric: join(lab, 'rubric.json'),
        out: join(lab, 'grades'),
        jobs: 1,
        unsafeNoSandbox: true,
        onProgress(event) {
          if (event.kind === 'advance' && event.hasRun === true) trialsRun += 1;
        },
      });
      return { trialsRun, statuses: submissions[0]!.items.map(({ status }) => status) };
    };
    assert.deepEqual(await gradeAna(), { trialsRun: 2, statuses: ['passed', 'passed'] });
    writeFileSync(join(lab, 'expected.mjs'), 'export default 2;');
    assert.deepEqual(await gradeAna(), { trialsRun: 1, statuses: ['passed', 'failed'] });
    assert.equal(readFileSync(join(lab, 'builds'), 'utf8'), 'built\n');
    assert(!existsSync(join(lab, 'grades/submissions/ana/built')));
  });

  describe('keeps a build', () => {
    const ana: EquippedSubmission = {
      name: 'ana',
      folder: '/class/ana',
      hash: 'a',
      rubric,
      programs: new Map(),
    };

    interface Grading extends Partial<EquippedSubmission> {
      readonly rebuilds?: boolean;
      /** Null if it is interrupted. */
      readonly items?: readonly ItemGrade[] | null;
    }

    function findsBuild(out: string, { rebuilds = false, items = [], ...changes }: Grading = {}): boolean {
      const builds = new KeptBuilds({ ...ana, ...changes }, {}, out);
      builds.open({ rebuilds });
      const cache = builds.cacheOf(undefined, '');
      const isFound = existsSync(cache);
      mkdirSync(cache, { recursive: true });
      if (items !== null) builds.close(items);
      return isFound;
    }

    function isKept(first: Grading, second: Grading): boolean {
      const out = newFolder();
      findsBuild(out, first);
      return findsBuild(out, second);
    }

    it('only for the same student, files and command', () => {
      assert(isKept({}, {}));
      for (const change of [{ name: 'bo' }, { hash: 'b' }, { rubric: { ...rubric, build: ['make'] } }])
        assert(!isKept({}, change), JSON.stringify(change));
    });

    it('only under the same overlay', async () => {
      const lab = newFolder();
      writeFiles(lab, teachersFiles);
      const teacher = await stageTeacherFiles(rubric, lab, lab);
      appendFileSync(join(lab, 'overlay/notes.txt'), 'edited');
      assert(!isKept({ teacher }, { teacher: await stageTeacherFiles(rubric, lab, lab) }));
    });

    it("only with the same compilers' variables", () => {
      const out = newFolder();
      findsBuild(out);
      process.env['LAB_FLAGS'] = '-O2';
      try {
        assert(!findsBuild(out));
      } finally {
        delete process.env['LAB_FLAGS'];
      }
    });

    it('neither after a failed start or an interruption, nor against a request, nor inside the submission', () => {
      const notStarted = { trials: [{ problem: { kind: 'start' } }] } as unknown as ItemGrade;
      assert(!isKept({ items: [notStarted] }, {}));
      assert(!isKept({ items: null }, {}));
      assert(!isKept({}, { rebuilds: true }));
      assert(!isKept({ folder: folder() }, { folder: folder() }));
    });
  });
});
