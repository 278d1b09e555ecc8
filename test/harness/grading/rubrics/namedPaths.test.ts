import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { ProgramRules } from '../../../../harness/contract/grading.ts';
import { requireReachableCode, unreachablePaths } from '../../../../harness/grading/rubrics/namedPaths.ts';
import { machineHiding } from '../../../../harness/runtime/sandbox/bubblewrap.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from '../submissions/filesIn.ts';

describe('the paths that a rubric names', () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);
  const surroundings = (isSandboxed = true) => ({
    source: at('course'),
    machine: isSandboxed ? machineHiding([]) : undefined,
  });
  const unreachable = (rules: ProgramRules, isSandboxed?: boolean): readonly string[] =>
    unreachablePaths(rules, at('ana'), surroundings(isSandboxed)).map(({ path }) => path);
  beforeEach(() => {
    filesIn(at('course'), { 'start.py': '', 'node.py': '', 'lib/net.py': '', Makefile: '' });
    filesIn(at('ana'), { 'node.py': '' });
  });

  it('are unreachable beside the rubric, wherever they stand', () => {
    assert.deepEqual(unreachable({ run: ['python3', 'start.py', 'node.py'] }), ['start.py']);
    assert.deepEqual(unreachable({ run: ['sh', '-c', 'exec python3 ./start.py'] }), ['./start.py']);
    assert.deepEqual(unreachable({ build: ['make'], env: { PYTHONPATH: '.:lib' } }), ['lib', 'Makefile']);
    assert.deepEqual(unreachable({ run: ['python3', '../course/start.py'] }), ['../course/start.py']);
  });

  it('are unreachable if they are absolute, and missing or outside the sandbox', () => {
    const run = ['python3', at('course/start.py'), '--config=/no-course/nodes.json'];
    assert.deepEqual(unreachable({ run }), [at('course/start.py'), '/no-course/nodes.json']);
    assert.deepEqual(unreachable({ run }, false), ['/no-course/nodes.json']);
  });

  it("are not confused with routes, addresses, outputs, system files or a student's missing file", () => {
    const words = [
      '/api/kv',
      '/',
      'http://localhost/a.py',
      '{dataDir}/a.db',
      '/tmp/ordeal-a.log',
      '/dev/null',
      '/etc/hosts',
    ];
    const env = { PATH: '/usr/absent/bin:/usr/bin' };
    assert.deepEqual(
      unreachable({ run: ['/bin/sh', 'absent.sh', ...words], build: ['cmake', '..'], env }),
      [],
    );
  });

  it('stop a grading only if they are code that no submission can have', () => {
    const items = [{ id: 'one', title: '', points: 1 }];
    const check = (...run: string[]): void => requireReachableCode({ title: '', run, items }, surroundings());
    assert.throws(() => check('python3', '/no-course/start.py'), /does not exist/);
    assert.throws(() => check('python3', at('course/start.py')), /nodes cannot reach/);
    assert.doesNotThrow(() => check('python3', 'start.py', '/no-course/nodes.json'));
  });
});
