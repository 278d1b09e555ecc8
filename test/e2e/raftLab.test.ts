/** Runs test/examples/raft-lab on a stand-in, since the project must hold no solution of the lab. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import type { Rubric } from '../../harness/contract/grading.ts';
import type { Manifest } from '../../harness/contract/submission.ts';
import { loadRubric } from '../../harness/grading/rubrics/select.ts';
import { missingForNative } from '../../harness/guests/native/installation.ts';
import { runCommand } from '../command.ts';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { missingProgram, needs } from '../programs.ts';
import { temporaryFolder } from './folder.ts';
import { lab2024, lab2026, type Checkout } from './raftLab/checkouts.ts';

const example = 'test/examples/raft-lab';
const manifestFile = `${example}/submission.json`;
const rubric = parse(readFileSync(`${example}/rubric.yaml`, 'utf8')) as Rubric;

function write(folder: string, checkout: Checkout): void {
  for (const [path, text] of Object.entries(checkout)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

function read(folder: string): Checkout {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return Object.fromEntries(files.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
}

function needsGo(context: Mocha.Context): void {
  const missing = missingForNative();
  needs(context, missing === undefined ? missingProgram('go') : [missing]);
}

function simulate(lab: string, mistake = '') {
  const rules = JSON.stringify({ env: { MISTAKE: mistake } });
  const run = '--seed 1 --seeds 1 --faults none --time-limit 1s --jobs 1 --no-store'.split(' ');
  return runCommand(['sim', lab, '--manifest', manifestFile, '--rules', rules, ...run]);
}

/** The stand-in elects nobody, so only a single node gets through rounds. */
const pausingSeed = `--manifest ${manifestFile} --nodes 1 --profile rounds --seed 1 --seeds 1 --jobs 1`.split(
  ' ',
);

describe('the example for Raft labs', function () {
  this.timeout(300_000);
  const folder = temporaryFolder();

  it('has a valid rubric, which starts the nodes as the manifest does', () => {
    const { name: _, ...fields } = JSON.parse(readFileSync(manifestFile, 'utf8')) as Manifest;
    assert.deepEqual({ ...rubric, ...fields }, rubric);
    assert.doesNotThrow(() => loadRubric(example));
  });

  it("passes the overlay's own tests", function () {
    needsGo(this);
    const { status, stdout, stderr } = spawnSync('go', ['test', '-vet=off', './...'], {
      cwd: `${example}/overlay/raftlab`,
      env: { ...process.env, CGO_ENABLED: '0' },
      encoding: 'utf8',
    });
    assert.equal(status, 0, stdout + stderr);
  });

  it('finds a divergence in the newest layout, and leaves the checkout unchanged', async function () {
    needsGo(this);
    write(folder(), lab2026);
    const { stdout, stderr } = await simulate(folder(), 'diverges');
    assert.match(stdout + stderr, /: violates state-machine-safety\n.*applied "another"/);
    assert.deepEqual(read(folder()), lab2026);
  });

  it('names the path and line of a panic in the older layout', async function () {
    needsGo(this);
    write(join(folder(), 'src'), lab2024);
    const line = 1 + lab2024['raft/raft.go'].split('\n').findIndex((text) => text.includes('panic('));
    const { stdout, stderr } = await simulate(folder(), 'panics');
    assert(stdout.includes(`at src/raft/raft.go:${line} `), stdout + stderr);
  });

  it('shrinks a race to its line, and finds that line again after an edit', async function () {
    needsGo(this);
    const [lab, out] = ['lab', 'runs'].map((name) => join(folder(), name));
    const racy = lab2026['raft1/raft.go'].replace('os.Getenv("MISTAKE") == "races"', 'true');
    write(lab, { ...lab2026, 'raft1/raft.go': racy });
    const { stdout, stderr } = await runCommand(['sim', lab, ...pausingSeed, '--out', out]);
    const pauses = [...stdout.matchAll(/a thread of n1 pauses at raft1\/raft\.go:(\d+) for \d+ ms/g)];
    assert.equal(pauses.length, 1, stdout + stderr);
    const [sentence, line]: readonly string[] = pauses[0];
    assert.match(racy.split('\n')[Number(line) - 1], /^\t\trf\.(mu\.Unlock|applyCh <-)/);
    const stored = (name: string): string => readFileSync(join(out, 'latest', name), 'utf8');
    assert.ok(stored('report.html').includes(sentence));
    assert.ok(stored('events.txt').includes(`thread-pause node=n1 at="raft1/raft.go:${line}"`));

    write(lab, {
      'raft1/raft.go': racy.replace('func Make', 'func (rf *Raft) added() { rf.mu.Lock() }\n$&'),
    });
    const replayed = await runCommand(['sim', '--replay', join(out, 'latest'), '--exact', '--out', out]);
    assert.match(replayed.stdout, new RegExp(`pauses at raft1/raft.go:${Number(line) + 1} `));
  });

  it('builds a file as it is if pauses break it, and pauses the others, in the sandbox too', async function () {
    needsGo(this);
    needsSandbox(this);
    const clashing = 'package raft\nfunc (rf *Raft) odd(raftlabPlaces0 int) { rf.mu.Lock() }';
    write(folder(), { ...lab2024, 'raft/odd.go': clashing });
    const rules = JSON.stringify({ overlay: `${example}/overlay`, env: { MISTAKE: 'races' } });
    const flags = ['--rules', rules, '--sandbox', '--no-store'];
    const { stdout, stderr } = await runCommand(['sim', folder(), ...pausingSeed, ...flags]);
    assert.deepEqual(
      stdout.match(/\S+ was built as it is/g),
      ['raft/odd.go was built as it is'],
      stdout + stderr,
    );
    assert.match(stdout, /applyCh delivered index/);
  });

  it('says which layouts it expects', async function () {
    needsGo(this);
    write(folder(), { 'go.mod': 'module other', 'paxos/paxos.go': 'package paxos' });
    const { code, stdout, stderr } = await simulate(folder());
    assert.match(stdout + stderr, /found no Raft lab[^]*raft1\/ and raftapi\/[^]*go\.mod and raft\//);
    assert.equal(code, 3);
  });

  it('grades a checkout in the sandbox', async function () {
    needsGo(this);
    needsSandbox(this);
    const [students, unit, out] = ['class', 'unit', 'grades'].map((name) => join(folder(), name));
    write(join(students, 'ana/src'), lab2026);
    cpSync(example, unit, { recursive: true });
    // A fixed leader can pass only the first item.
    write(unit, { 'rubric.yaml': JSON.stringify({ ...rubric, items: rubric.items.slice(0, 1) }) });
    const { stdout, stderr } = await runCommand(['grade', students, '--rubric', unit, '--out', out]);
    assert.match(stdout, /10 of 10/, stdout + stderr);
  });
});
