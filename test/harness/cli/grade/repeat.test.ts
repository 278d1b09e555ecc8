/** The command in a grade report works in the student's own folder, on a machine without the teacher's files. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Gradebook } from '../../../../harness/contract/grading.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { commandLine, runCommand } from '../../../command.ts';
import { describeDeeper, itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { assertSpanish } from '../spanish.ts';

const program = 'test/submissions/quorum-node-forgets';
const item = { id: 'durable', title: 'Recuerda', points: 1, tests: ['forgets-after-kill'] };
const rules = { model: 'quorum', run: ['node', 'quorum.mjs', '{port}', '{peerUrls}'] };
/** A node that is its own peer forgets too, and has no pace to measure first. */
const alone = readFileSync(join(program, 'quorum.mjs'), 'utf8').replace(
  'JSON.parse(peerUrls)',
  "['http://127.0.0.1:' + port]",
);

/** The rubric, where the student keeps the program, and how the command starts. */
const assignments = {
  'one simulated program': { rubric: { items: [{ ...item, runtime: 'sim' }] }, path: '.', start: 'sim . ' },
  "the rubric's adapter": {
    rubric: { client: 'adapter.mjs', items: [item] },
    path: '.',
    start: 'jepsen . --rules',
  },
  'one of several programs, with its manifest from the rubric': {
    rubric: { programs: { store: rules }, items: [{ ...item, program: 'store' }] },
    path: 'store',
    start: 'jepsen ./store --manifest store.submission.json',
  },
};

function commandOn(page: string): string {
  const [, command = ''] =
    /<code[^>]*>(npx --no-install ordeal \w+ \.[^<]*)</.exec(page) ?? assert.fail('no command');
  return command.replaceAll('&quot;', '"');
}

describeDeeper("a student's repeat command", (isDeep) => {
  const size = isDeep ? {} : { nodes: 1 };
  const folder = temporaryFolder();
  const at = (...names: readonly string[]): string => join(folder(), ...names);

  for (const [name, { rubric, path, start }] of Object.entries(assignments)) {
    // In CI, grading/simulation/spanish.test.ts runs the command of a simulated trial.
    const test = itLongUnless('client' in rubric);
    test(`finds the violation again, in Spanish: ${name}`, async () => {
      writeFiles(at('teacher'), {
        'rubric.json': JSON.stringify({ title: 'Tarea', ...size, ...rubric }),
        'adapter.mjs': 'export default { setup() {} };\n',
      });
      const flags = ['--rubric', at('teacher/rubric.json'), '--language', 'es'];
      const handout = await runCommand(['grade', 'init', ...flags, '--out', at('mi tarea')]);
      assert.equal(handout.code, 0, handout.stderr);
      cpSync(program, at('mi tarea', path), { recursive: true });
      if (!isDeep) writeFiles(at('mi tarea', path), { 'quorum.mjs': alone });
      cpSync(at('mi tarea'), at('teacher/equipo-1'), { recursive: true });

      const out = at('teacher/grades');
      const graded = await runCommand([
        'grade',
        at('teacher/equipo-1'),
        ...flags,
        '--unsafe-no-sandbox',
        '--jobs',
        '1',
        '--out',
        out,
      ]);
      assert.equal(graded.code, 0, graded.stdout + graded.stderr);
      const command = commandOn(readFileSync(join(out, 'submissions/equipo-1/report.html'), 'utf8'));
      const { submissions } = JSON.parse(readFileSync(join(out, 'gradebook.json'), 'utf8')) as Gradebook;
      const { repeat, evidence = '' } = submissions[0]!.items[0]!.trials[0]!;
      assert.equal(command, `${repeat} --language es`);
      assert(command.startsWith(`npx --no-install ordeal ${start}`), command);
      const ofEvidence = readFileSync(join(out, evidence, 'report.html'), 'utf8');
      rmSync(at('teacher'), { recursive: true });

      // The link that `npm install` makes.
      mkdirSync(at('mi tarea/node_modules/.bin'), { recursive: true });
      symlinkSync(resolve(commandLine), at('mi tarea/node_modules/.bin/ordeal'));
      const env = {
        PATH: process.env['PATH'],
        HOME: folder(),
        npm_config_offline: 'true',
        npm_config_update_notifier: 'false',
      };
      const { status, stdout, stderr } = spawnSync('sh', ['-c', command], {
        cwd: at('mi tarea'),
        env,
        encoding: 'utf8',
      });
      assert.equal(status, 1, stdout + stderr);
      assert.match(stdout, /No cumple /, stderr);
      assertSpanish(graded.stderr + graded.stdout + stderr + stdout);
      assert.equal(commandOn(ofEvidence), command);
    });
  }
});
