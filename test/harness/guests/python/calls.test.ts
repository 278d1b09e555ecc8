/** What a Python guest offers of the system is a closed list, and each call on it ends as it would for real. */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { needs } from '../../../programs.ts';
import { assertSameOutcomes } from '../sameOutcomes.ts';
import refusedMembers from './refusedMembers.json' with { type: 'json' };
import { missingPython, printedForReal, pythonWith, simulated, simulatedSource } from './running.ts';

const programOf = (script: string) => ({
  folder: resolve('test/harness/guests/python/programs'),
  command: [pythonWith() ?? '', script],
});

describe('the interface of a Python guest', () => {
  beforeEach(function () {
    needs(this, missingPython());
  });

  // Other systems have other functions and errors.
  if (process.platform === 'linux') {
    it('takes awkward arguments as Python does', async () => {
      const real = await printedForReal(programOf('calls.py'));
      const { stdout, stderr } = (await simulated(programOf('calls.py')))[0]!;
      assertSameOutcomes(stdout, real, stderr);
    });

    it('has no function that is neither allowed nor known to be refused', async () => {
      const found = (await simulated(programOf('refused.py')))[0]!.stdout.trim().split('\n');
      const known = Object.entries(refusedMembers).flatMap(([module, members]) =>
        members.split(' ').map((member) => `${module} ${member}`),
      );
      assert(found.includes('os times') && found.includes('posix times'));
      assert.deepEqual(
        found.filter((member) => !known.includes(member.replace(/^posix/, 'os'))),
        [],
        'Simulate each of these, or allow it in closed_list.py, or else add it to refusedMembers.json.',
      );
    });
  }

  for (const [feature, source] of [
    ['os.times', 'import os; os.times()'],
    ['resource.getrusage', 'import resource; resource.getrusage(0)'],
    ['the st_mtime of a file', 'import os; os.path.getmtime(".")'],
    ['the st_mtime of a file', 'import os; os.stat(".")[6]; os.stat(".")[8]'],
    ['the st_atime of a file', 'import os; os.stat(".")[5:]'],
    ['the st_mtime of a file', 'import os; print(os.stat("."))'],
    ['the st_mtime of a file', 'import os; print(*os.stat("."))'],
    ['the st_mtime of a file', 'import zipfile; zipfile.ZipInfo.from_file("node.py")'],
    ['the st_ctime_ns of a file', 'import pathlib; pathlib.Path().stat().st_ctime_ns'],
  ] as const)
    it(`refuses a way to the real clock: ${source}`, async () => {
      await assert.rejects(simulatedSource(source), {
        name: 'Unsupported',
        message: `${feature} (at node.py:1)`,
      });
    });

  it('lets a library read the times of a file', async () => {
    const [outcome] = await simulatedSource('import shutil; print(shutil.copy2("node.py", "copy"))');
    assert.equal(outcome?.stdout, 'copy\n');
  });
});
