import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { gradeFolders } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { writeVariant } from '../../../../harness/grading/catalogue/variant.ts';
import { replace } from '../../../../harness/grading/catalogue/edits.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { identify } from '../../../../harness/grading/toolchain/identify.ts';
import { keyWordsOf, Toolchain } from '../../../../harness/grading/toolchain/toolchain.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { variantOf } from '../../directed/variants.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';

describe('the toolchain of a grading', () => {
  const folder = temporaryFolder();
  const rubric: Rubric = { title: 'Lab', items: [{ id: 'works', title: 'Works', points: 1 }] };
  const { PATH } = process.env;
  beforeEach(() => (process.env['PATH'] = `${join(folder(), 'venv/bin')}:${PATH}`));
  afterEach(() => (process.env['PATH'] = PATH));

  /** Installs a script as the Python of this prefix. */
  function install(prefix: string, script: string): string {
    const path = join(folder(), prefix, 'bin/python3');
    writeFiles(folder(), { [`${prefix}/bin/python3`]: `#!/bin/sh\n${script}\n` });
    chmodSync(path, 0o755);
    return path;
  }

  function keyFor(command: string): readonly string[] {
    const manifest = JSON.stringify({
      name: 'store',
      model: 'eventual',
      run: [command, 'node.py', '{port}'],
    });
    const own = join(folder(), 'ana');
    writeFiles(own, { 'submission.json': manifest, 'node.py': '' });
    const { programs } = new Toolchain(rubric, false).equip({ name: 'ana', folder: own, hash: '', rubric });
    return keyWordsOf(programs.get(undefined)!.tools);
  }

  it('is found in the sandbox behind a linked folder, as uv installs it', function () {
    needsSandbox(this);
    install('pythons/3.14.8', 'echo 3.14.8');
    symlinkSync(join(folder(), 'pythons/3.14.8'), join(folder(), 'pythons/3.14'));
    mkdirSync(join(folder(), 'venv/bin'), { recursive: true });
    symlinkSync(join(folder(), 'pythons/3.14/bin/python3'), join(folder(), 'venv/bin/python3'));
    assert.equal(identify('python', 'python3', true)?.version, '3.14.8');
  });

  it('must be the same in the sandbox, which shows the base of a virtual environment', function () {
    needsSandbox(this);
    install('venv', `${install('base', 'echo 3.14.8')} || echo 3.11.2`);
    assert.throws(() => identify('python', 'python3', true), /"3\.14\.8".*"3\.11\.2"/);
    writeFiles(folder(), { 'venv/pyvenv.cfg': `home = ${join(folder(), 'base/bin')}\n` });
    assert.equal(identify('python', 'python3', true)?.version, '3.14.8');
  });

  it('must have the versions that the rubric states', () => {
    const requirePython = (python: string): void =>
      new Toolchain({ ...rubric, toolchain: { python } }, false).requireStated();
    install('venv', 'echo 3.12.4');
    requirePython('3.12');
    for (const other of ['3.1', '3.11', '3.13'])
      assert.throws(() => requirePython(other), /python3 is 3\.12\.4/);
    install('venv', 'exit 127');
    assert.throws(() => requirePython('3.12'), /python3 does not run/);
  });

  it("changes a program's key with an upgrade, even behind a script", () => {
    install('venv', 'echo 3.11.2');
    const before = keyFor('sh');
    assert.deepEqual(keyFor('python3'), before);
    install('venv', 'echo 3.14.8');
    assert.notDeepEqual(keyFor('sh'), before);
  });

  itLong('repairs a withheld mark in the same folder after an upgrade', async function () {
    needs(this, missingProgram('python3'));
    const python = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], {
      encoding: 'utf8',
    }).trim();
    // It fails in a request, since a journal never reuses a failed start.
    const handler = 'def handle(path: str, body: Json) -> Response:\n';
    const needsUpgrade = replace(
      handler,
      `${handler}    assert __import__("os").environ["RELEASE"] == "3.14.8"\n`,
    );
    const program = writeVariant(variantOf('eventual', needsUpgrade), join(folder(), 'class'));
    writeFiles(program, { '.python-version': '3.14\n' });
    const lab: Rubric = {
      ...rubric,
      runtime: 'process',
      pace: {},
      items: [{ ...rubric.items[0]!, tests: ['write-and-read'] }],
    };
    const statusUnder = async (release: string): Promise<string> => {
      writeFiles(folder(), { 'venv/pyvenv.cfg': `home = ${dirname(python)}\n` });
      install(
        'venv',
        `case "$*" in *version*) echo ${release};; *) RELEASE=${release} exec ${python} "$@";; esac`,
      );
      const [graded] = await gradeFolders([program], lab, join(folder(), 'out'), { jobs: 1 });
      assert.deepEqual(graded!.toolchain, [{ name: 'python', version: release }]);
      return graded!.items[0]!.status;
    };
    assert.equal(await statusUnder('3.11.2'), 'withheld');
    assert.equal(await statusUnder('3.14.8'), 'passed');
  });

  it('is announced as the rubric states it', () => {
    const stated = new Toolchain({ ...rubric, toolchain: { go: '1.22' } }, false);
    assert.deepEqual(stated.announced(), [{ name: 'go', version: '1.22' }]);
  });

  it('never runs an interpreter that a student names by its path', () => {
    install('venv', 'echo 3.11.2');
    assert.deepEqual(keyFor(install('ana', 'echo 9.9')), ['3.11.2']);
  });
});
