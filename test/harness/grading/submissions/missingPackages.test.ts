/** What a program needs and this machine lacks is found by reading its files. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import { missingPackages } from '../../../../harness/grading/submissions/missingPackages.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { filesIn } from './filesIn.ts';

describe('missing packages', () => {
  const folder = temporaryFolder();
  const python = { run: ['python3', 'node.py'] };

  function missingIn(
    files: Record<string, string>,
    manifest: Pick<Manifest, 'run' | 'build'>,
  ): readonly string[] {
    return missingPackages(filesIn(folder(), files), manifest).map(({ kind, name }) => `${kind} ${name}`);
  }

  it('include what Python files declare or import, once each', function () {
    needs(this, missingProgram('python3'));
    const files = {
      'requirements.txt': '# web\r\nAbsent-One>=3 # fast\r\n-r more.txt\nwindows-only; os_name == "nt"\n',
      'pyproject.toml':
        '[project]\ndependencies = [\n "absent-two[all]~=1", # "no"\n]\nkeywords = ["raft"]\n',
      'node.py': 'import os, absent_one\nfrom absent_three.web import app\nimport store\n',
      'store.py': '',
    };
    assert.deepEqual(missingIn(files, python), [
      'python Absent-One',
      'python absent-two',
      'python absent_three',
    ]);
  });

  it('leave out optional imports, documentation and tests', function () {
    needs(this, missingProgram('python3'));
    const files = {
      'node.py': '"""\nimport absent_one\n"""\ntry:\n    import absent_two\nexcept ImportError:\n    pass\n',
      'test_node.py': 'import absent_three\n',
    };
    assert.deepEqual(missingIn(files, python), []);
  });

  it('include what JavaScript declares or imports, unless it is handed in', () => {
    const files = {
      'package.json': '{"dependencies": {"absent-one": "1", "present": "1"}}',
      'node_modules/present/index.js': "import 'absent-inner';",
      'node.js':
        "import {\n a } from '@absent/two/web';\nconst b = require('absent-three');\nimport 'fs';\nimport './c.js';",
    };
    const missing = ['npm absent-one', 'npm @absent/two', 'npm absent-three'];
    assert.deepEqual(missingIn(files, { run: ['node', 'node.js'] }), missing);
  });

  it('are only tools if a build may install the rest', function () {
    needs(this, missingProgram('python3'));
    const manifest = { ...python, build: ['absent-tool', 'install'] };
    assert.deepEqual(missingIn({ 'requirements.txt': 'absent-one' }, manifest), ['tool absent-tool']);
  });

  it("are found without running the student's code", function () {
    needs(this, missingProgram('python3'));
    const mark = `open(${JSON.stringify(join(folder(), 'ran'))}, 'w')\n`;
    const files = {
      'node.py': `import absent_four\n${mark}`,
      'sitecustomize.py': mark,
      'importlib.py': mark,
    };
    assert.deepEqual(missingIn(files, python), ['python absent_four']);
    assert.equal(existsSync(join(folder(), 'ran')), false);
  });
});
