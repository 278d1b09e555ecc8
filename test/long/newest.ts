/** Units that run on the newest Node, Python, Go, Java, Rust and gdb. `ORDEAL_NEWEST` lists their folders, as `PATH` does. */
import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { $ } from '../../harness/build/shell.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { commandLine } from '../command.ts';
import { mochaUnit } from './tests.ts';
import type { Unit } from './unit.ts';

const folders = process.env['ORDEAL_NEWEST']?.split(delimiter) ?? [];
const pathOf = (tool: string): string | undefined =>
  folders.map((folder) => join(folder, tool)).find(existsSync);
const env = { PATH: [...folders, process.env['PATH']].join(delimiter), ORDEAL_TEST_PYTHON: 'python3' };

function lacking(): readonly string[] {
  const missing = ['node', 'python3', 'go', 'javac', 'rustc', 'gdb'].filter(
    (tool) => pathOf(tool) === undefined,
  );
  return missing.map((tool) => `the newest ${tool}, in a folder that ORDEAL_NEWEST lists`);
}

function testUnit(name: string): Unit {
  const file = `test/${name}.test.ts`;
  return {
    ...mochaUnit(`newest tools: ${file}`, file, { ...env, ORDEAL_LONG: 'yes' }, pathOf('node')),
    isFurther: true,
    lacking,
  };
}

/** A correct submission earns full marks in the sandbox. */
function gradingUnit(name: string, model: string, test = 'write-and-read'): Unit {
  return {
    name: `newest tools: grading ${name}`,
    seconds: 30,
    isFurther: true,
    lacking,
    run: () =>
      withTemporaryFolder('ordeal-newest-', async (folder) => {
        const rubric = join(folder, 'rubric.json');
        const items = [{ id: 'works', title: 'It works', points: 100, tests: [test] }];
        writeFileSync(rubric, JSON.stringify({ title: 'Lab', model, runtime: 'auto', items }));
        const args = [join('test/submissions', name), '--rubric', rubric, '--out', join(folder, 'grades')];
        const shell = $({ env: { ...process.env, ...env }, nothrow: true });
        const { ok, stdall } = await shell`node ${commandLine} grade ${args}`;
        const passed = ok && /\b100 ?(\/|of) ?100\b/.test(stdall);
        return { passed, figure: passed ? 'full marks' : stdall.slice(-2_000) };
      }),
  };
}

export const newestUnits: readonly Unit[] = [
  testUnit('harness/guests/javascript'),
  testUnit('harness/guests/javascriptCalls'),
  testUnit('harness/guests/javascriptLoading'),
  testUnit('harness/guests/javascriptPackages'),
  testUnit('harness/guests/python/calls'),
  testUnit('harness/guests/python/fidelity'),
  testUnit('harness/guests/python/green'),
  testUnit('harness/guests/python/failures'),
  testUnit('harness/guests/native/gdb'),
  testUnit('harness/campaign/replay/debug'),
  testUnit('e2e/raftLab'),
  gradingUnit('eventual-node', 'eventual'),
  gradingUnit('quorum-python', 'quorum'),
  gradingUnit('go-quorum', 'quorum'),
  gradingUnit('java-counter', 'crdt', 'count-and-read'),
];
