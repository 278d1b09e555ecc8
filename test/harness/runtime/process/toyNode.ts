/** A standalone toy node: a plain .mjs file in a temporary folder, so that it starts as fast as Node can. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ProgramOf } from '../../../../harness/runtime/process/program.ts';
import * as platform from '../../../../harness/runtime/platform.ts';
import { processesWith } from '../../../e2e/processes.ts';

/**
 * Responds to POST /echo with the body, GET /pid with its process id, GET /env with its environment, and GET
 * /relay/<port> with a peer's /pid. Counts its starts in its data directory (GET /starts). `--child`: has a child
 * process. `--runaway`: the child leaves the group, and holds enough memory to be slow to exit. `--never`: never
 * listens. `--fail`: prints errors and exits. `--deaf`: ignores SIGTERM. `--chatty`: prints a lot.
 */
const source = `
import http from 'node:http';
import fs from 'node:fs';
import { spawn } from 'node:child_process';
const [id, port, data, mode] = process.argv.slice(2);
const file = data + '/starts';
const starts = (fs.existsSync(file) ? Number(fs.readFileSync(file, 'utf8')) : 0) + 1;
fs.writeFileSync(file, String(starts));
process.stdout.write('node ' + id + ' start ' + starts + '\\n');
if (mode === '--fail') {
  for (let line = 1; line <= 30; line++) process.stderr.write('line ' + line + '\\n');
  process.exit(3);
}
if (mode === '--deaf') process.on('SIGTERM', () => {});
if (mode === '--chatty') process.stdout.write('x'.repeat(1 << 20));
let child = null;
if (mode === '--child') child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
if (mode === '--runaway') {
  child = spawn(process.execPath, ['-e', 'const held = Buffer.alloc(2e8, 1); setInterval(() => held, 1000)'], { stdio: 'ignore', detached: true });
}
const answer = (response, value) => {
  const body = JSON.stringify(value);
  response.writeHead(200, { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(body) });
  response.end(body);
};
const server = http.createServer((request, response) => {
  const [, what, rest] = request.url.split('/');
  if (what === 'pid') return answer(response, { id, pid: process.pid, child: child?.pid ?? null });
  if (what === 'env') return answer(response, process.env);
  if (what === 'starts') return answer(response, starts);
  if (what === 'exit') process.exit(7);
  if (what === 'relay') {
    http.get('http://127.0.0.1:' + rest + '/pid', (peer) => {
      let text = '';
      peer.on('data', (chunk) => (text += chunk));
      peer.on('end', () => answer(response, JSON.parse(text)));
    }).on('error', (error) => answer(response, { error: error.code }));
    return;
  }
  let text = '';
  request.on('data', (chunk) => (text += chunk));
  request.on('end', () => answer(response, text === '' ? null : JSON.parse(text)));
});
if (mode === '--never') {
  process.stderr.write('I would rather not\\n');
  setInterval(() => {}, 1000);
} else server.listen(Number(port), '127.0.0.1');
`;

export interface ToyFolder {
  readonly path: string;
  program(mode?: string): ProgramOf;
  remove(): void;
}

/** A temporary folder for a run, with the toy's program in it. */
export function toyFolder(): ToyFolder {
  const path = mkdtempSync(join(tmpdir(), 'ordeal-cluster-'));
  const file = join(path, 'toy.mjs');
  writeFileSync(file, source);
  return {
    path,
    program:
      (mode = '') =>
      ({ number, port, dataDirectory }) => ({
        command: [process.execPath, file, String(number), String(port), dataDirectory, mode],
      }),
    remove: () => rmSync(path, { recursive: true, force: true, maxRetries: 5 }),
  };
}

/** Whether a process exists and is not a zombie. */
export function isAlive(processId: number): boolean {
  try {
    process.kill(processId, 0);
  } catch {
    return false;
  }
  return stateOf(processId) !== 'Z';
}

/** The state letter of a process: R, S, T (stopped), Z … */
export function stateOf(processId: number): string {
  return platform.stateOf(processId)?.state ?? '';
}

/**
 * The nodes and supervisors of a run in this folder: processes whose command line names it, or whose stderr goes
 * there.
 */
export function processesOf(folder: string): number[] {
  if (!platform.isLinux) {
    const writers = spawnSync('lsof', ['-t', '-a', '-d', '2', '+D', folder], { encoding: 'utf8' }).stdout;
    const named = processesWith(folder).filter(({ pid }) => commandLine(pid).includes(folder));
    const ids = [...named.map(({ pid }) => pid), ...(writers.match(/\d+/g) ?? []).map(Number)];
    return [...new Set(ids)].filter(isAlive);
  }
  const isOfRun = (processId: number): boolean =>
    commandLine(processId).includes(folder) || errorFile(processId).startsWith(folder);
  return platform.allProcesses().flatMap(({ id }) => (isOfRun(id) && isAlive(id) ? [id] : []));
}

function errorFile(processId: number): string {
  try {
    return readlinkSync(`/proc/${processId}/fd/2`);
  } catch {
    return '';
  }
}

/** The children of these processes that are not among them. */
export function childrenOf(parents: readonly number[]): number[] {
  return platform
    .allProcesses()
    .flatMap(({ id, parent }) => (!parents.includes(id) && parents.includes(parent) ? [id] : []));
}

export function commandLine(processId: number): string {
  if (platform.isLinux) return platform.readProc(processId, 'cmdline') ?? '';
  return spawnSync('/bin/ps', ['-ww', '-o', 'command=', '-p', `${processId}`], { encoding: 'utf8' }).stdout;
}
