/** A class with an HTTP store and a line protocol, from a Moodle download to marks. The tests build on each other. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Gradebook } from '../../harness/contract/grading.ts';
import { writeFiles } from '../../harness/grading/rubrics/teacherFiles.ts';
import { mergeGradebooks } from '../../harness/grading/scoring/gradebook.ts';
import { commandLine, runCommand } from '../command.ts';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { missingProgram, needs } from '../programs.ts';

const rubric = `title: A store
model: eventual
nodes: 2
durable: false
descriptions: descriptions
items:
  - { id: real, title: Replicates, points: 1, tests: [tests.mjs:replicates] }
  - { id: simulated, title: Replicates, points: 2, runtime: sim, tests: [tests.mjs:replicates] }
`;
const tests = `import assert from 'node:assert/strict';
export async function replicates(t) {
  assert.equal((await t.write('k1', 7)).outcome, 'ok');
  await t.eventually(async () => assert.equal((await t.nodes[1].read('k1')).value, 7), { withinMs: 3000 });
}`;
const unreplicated = `import './confined.mjs';
import { createServer } from 'node:http';
const store = new Map();
createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  if (request.method === 'PUT') store.set(request.url, JSON.parse(body).dato);
  response.statusCode = store.has(request.url) ? 200 : 404;
  response.end(JSON.stringify({ dato: store.get(request.url) }));
}).listen(Number(process.argv[2] ?? 5001));`;
const client = `import './confined.mjs';
const url = 'http://127.0.0.1:5001/datos/pear';
await fetch(url, { method: 'PUT', headers: { 'content-type': 'application/json' }, body: '{"dato":7}' });
await fetch(url);`;

describe('a class in which each team has its own protocol', function () {
  this.timeout(300_000);
  let folder: string;
  const at = (path: string) => join(folder, path);
  const lines = 'descriptions/Lines_1';

  async function ordeal(command: string, exitCode: number, ...flags: string[]) {
    const { code, stdout, stderr } = await runCommand([
      command,
      at('download.zip'),
      '--rubric',
      at('rubric.yaml'),
      ...flags,
    ]);
    assert.equal(code, exitCode, stdout + stderr);
    return stdout + stderr;
  }

  async function grade(exitCode: number, ...flags: string[]) {
    await ordeal('grade', exitCode, '--out', at('grades'), '--jobs', '1', ...flags);
    return JSON.parse(readFileSync(at('grades/gradebook.json'), 'utf8')) as Gradebook;
  }

  after(() => rmSync(folder, { recursive: true, force: true }));
  before(function () {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-test-'));
    needsSandbox(this);
    needs(this, missingProgram('python3'));
    writeFiles(folder, {
      'rubric.yaml': rubric,
      'tests.mjs': tests,
      'Lines_1/node.py': readFileSync('test/submissions/shape-tcp/node.py'),
      'Web_2/node.mjs': unreplicated,
      'Web_2/client.mjs': client,
      'Web_2/confined.mjs': `import { existsSync } from 'node:fs';
        if (existsSync(${JSON.stringify(at('rubric.yaml'))})) throw new Error('outside the sandbox');`,
      'Web_2/submission.json':
        '{"name": "web", "model": "eventual", "run": ["false"], "client": "adapter.mjs"}',
      'Web_2/adapter.mjs': "throw new Error('loaded');",
    });
    const zip = (...paths: string[]) => execFileSync('python3', ['-m', 'zipfile', '-c', ...paths.map(at)]);
    const uploads = ['Lines_1', 'Web_2'].map((team) => {
      const upload = `${team}_assignsubmission_file`;
      mkdirSync(at(upload));
      zip(`${upload}/project.zip`, team);
      return upload;
    });
    zip('download.zip', ...uploads);
  });

  it('withholds a team without a description, and prints the command that drafts it', async () => {
    assert.match(
      await ordeal('grade', 2, '--out', at('grades')),
      /init \S+download\.zip --rubric \S+ --only Web_2/,
    );
  });

  it('runs the build, the node and the client in the sandbox, and holds their draft to the rubric', async () => {
    const output = await ordeal(
      'init',
      3,
      '--only=Web',
      '--build=node confined.mjs',
      '--start=node node.mjs & true',
      '--client=node client.mjs',
    );
    assert.match(output, /PUT \/datos\/\{key\}[^]*under the rubric's rules[^]*2 nodes/);
    assert.deepEqual(readdirSync(at('descriptions/Web_2')), ['draft.json']);
    const draft = JSON.parse(readFileSync(at('descriptions/Web_2/draft.json'), 'utf8')) as object;
    writeFiles(at('descriptions/Web_2'), {
      'submission.json': JSON.stringify({
        ...draft,
        run: ['node', 'node.mjs', '{port}'],
        ports: undefined,
        hosts: undefined,
      }),
    });
    assert.match(await ordeal('init', 254, '--only=Web', '--start=true'), /--force/);
  });

  it('describes a team from commands that fit the rubric', async () => {
    const single = rubric.replace('nodes: 2', 'nodes: 1').replace(': descriptions', ': single');
    writeFiles(folder, { 'single.yaml': single });
    const commands = ['--start=node node.mjs', '--client=node client.mjs'];
    await ordeal('init', 0, '--rubric', at('single.yaml'), '--only=Web', ...commands);
    assert.deepEqual(readdirSync(at('single/Web_2')), ['submission.json']);
  });

  it('accepts a draft once its adapter works', async () => {
    const run = ['python3', 'node.py', '{port}', '{peerPorts}'];
    writeFiles(at(lines), {
      'draft.json': JSON.stringify({ name: 'lines', model: 'eventual', run, client: 'adapter.ts' }),
      'adapter.ts': readFileSync('test/submissions/shape-tcp/adapter.ts'),
    });
    await ordeal('init', 0, '--only=Lines');
    assert.deepEqual(readdirSync(at(lines)), ['adapter.ts', 'submission.json']);
  });

  it('grades both by one function, and runs only a team whose description changed again', async () => {
    const first = await grade(0);
    assert.deepEqual(
      first.submissions.map(({ score }) => score),
      [3, 0],
    );
    const trials = () => readFileSync(at('grades/journal.jsonl'), 'utf8').split('\n').length;
    const before = trials();
    writeFiles(at(lines), { 'adapter.ts': `${readFileSync(at(`${lines}/adapter.ts`), 'utf8')}\n` });
    const second = await grade(0);
    assert.equal(trials(), before + 2);
    assert.deepEqual(second.submissions[1].items, first.submissions[1].items);
    assert.throws(() => mergeGradebooks([first, second]), /Lines.* two different descriptions/);
  });

  it("reaches a shard, whose commands repeat a trial in the team's folder", async () => {
    const [team] = (await grade(0, '--shard=1/2')).submissions;
    assert.equal(team.score, 3);
    cpSync(at(`grades/submissions/${team.name}/description`), at('Lines_1/description'), { recursive: true });
    cpSync(at('tests.mjs'), at('Lines_1/tests.mjs'));
    const command = team.items[0].trials[0].repeat.replace('npx --no-install ordeal', '"$0" "$1"');
    const output = execFileSync('sh', ['-c', command, process.execPath, resolve(commandLine)], {
      cwd: at('Lines_1'),
      stdio: 'pipe',
    });
    assert.match(String(output), /✓/);
  });
});
