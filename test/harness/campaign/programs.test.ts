/** Campaigns with users' programs, which run in worker processes. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ProgramError, UsageError } from '../../../harness/contract/exit.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import { simulate, type SimOptions } from '../../../harness/campaign/simulate.ts';
import { itLong, itLongUnless } from '../../depth.ts';

describe('simulating a program', function () {
  this.timeout(240_000);
  let folder = '';
  before(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-programs-'))));
  after(() => rmSync(folder, { recursive: true }));

  const quick = { seed: 1, seeds: 1, jobs: 1, timeLimit: 1 };

  /** An echo node in TypeScript. `onEcho` runs before each response; `busy` is true only at the rate of a real seed. */
  function echo(name: string, onEcho: string, imports = ''): SimOptions {
    const maelstrom = join(folder, `${name}.ts`);
    const source = `import { createInterface } from 'node:readline'; ${imports}
      let count: number = 0;
      for await (const line of createInterface({ input: process.stdin })) {
        const { src, dest, body } = JSON.parse(line);
        const busy = ++count > 5 && process.uptime() < 0.5;
        if (body.type === 'echo') { ${onEcho} }
        const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      }`;
    writeFileSync(maelstrom, source);
    return { ...quick, maelstrom, workload: 'echo', nodes: 1, faults: 'none' };
  }

  it('stores a hang, says where the node stopped answering, and replays it', async () => {
    const options = { ...echo('hang', 'if (count > 3) continue;'), out: join(folder, 'hung') };
    const { valid, firstUnknown } = await simulate({
      ...options,
      concurrency: 1,
      timeLimit: 20,
      store: true,
    });
    assert.equal(valid, 'unknown');
    assert.match(
      firstUnknown?.reason ?? '',
      /\nn0 answered none of its last \d+ requests in time\. The first of them was echo .*ops 4–.* last success was echo .*ops 2–3/,
    );
    assert.match(readFileSync(join(firstUnknown!.folder!, 'events.txt'), 'utf8'), /timeout/);
    const again = await simulate({ replay: firstUnknown!.folder!, store: false });
    assert.deepEqual([again.valid, again.seeds], ['unknown', 1]);
  });

  it('stores a crash with its source location, replays it exactly, and passes once it is fixed', async () => {
    const out = join(folder, 'runs');
    const options = echo(
      'crash',
      `writeFileSync('/data/count', String(count)); console.error('count', count); if (count > 1) void Promise.reject(new RangeError('no'));`,
      `import { writeFileSync } from 'node:fs';`,
    );
    const [failure] = (await simulate({ ...options, shrink: true, out })).failures;
    assert.match(
      failure?.explanation ?? '',
      /^n0 crashed with RangeError: no \(at \d+ ms\)\n {2}at crash\.ts:6, column/,
    );
    assert.equal(failure?.shrunk?.operations, 1);
    assert.deepEqual(failure.shrunk.lines?.[0], {
      what: '0.000 s  n0 crashed with RangeError',
      calls: [{ file: 'crash.ts', line: 6, name: '<6>' }],
      before: [],
    });
    const read = (run: string | undefined, file: string): string =>
      readFileSync(join(run ?? '', file), 'utf8');
    const results = JSON.parse(read(failure.folder, 'results.json')) as Results;
    assert.deepEqual(schemaProblems('results', results), []);
    assert.deepEqual([results.valid, results.internalFailure?.kind], [false, 'crash']);
    assert.match(read(failure.folder, 'nodes/n0/stderr.log'), /count 2\n$/);
    assert.equal(read(failure.folder, 'nodes/n0/data/count'), '2');
    assert.match(read(failure.folder, 'events.txt'), / stderr +n0 +count 2\n.* failure +n0 +crash: /);

    const replay = failure.folder ?? '';
    const [again] = (await simulate({ replay, out })).failures;
    for (const file of ['history.jsonl', 'messages.jsonl', 'events.txt'])
      assert.equal(read(again?.folder, file), read(replay, file));
    echo('crash', '');
    assert.equal((await simulate({ replay, out })).valid, true);
  });

  it('lists the restart in which a node crashes', async () => {
    const onStart = `import { mkdirSync } from 'node:fs'; mkdirSync('/data/once');`;
    const options = { ...echo('restart', '', onStart), faults: 'kill', faultInterval: 0.2 };
    const [failure] = (await simulate({ ...options, store: true, out: join(folder, 'runs') })).failures;
    const events = readFileSync(join(failure!.folder!, 'events.txt'), 'utf8');
    assert.match(events, / start-kill .* restart +n0 .* failure +n0 +crash: /s);
    assert.equal(events.match(/ restart +n0 /g)?.length, 1);
  });

  itLong('stops a seed that loops forever, and continues with the next', async () => {
    const { seeds, failures } = await simulate({ ...echo('loop', 'while (busy);'), seeds: 2, shrink: true });
    assert.deepEqual([seeds, ...failures.map(({ kind }) => kind)], [2, 'endless-loop', 'endless-loop']);
    assert.match(failures[0]?.explanation ?? '', /^n0 ran for 3 s without returning to the event loop/);
  });

  itLong('stops a seed that allocates forever', async () => {
    const { failures } = await simulate(echo('memory', 'const all = []; while (busy) all.push({ body });'));
    assert.equal(failures[0]?.kind, 'out-of-memory');
  });

  it('reports a failure that does not repeat as what it is', async () => {
    // The global object of the worker outlasts its runs.
    const outside = `const outside = Buffer.constructor('return globalThis')();`;
    const { failures } = await simulate(
      echo('leak', 'if (busy) body.echo = outside.leak = (outside.leak ?? 0) + 1;', outside),
    );
    assert.deepEqual([failures[0]?.kind, failures[0]?.isUnrepeated], ['echoes', true]);
  });

  it('stores the run that failed, although no later one does', async () => {
    // A file on the real disk outlasts the run.
    const marker = JSON.stringify(join(folder, 'has-failed'));
    const once = `const disk = Buffer.constructor('return process')().getBuiltinModule('fs');
      if (busy && !disk.existsSync(${marker})) disk.writeFileSync(${marker}, (body.echo = 'wrong'));`;
    const options = { ...echo('once', once), shrink: true, out: join(folder, 'runs') };
    const [failure] = (await simulate(options)).failures;
    assert.deepEqual([failure?.isUnrepeated, failure?.shrunk], [true, undefined]);
    const results = JSON.parse(readFileSync(join(failure!.folder!, 'results.json'), 'utf8')) as Results;
    assert.equal(results.valid, false);
    assert.match(results.warnings.join('\n'), /did not repeat/);
  });

  for (const [name, onEcho, imports, named] of [
    ['module', 'spawn("ls");', `import { spawn } from 'node:child_process';`, /child_process/],
    ['function', `try { watch('.'); } catch {}`, '', /fs\.watch/],
    ['method', `performance.mark('echo');`, '', /performance\.mark/],
  ] as const)
    itLongUnless(name === 'module')(
      `names an unsupported ${name}, and the command to use instead`,
      async () => {
        // The fallback cannot watch files either.
        const options = echo(name, `${onEcho} watch('.');`, `${imports} import { watch } from 'node:fs';`);
        await assert.rejects(simulate(options), (error: Error) => {
          assert(error instanceof UsageError);
          assert.match(error.message, named);
          assert.match(error.message, /npm run jepsen -- --maelstrom \S+\.ts --workload echo/);
          return true;
        });
      },
    );

  it('rejects a program that does not start, instead of failing every seed', async () => {
    await assert.rejects(simulate(echo('start', '', 'process.exit(2);')), (error: Error) => {
      assert(error instanceof ProgramError);
      assert.equal(error.message, 'n0 exited with code 2');
      return true;
    });
  });

  it('says what HOME is if a program misses a folder there', async () => {
    const start = "import { writeFileSync } from 'node:fs'; writeFileSync('/data/logs/node.log', '');";
    await assert.rejects(simulate(echo('home', '', start)), /no such file[^]*HOME is its own folder \/data/);
  });

  it('finds a missing fsync under power loss, but not under kills', async () => {
    const kinds = async (submission: string, fault: string): Promise<unknown[]> => {
      const schedule = join(folder, 'schedule.json');
      const params = { target: 'all', ...(fault === 'disk' && { damage: 'cut' }) };
      writeFileSync(
        schedule,
        JSON.stringify([{ id: 0, fault, atMs: 900, durationMs: 100, params, seed: '1' }]),
      );
      const { failures, operations } = await simulate({
        ...quick,
        submission,
        schedule,
        profile: 'partition',
      });
      assert(operations > 30);
      return failures.map(({ kind }) => kind);
    };
    const [unsynced, synced] = ['test/submissions/eventual-node', join(folder, 'synced')];
    mkdirSync(synced);
    cpSync(join(unsynced, 'submission.json'), join(synced, 'submission.json'));
    const source = readFileSync(join(unsynced, 'store.mjs'), 'utf8');
    const fixed = source
      .replace('{ closeSync,', '{ fsyncSync, closeSync,')
      .replace('  keep(key, item);\n}', 'fsyncSync(journal);$&');
    writeFileSync(join(synced, 'store.mjs'), fixed);
    assert.deepEqual(await kinds(unsynced, 'kill'), []);
    assert.deepEqual(await kinds(unsynced, 'disk'), ['no-lost-writes']);
    assert.deepEqual(await kinds(synced, 'disk'), []);
  });
});
