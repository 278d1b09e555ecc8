/** Whole gradings under `runtime: auto` and `sim`. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from '../../../../harness/campaign/simulate.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { describeDeeper, itLong } from '../../../depth.ts';
import { durable, item } from '../items.ts';
import { labOf, storeFor, summary } from './lab.ts';

describeDeeper('grading in virtual time', (isDeep) => {
  const store = storeFor(isDeep);
  const { folder, submit, graded } = labOf(store);

  it('starts the program and runs it once under faults on real processes, and simulates the rest', async () => {
    const faults = item('faults', { random: { runs: 2, seconds: 3, simulatedSeeds: 2, faults: [] } });
    const items = [item('starts', { tests: ['write-and-read'] }), durable, faults];
    const log = join(folder(), 'builds');
    const manifest = { build: ['sh', '-c', `echo built >>'${log}'`] };
    const { out, grades } = await graded({ runtime: 'auto', items }, [submit('right', { manifest })]);
    assert.equal(readFileSync(log, 'utf8'), 'built\n');
    assert.deepEqual(summary(grades[0]), [
      'starts passed, process held',
      'durable passed, sim held',
      'faults passed, sim held, process held, sim held',
    ]);
    assert.match(
      readFileSync(join(out, 'submissions/right/report.html'), 'utf8'),
      /Simulated: seeds 1000–1001, seeds 2000–2001\. Real processes: seed 1\. Evidence: the responses to clients\./,
    );
  });

  const forgetful = { traits: 'in-memory', manifest: { durable: false } };

  /** The trial of the first submission, under restarts. */
  async function restarted(paths: readonly string[], jobs: number) {
    const items = [item('faults', { random: { simulatedSeeds: 10, faults: ['restart-all'] } })];
    const { out, grades } = await graded({ runtime: 'sim', items }, paths, jobs);
    const { evidence = '', seconds: _, ...trial } = grades[0]?.items[0]?.trials[0] ?? assert.fail();
    const replay = join(out, evidence);
    return { grades, trial, replay, history: readFileSync(join(replay, 'history.jsonl'), 'utf8') };
  }

  itLong('gives the same shrunk failure with any number of workers', async () => {
    const path = submit('forgets', forgetful);
    const alone = await restarted([path], 1);
    const together = await restarted([path, submit('remembers')], 8);
    assert.equal(together.grades[1]?.score, 1);
    assert.deepEqual([alone.trial, alone.history], [together.trial, together.history]);
  });

  itLong('shrinks a failure, and gives a command that replays it', async () => {
    const path = submit('forgets', forgetful);
    const first = await restarted([path], 1);
    assert.equal(first.trial.outcome, 'violated');
    assert(first.history.split('"invoke"').length < 20, 'it is shrunk');

    const command =
      /^npx --no-install ordeal sim \. --rules '(.*)' --seeds 1 --seed (\d+) --profile (\S+) (?:--nodes (\d+) )?--time-limit 3 --faults restart-all$/;
    const [, rules = '', seed, profile = '', nodes] =
      command.exec(first.trial.repeat) ?? assert.fail(first.trial.repeat);
    assert.equal(nodes, store.rules?.nodes?.toString());
    const flags = {
      submission: path,
      ...store.rules,
      rules,
      jobs: 1,
      seeds: 1,
      seed: Number(seed),
      profile,
      timeLimit: 3,
      faults: 'restart-all',
    };
    assert.equal((await simulate(flags)).valid, false);
    assert.equal((await simulate({ replay: first.replay, jobs: 1, out: folder() })).valid, false);
  });

  const quits = store.source.replace(
    '  log.push({ ...command',
    "  if (command.op !== 'get' && log.length > 12) return [503, {}];\n$&",
  );

  itLong('finds a stall in a program that stops working', async () => {
    const submission = submit('quits', { source: quits });
    const seeds = { seed: 1000, seeds: 3, timeLimit: 3, faults: 'pause', stopsAtFailure: true };
    const { failures } = await simulate({ ...store.rules, ...seeds, submission, jobs: 1 });
    assert.equal(failures[0]?.kind, 'stall');
  });

  itLong('gives no points for seeds in which the program stops working', async () => {
    const items = [item('faults', { random: { simulatedSeeds: 3, faults: ['pause'] } })];
    const { grades } = await graded({ runtime: 'sim', items }, [submit('quits', { source: quits })]);
    assert.deepEqual(summary(grades[0]), ['faults vacuous, sim vacuous']);
  });

  it('simulates nothing after the deadline', async () => {
    const out = join(folder(), 'grades');
    writeFileSync(`${out}.json`, JSON.stringify({ title: 'Lab', runtime: 'sim', items: [durable] }));
    const submissions = [submit('ana'), submit('bo')];
    const book = await grade({
      submissions,
      rubric: `${out}.json`,
      out,
      jobs: 1,
      deadline: 0.001,
      unsafeNoSandbox: true,
    });
    assert.deepEqual(book.submissions.flatMap(summary), Array(2).fill('durable withheld, sim disturbed'));
  });

  itLong('takes the points for durability once', async () => {
    const random = { simulatedSeeds: 6, faults: ['restart-all', 'pause'] };
    const items = [
      durable,
      item('spared', { random: { ...random, crashesRequire: ['durable'] } }),
      item('not', { random }),
    ];
    const { grades } = await graded({ runtime: 'sim', items }, [submit('forgets', { traits: 'in-memory' })]);
    assert.deepEqual(
      grades[0]?.items.map(({ status }) => status),
      ['failed', 'passed', 'failed'],
    );
  });
});
