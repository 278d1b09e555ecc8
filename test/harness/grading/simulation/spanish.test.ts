import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { decidingTrial, type Gradebook } from '../../../../harness/contract/grading.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { feedbackOf } from '../../../../harness/grading/exports/feedback.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { commandIn } from '../../../../harness/text/commandIn.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { englishWord, textOfPage } from '../../../english.ts';
import { raft, singleNode, type Program } from './lab.ts';

const refusing = `import { createServer } from 'node:http';
createServer((_, response) => response.writeHead(405).end('no')).listen(process.argv[3]);`;

const studentsOf = (store: Program) => ({
  api: { source: refusing, manifest: {}, told: /esta ruta no acepta/ },
  arranque: { source: 'process.exit(3);', manifest: {}, told: /terminó con el código 3/ },
  manifiesto: {
    source: store.source,
    manifest: { nodes: '3', durabel: true },
    told: /campo desconocido 'durabel'/,
  },
  memoria: { source: store.source, manifest: { env: { TRAITS: 'in-memory' } }, told: /ya había confirmado/ },
  ...(store === raft && {
    termino: {
      source: store.source,
      manifest: { env: { TRAITS: 'forgets-term' } },
      told: /son ambos líderes/,
    },
  }),
});

const rubric = {
  title: 'Práctica',
  model: 'raft',
  runtime: 'auto',
  items: [
    { id: 'arranca', title: 'Arranca', points: 1, tests: ['write-and-read'] },
    { id: 'persiste', title: 'Persiste', points: 1, tests: ['forgets-after-kill'], requires: ['arranca'] },
  ],
};

function englishIn(text: string, store: Program): readonly string[] {
  // The program's own source lines and messages stay as they are.
  const lines = text
    .replaceAll(/not found|not the leader|from: |^ *\d+ {2}.*/gm, '')
    .split('\n')
    .map((line) => line.trim());
  return [...new Set(lines.filter((line) => englishWord.test(line) && !store.source.includes(line)))];
}

describe('a Spanish grading', () => {
  const folder = temporaryFolder();
  const at = (...names: string[]): string => join(folder(), ...names);

  function gradeClass(store: Program): Promise<Gradebook> {
    const students = studentsOf(store);
    const run = ['node', 'raft.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
    for (const [name, { source, manifest }] of Object.entries(students)) {
      mkdirSync(at(name));
      writeFileSync(at(name, 'raft.mjs'), source);
      writeFileSync(at(name, 'submission.json'), JSON.stringify({ name, model: 'raft', run, ...manifest }));
    }
    const state = store === raft ? { path: '/state', atomic: true } : undefined;
    writeFileSync(at('rubric.json'), JSON.stringify({ ...rubric, ...store.rules, state }));
    const submissions = Object.keys(students).map((name) => at(name));
    return grade({
      submissions,
      rubric: at('rubric.json'),
      out: at('out'),
      language: 'es',
      jobs: 1,
      unsafeNoSandbox: true,
    });
  }

  function outputOf(repeat: string, cwd: string): string {
    const command = commandIn(repeat, 'es').replace(/^.*?\b(sim|jepsen)( --)? /, '"$@" $1 ');
    const { status, stdout, stderr } = spawnSync(
      'sh',
      ['-c', command, 'sh', process.execPath, resolve('harness/cli/start.js')],
      { cwd, encoding: 'utf8' },
    );
    assert(status === 1 || status === 3, `${repeat}\n${stdout}${stderr}`);
    return stdout + stderr;
  }

  async function assertNoEnglish(store: Program): Promise<void> {
    const book = await gradeClass(store);
    assert.deepEqual(schemaProblems('gradebook', book), []);
    const texts = [textOfPage(at('out', 'index.html')), readFileSync(at('out', 'grades.csv'), 'utf8')];
    for (const [name, { told }] of Object.entries(studentsOf(store))) {
      const submission = book.submissions.find((one) => one.name === name)!;
      assert.match(feedbackOf(submission, 'es'), told);
      assert.match(feedbackOf(submission, 'en'), englishWord);
      texts.push(textOfPage(at('out', 'submissions', name, 'report.html')));
      const trial = decidingTrial(
        submission.items.flatMap(({ trials }) => trials),
        false,
      );
      if (name === 'manifiesto') continue;
      texts.push(textOfPage(at('out', trial!.evidence!, 'report.html')), outputOf(trial!.repeat, at(name)));
    }
    assert.deepEqual(englishIn(texts.join('\n'), store), []);
  }

  it('has no English in its pages, its evidence or the output of its repeat commands', () =>
    assertNoEnglish(singleNode));

  itLong('has none for a cluster either, in which an invariant breaks', () => assertNoEnglish(raft));
});
