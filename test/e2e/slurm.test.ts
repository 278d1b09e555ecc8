/**
 * Follows the manual's Slurm section: a private controller and node grade submissions in a job array. Both run in namespaces
 * of their own, so nothing else can reach them and they end with the test.
 */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { availableParallelism, hostname, userInfo } from 'node:os';
import { join, resolve } from 'node:path';
import { $ } from '../../harness/build/shell.ts';
import type { Gradebook } from '../../harness/contract/grading.ts';
import { systemPath } from '../../harness/runtime/netns/systemPath.ts';
import { isolatedCommand } from '../../harness/runtime/netns/isolation.ts';
import { commandLine } from '../command.ts';
import { makeBrokenPrograms } from '../harness/cli/grade/brokenPrograms.ts';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { missingProgram, needs } from '../programs.ts';
import { temporaryFolder } from './folder.ts';
import { itLong } from '../depth.ts';

const page = 'harness/docs/grading.md';
/** Only ends a hang. It is below the test's timeout, so that a failure shows the logs. */
const limitMs = 8 * 60_000;
/** One submission always needs review, and on an overloaded machine so may the one that does not start. */
const needsReview = 2;

/** No authentication, since only this test can connect. */
const settings = (folder: string): string => {
  const { username } = userInfo();
  const [name = ''] = hostname().split('.', 1);
  return `
ClusterName=ordeal
SlurmctldHost=${name}(127.0.0.1)
SlurmUser=${username}
SlurmdUser=${username}
AuthType=auth/none
CredType=cred/none
StateSaveLocation=${folder}/controller
SlurmdSpoolDir=${folder}/node
SlurmctldPidFile=${folder}/controller.pid
SlurmdPidFile=${folder}/node.pid
ProctrackType=proctrack/linuxproc
SelectType=select/cons_tres
NodeName=${name} NodeAddr=127.0.0.1 CPUs=${availableParallelism()}
PartitionName=all Nodes=ALL Default=YES
`;
};

/** Slurm resolves no names on a machine that has only loopback addresses. */
const addAddress = 'ip address add 10.78.0.1/32 dev lo && exec "$@"';

/** An ordinary user is mapped to root in the namespaces. Slurm would then call setgroups, which is denied, so map them back. */
function asUser(): readonly string[] {
  const { uid, gid } = userInfo();
  return uid === 0 ? [] : ['unshare', `--map-user=${uid}`, `--map-group=${gid}`];
}

const startSlurm = `
slurmctld -D 2>controller.log & controller=$!
slurmd -D 2>node.log & node=$!
until sinfo --noheader --format=%T 2>&1 | grep -q idle; do
  kill -0 $controller && kill -0 $node || { tail controller.log node.log >&2; exit 1; }
  sleep 0.2
done`;

/** The first code block in this language in the page's Slurm section. */
function blockOf(language: string): string {
  const [, section = ''] = readFileSync(page, 'utf8').split('### Slurm');
  const [, block] = new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``).exec(section) ?? [];
  if (block === undefined) throw new Error(`${page} shows nothing in ${language}`);
  return block;
}

/** The jobs' output and Slurm's logs, which would be deleted with the folder. */
function logsIn(folder: string): string {
  return readdirSync(folder)
    .filter((name) => /\.(out|log)$/.test(name))
    .map((name) => `\n${name}:\n${readFileSync(join(folder, name), 'utf8').slice(-1000)}`)
    .join('');
}

async function scoresAfter(folder: string, script: string): Promise<string> {
  const env = { ...process.env, PATH: systemPath(), SLURM_CONF: join(folder, 'slurm.conf') };
  const command = isolatedCommand(['sh', '-c', addAddress, 'sh', ...asUser(), 'sh', '-ec', script]);
  const options = { cwd: folder, env, timeout: limitMs, timeoutSignal: 'SIGKILL', nothrow: true } as const;
  const { exitCode, stdall } = await $(options)`exec ${command}`;
  if (exitCode !== needsReview) throw new Error(`exit code ${exitCode}: ${stdall}${logsIn(folder)}`);
  const { submissions } = JSON.parse(
    readFileSync(join(folder, 'grades/gradebook.json'), 'utf8'),
  ) as Gradebook;
  return submissions.map(({ name, score }) => `${name} ${score}`).join(', ');
}

async function gradeBySlurm(folder: string): Promise<string[]> {
  for (const name of ['controller', 'node']) mkdirSync(join(folder, name));
  makeBrokenPrograms(join(folder, 'submissions'), folder, [
    'right',
    'constant',
    'answers-html',
    'exits-at-start',
  ]);
  mkdirSync(join(folder, 'submissions/lacks-a-tool'));
  const manifest = {
    name: 'lacks-a-tool',
    model: 'eventual',
    build: ['sh', '-c', 'no-such-compiler'],
    run: ['./node'],
  };
  const items = [{ id: 'answers', title: 'It answers', points: 1, tests: ['write-and-read'] }];
  const files = {
    'rubric.yaml': JSON.stringify({ title: 'It answers', items }),
    'submissions/lacks-a-tool/submission.json': JSON.stringify(manifest),
    'slurm.conf': settings(folder),
    'grade.sbatch': blockOf('bash'),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  symlinkSync(resolve(commandLine), join(folder, 'node_modules/.bin/ordeal'));
  return [
    await scoresAfter(folder, `${startSlurm}\n${blockOf('sh')}`),
    await scoresAfter(
      folder,
      'rm -r grades; npx --no-install ordeal grade submissions/* --rubric rubric.yaml',
    ),
  ];
}

describe('an array of Slurm jobs', () => {
  const folder = temporaryFolder();

  // In CI, cli/grade/shards.test.ts compares merged shards with one grading.
  itLong('grades like one machine', async function () {
    needs(this, missingProgram('sbatch'));
    needsSandbox(this);
    const [shards, whole] = await gradeBySlurm(folder());
    assert.equal(shards, whole);
  });
});
