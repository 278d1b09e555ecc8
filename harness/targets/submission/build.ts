/** Builds a submission, in a copy, so that it stays as it is. What is built is then copied for every node. */
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { Interrupted } from '../../contract/exit.ts';
import type { Submission } from '../../contract/submission.ts';
import type { Job, JobEnd, RunJob } from '../../runtime/process/job.ts';
import { describeCommand } from '../../runtime/process/program.ts';
import { describeExit, NotStarted } from '../../runtime/process/readiness.ts';
import { within } from '../../runtime/process/supervisor/processGroup.ts';
import { tailOf } from '../../runtime/process/tailOf.ts';
import { limitsOfBuilds, sandboxFor } from '../../runtime/sandbox/bubblewrap.ts';
import { userPackages } from '../../runtime/sandbox/userPackages.ts';
import { copyFolder, makeRunnable } from './workingCopies.ts';

export interface BuildOptions {
  readonly submission: {
    readonly folder: string;
    readonly manifest: Pick<Submission['manifest'], 'name' | 'build'>;
  };
  /** The folder of the run, in a folder of runs. */
  readonly folder: string;
  readonly isSandboxed?: boolean;
  readonly runJob: RunJob;
  /** Ends it early. */
  readonly signal?: AbortSignal;
}

/** Whoever runs the same files many times names a folder by it, which the first run makes and the others take. */
export const keptBuild = 'ORDEAL_KEPT_BUILD';

const timeoutMs = 10 * 60_000;
const tailLines = 20;
/** How long the last output may take to arrive in its file. */
const lastOutputMs = 500;

/** Answers with the folder to copy for the nodes. */
export async function build(options: BuildOptions): Promise<string> {
  const { submission, folder, isSandboxed = false, runJob, signal } = options;
  const { build: command, name } = submission.manifest;
  const kept = process.env[keptBuild];
  if (command === undefined) return submission.folder;
  if (kept !== undefined && existsSync(kept)) return kept;
  const nodesFolder = join(folder, 'nodes');
  const workingDirectory = join(nodesFolder, 'build');
  copyFolder(submission.folder, workingDirectory, runsOf(folder));
  makeRunnable(workingDirectory, command);
  const output = join(nodesFolder, 'build.log');
  const job = { name: 'build', command, workingDirectory, output, timeoutMs, signal };
  // Compilers and their tools find what belongs to them by many variables.
  const end = await (isSandboxed
    ? runSandboxed(job, options)
    : runJob({ ...job, env: defined(process.env) }));
  if (end.kind === 'exited' && end.exit.code === 0) {
    if (kept !== undefined) renameSync(workingDirectory, kept);
    return kept ?? workingDirectory;
  }
  const Failure = end.kind === 'aborted' ? Interrupted : NotStarted;
  throw new Failure(
    [
      `the build of ${name} ${describeEnd(end)}`,
      `  command: ${describeCommand(command)}`,
      `  in: ${workingDirectory}`,
      `  last lines of what it printed (${output}):`,
      ...(await lastLines(end, output)).map((line) => `    ${line}`),
    ].join('\n'),
  );
}

/** Where runs are kept may be inside of the submission. */
export function runsOf(folder: string): readonly string[] {
  return [dirname(folder), folder];
}

/** In a sandbox, with a home of its own, which takes the caches of package managers. */
async function runSandboxed(
  job: Omit<Job, 'env'>,
  { submission, folder, runJob }: BuildOptions,
): Promise<JobEnd> {
  const sandbox = sandboxFor(folder, limitsOfBuilds, submission.folder);
  const home = join(folder, 'nodes', 'home');
  mkdirSync(home);
  const writable = [job.workingDirectory, home];
  try {
    return await runJob({
      ...job,
      command: [...sandbox.enter({ ...job, writable, readable: [] }), ...job.command],
      env: { ...packagesFor('sandboxed build'), ...harmless(defined(process.env)), HOME: home },
      sandbox: { limits: sandbox.limits, writable },
    });
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

/** What a program writes to cannot be that of the user. */
const written = {
  node: [],
  'sandboxed node': ['GOCACHE'],
  'sandboxed build': ['GOCACHE', 'GOPATH', 'CARGO_HOME', 'DENO_DIR', 'NUGET_PACKAGES'],
} as const;

/** The variables that say where packages of the user are. */
export function packagesFor(program: keyof typeof written): Readonly<Record<string, string>> {
  const left: readonly string[] = written[program];
  const all = Object.entries(userPackages(process.env, homedir()));
  return Object.fromEntries(all.filter(([name]) => !left.includes(name)));
}

/** Of the caller's environment only what builds need to find compilers and packages, and nothing to log in with. */
function harmless(env: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const needed =
    /^(PATH|LANG|LC_\w+|TZ|CC|CXX|\w*FLAGS|(https?|all|no)_proxy|GO(PROXY|ROOT|SUMDB|TOOLCHAIN)|CGO_ENABLED|JAVA_HOME|SSL_CERT_\w+|PIP_INDEX_URL|npm_config_registry)$/i;
  const logsIn = /:\/\/[^/]*@/;
  return Object.fromEntries(
    Object.entries(env).filter(([name, value]) => needed.test(name) && !logsIn.test(value)),
  );
}

function defined(env: NodeJS.ProcessEnv): Record<string, string> {
  const entries = Object.entries(env).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return Object.fromEntries(entries);
}

function describeEnd(end: JobEnd): string {
  if (end.kind === 'exited') return describeExit(end.exit);
  return end.kind === 'aborted' ? 'was interrupted' : `was not done after ${timeoutMs / 60_000} minutes`;
}

/** Of its stderr; of all that it printed where that is empty, which may be still on its way to the file. */
async function lastLines(end: JobEnd, file: string): Promise<readonly string[]> {
  const complaint = end.kind === 'exited' ? end.exit.stderrTail : '';
  if (complaint === '') await within(lastOutputMs, () => tailOf(file) !== '');
  const text = complaint || tailOf(file);
  return text === '' ? ['(nothing)'] : text.split('\n').slice(-tailLines);
}
