/** Rounds and stalls of Python programs. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { simulate, type SimOptions } from '../../../harness/campaign/simulate.ts';
import { above, replace, type Edit } from '../../../harness/grading/catalogue/edits.ts';
import { families } from '../../../harness/grading/catalogue/index.ts';
import { writeVariant } from '../../../harness/grading/catalogue/variant.ts';
import { unitPrograms, writeUnitProgram } from '../../../harness/grading/catalogue/unitPrograms.ts';
import { builtInUnitFolder } from '../../../harness/grading/units/index.ts';
import { runPaths } from '../../../harness/store/runFolder.ts';
import { itLong, itLongUnless } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { englishWord, textOfPage } from '../../english.ts';
import { storedFailure } from '../../failures/stored.ts';
import { needs } from '../../programs.ts';
import { missingPython } from '../guests/python/running.ts';

describe('a Python Raft in virtual time', function () {
  before(function () {
    needs(this, missingPython());
  });
  const folder = temporaryFolder();
  const family = families.find(({ model }) => model === 'raft')!;
  const rounds = { seed: 1, seeds: 1, jobs: 1, nodes: 3, profile: 'rounds' };
  /** Its nodes poll rarely, which makes a virtual minute cheap. */
  const raftWith = (edit: Edit, hasState = false): string => {
    const edits = [replace('TICK_SECONDS = 0.02', 'TICK_SECONDS = 0.2'), edit];
    return writeVariant({ family, hasState, style: { name: 'edited', description: '', edits } }, folder());
  };

  it('stalls if a candidate never campaigns again, and the report shows the states in either language', async () => {
    const neverRetries = replace(
      'elif time.monotonic() >',
      'elif node.role == "follower" and time.monotonic() >',
    );
    const submission = raftWith(neverRetries, true);
    // Shrinking would remove every operation, and with them the source lines of the report.
    const search = { ...rounds, seed: 3, submission, shrink: false, out: folder() };
    const { failures } = await storedFailure('candidate-never-retries', search);
    assert.equal(failures[0]?.kind, 'stall');
    assert.match(failures[0].explanation, /n\d: candidate, term \d+.*last write: 421/);
    assert.match(failures[0].explanation, /no more messages arrived/);
    const page = readFileSync(runPaths(failures[0].folder!).report, 'utf8');
    assert.match(page, /<h1>The system stalled<\/h1>.*n\d: candidate.*<h2>Rounds<\/h2>/s);

    const again = await simulate({ replay: failures[0].folder!, store: true, out: folder(), language: 'es' });
    const spanish = textOfPage(runPaths(again.failures[0]!.folder!).report);
    assert.match(spanish, /se estancó.*Rondas.*respondió tras \w+\.py:\d+[^\n]*, en server\.py:\d+/s);
    // The program's own errors, the fields of messages and source lines stay as they are.
    const prose = spanish
      .replaceAll(/not the leader|value does not match|\b(from|number):|^ *\d+ {2}.*/gm, '')
      .split('\n');
    assert.deepEqual(
      prose.filter((line) => englishWord.test(line)),
      [],
    );
  });

  itLong('does not stall with election timeouts of 10 to 20 s that it has not declared', async () => {
    const submission = raftWith(replace('(0.6, 1.2)', '(10, 20)'));
    assert.equal((await simulate({ ...rounds, submission })).valid, true);
  });

  const waitingAfterRestart = (seconds: number): SimOptions => ({
    ...rounds,
    submission: raftWith(
      above('spawn(watch_leader)', `node.election_time += ${seconds} if node.term else 0`),
      true,
    ),
    profile: 'crash',
    faults: 'restart-all',
    rules: '{"pace": {"failoverSeconds": 1}}',
    out: folder(),
  });

  for (const [delay, kinds] of [
    [1e6, ['stall']],
    [50, []],
  ] as const)
    itLong(
      `${kinds.length > 0 ? 'stalls' : 'does not stall'} under timed faults if it waits ${delay} s after a restart`,
      async () => {
        const { failures, unknown } = await simulate({ ...waitingAfterRestart(delay), store: false });
        assert.deepEqual(
          failures.map(({ kind }) => kind),
          kinds,
        );
        assert.equal(unknown, 1 - kinds.length);
      },
    );

  itLong('stalls again when a stall under timed faults is replayed', async () => {
    const { failures } = await simulate({ ...waitingAfterRestart(1e6), store: true });
    const replayed = await simulate({ replay: failures[0]!.folder!, store: false });
    assert.equal(replayed.failures[0]?.kind, 'stall');
  });
});

describe('a storage node that has only a log', function () {
  before(function () {
    needs(this, missingPython());
  });
  const folder = temporaryFolder();
  const unit = builtInUnitFolder('storage-node');
  const items = ['minimum', 'available', 'durable', 'catches-up'];

  for (const [name, kind] of [
    ['solution', undefined],
    ['sends-once', 'stall'],
  ] as const)
    itLongUnless(kind !== undefined)(
      `${kind === undefined ? 'leaves no' : 'leaves a'} follower behind as the unit's ${name}`,
      async () => {
        const program = unitPrograms(unit, items).find((one) => one.name === name)!;
        const submission = writeUnitProgram(unit, program, folder());
        const { failures } = await simulate({
          submission,
          // With the unit's own settings, the check of convergence would report it first.
          rules: '{"random":{}}',
          profile: 'partition',
          seed: 1,
          seeds: 1,
          jobs: 1,
          store: false,
        });
        assert.equal(failures[0]?.kind, kind);
      },
    );
});

describe('the probes of rounds', () => {
  it('stay apart from the keys of a program that numbers them', async () => {
    const maelstrom = 'test/submissions/maelstrom-kafka/log.mjs';
    const options = { maelstrom, workload: 'kafka', profile: 'rounds', seed: 1, seeds: 2, jobs: 1 };
    assert.equal((await simulate(options)).valid, true);
  });
});
