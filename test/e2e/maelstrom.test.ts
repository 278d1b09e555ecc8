/** `jepsen --maelstrom`: typical programs written for Maelstrom. */
import assert from 'node:assert/strict';
import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Results } from '../../harness/contract/results.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import { runCommand, type CommandResult } from '../command.ts';
import { itLong, itLongUnless } from '../depth.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

/** A program that acknowledges `init`, and responds to any other request with the given expression. */
const program = (answer: string): string => `#!${process.execPath}
let me = '';
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  if (body.type === 'init') me = body.node_id;
  const answer = body.type === 'init' ? { type: 'init_ok' } : ${answer};
  console.log(JSON.stringify({ src: me, dest: src, body: { ...answer, in_reply_to: body.msg_id } }));
});
`;

describe('a program written for Maelstrom', () => {
  const folder = folderOfCheckedRuns();
  const run = (text: string, args: readonly string[], env = process.env): Promise<CommandResult> => {
    const file = join(folder(), 'program');
    writeFileSync(file, text);
    chmodSync(file, 0o755);
    const plan = ['--time-limit', '1', '--seed', '1', '--out', join(folder(), 'runs'), '--json'];
    return runCommand(['jepsen', '--maelstrom', file, ...plan, ...args], undefined, env);
  };

  const submit = (fields: object): Promise<CommandResult> => {
    const submission = join(folder(), 'submission');
    const project = join(folder(), 'project');
    for (const made of [submission, project]) mkdirSync(made, { recursive: true });
    const manifest = {
      name: 'echo',
      transport: 'maelstrom',
      workload: 'echo',
      run: ['./echo.js'],
      ...fields,
    };
    writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
    writeFileSync(join(submission, 'echo.js'), program(`{ type: 'echo_ok', echo: body.echo }`));
    writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
    const plan = ['--nodes', '1', '--faults', 'none', '--time-limit', '1', '--seed', '1', '--json'];
    return runCommand(['jepsen', '--submission', submission, '--out', join(project, 'runs'), ...plan]);
  };

  itLong(
    'is installed like any submission: made executable, and kept CommonJS among ES modules',
    async () => {
      const { code, stdout, stderr } = await submit({});
      assert.equal(code, 0, stdout + stderr);
    },
  );

  it('has a failed build reported as one', async () => {
    const { code, stdout } = await submit({ build: ['false'] });
    assert.deepEqual([code, (JSON.parse(stdout) as Results).problem?.kind], [3, 'build']);
  });

  it('passes a shortened challenge, even if it relies on the first node being n0', async () => {
    const echo = program(`{ type: 'echo_ok', echo: me === 'n0' ? body.echo : 'where is n0?' }`);
    const { code, stdout, stderr } = await run(echo, ['--challenge', '1']);
    assert.equal(code, 0, stdout + stderr);
    const { traffic, repro, folder: made } = JSON.parse(stdout) as Results & { readonly folder: string };
    assert.deepEqual(traffic?.challenge, {
      name: '1',
      title: 'Echo',
      isSolved: false,
      unmet: ['--time-limit 10'],
    });
    assert.match(repro, /--maelstrom \S+ --workload echo --challenge 1/);
    assert.match(
      readFileSync(join(made, 'report.html'), 'utf8'),
      /Challenge 1, Echo: this run does not count/,
    );
  });

  for (const [isKept, exitCode] of [
    ['true', 0],
    // The first value is lost, so one broadcast is enough.
    ['seen++ % 2 === 1', 1],
  ] as const)
    itLongUnless(exitCode === 1)(
      `${exitCode === 0 ? 'passes' : 'loses values and fails'} the single-node broadcast challenge`,
      async () => {
        const broadcast = program(
          `(body.type === 'broadcast' && ${isKept} && kept.push(body.message), { type: body.type + '_ok', messages: body.type === 'read' ? kept : undefined })`,
        );
        const { code, stdout, stderr } = await run(`${broadcast}const kept = []; let seen = 0;`, [
          '--challenge',
          '3a',
        ]);
        assert.equal(code, exitCode, stdout + stderr);
        assert.deepEqual((JSON.parse(stdout) as Results).traffic?.challenge?.unmet, ['--time-limit 20']);
      },
    );

  it('passes the broadcast workload under partitions', async () => {
    const { code, stdout, stderr } = await runCommand([
      ...['jepsen', '--maelstrom', 'python3'],
      ...['--workload', 'broadcast', '--nodes', '3', '--faults', 'partition', '--fault-interval', '1'],
      ...['--time-limit', '2', '--seed', '1', '--out', folder(), '--json'],
      ...['--', 'test/submissions/maelstrom-broadcast/broadcast.py'],
    ]);
    assert.equal(code, 0, stdout + stderr);
    const { operations, warnings } = JSON.parse(stdout) as Results;
    assert.ok(operations.ok > 30, `only ${operations.ok} acknowledged operations`);
    assert.deepEqual(warnings, []);
  });

  it('is reported as invalid, with its protocol errors', async () => {
    const wrong = program(`{ type: 'echo_ok', echo: (console.log('debug'), 'no') }`);
    const { code, stdout, stderr } = await run(wrong, ['--workload', 'echo', '--node-count', '2']);
    assert.equal(code, 1, stdout + stderr);
    const { checkers, warnings } = JSON.parse(stdout) as Results;
    assert.equal(checkers['echoes']?.anomalies[0]?.kind, 'other-echo');
    assert.match(warnings.join('\n'), /stdout is not JSON; .* First example: n\d printed debug/);
  });

  itLong('may be a folder, and take arguments', async () => {
    const example = ['--submission', 'test/submissions/maelstrom-echo', '--faults', 'none'];
    // Its handlers share a variable, which shows as soon as two requests overlap.
    const contention = ['--nodes', '1', '--concurrency', '20', '--rate', '0'];
    const plan = ['--time-limit', '1', '--seed', '1', '--out', join(folder(), 'runs'), '--json'];
    const { code, stdout, stderr } = await runCommand([
      ...['jepsen', ...example, ...contention, ...plan],
      ...['--', '--mistake', 'shared'],
    ]);
    assert.equal(code, 1, stdout + stderr);
    assert.match(
      (JSON.parse(stdout) as Results).repro,
      /--submission \S+maelstrom-echo .* -- --mistake shared$/,
    );
  });

  it('gets no message log if that is turned off', async () => {
    const echo = program(`{ type: 'echo_ok', echo: body.echo }`);
    const env = { ...process.env, ORDEAL_MESSAGES_MIB: '0' };
    const { code, stderr } = await run(echo, ['--workload', 'echo', '--nodes', '1', '--faults', 'none'], env);
    assert.equal(code, 0, stderr);
    const isStored = (name: string): boolean => existsSync(join(folder(), 'runs', 'latest', name));
    assert.deepEqual(['history.jsonl', 'messages.jsonl'].map(isStored), [true, false]);
  });

  it('gets a message log on the same clock as the history, and a message diagram', async () => {
    const echo = program(`{ type: 'echo_ok', echo: body.echo }`);
    const { stdout, stderr } = await run(echo, ['--workload', 'echo', '--node-count', '2']);
    const { folder: made } = JSON.parse(stdout) as { readonly folder: string };
    const linesOf = (name: string): unknown[] =>
      readFileSync(join(made, name), 'utf8')
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line) as unknown);
    const requests = (linesOf('messages.jsonl') as MessageRecord[]).filter(({ from }) =>
      from.startsWith('c'),
    );
    const { operations } = historyDataOf(linesOf('history.jsonl') as Op[]);
    const unlogged = operations.filter(
      ({ operation, startNs, endNs }) =>
        !requests.some(
          ({ to, timeNs }) => to === operation.invocation.node && timeNs >= startNs && timeNs <= endNs,
        ),
    );
    assert.ok(operations.length > 0, stderr);
    assert.deepEqual(unlogged, []);
    assert.match(
      readFileSync(join(made, 'report.html'), 'utf8'),
      /<h2>The slowest successful operation took /,
    );
  });

  itLong('may be a script that opens its output by name', async () => {
    const echo = join(folder(), 'echo.cjs');
    writeFileSync(echo, program(`{ type: 'echo_ok', echo: body.echo }`));
    const script = `tee /dev/stderr | ${process.execPath} ${echo} > /dev/stdout\n`;
    const { code, stdout, stderr } = await run(script, ['--workload', 'echo', '--node-count', '2']);
    assert.equal(code, 0, stdout + stderr);
  });

  it('stops the run when every node crashes on the workload', async () => {
    const broadcast = program(`process.exit(7)`);
    const { code, stdout, stderr } = await run(broadcast, ['--workload', 'echo', '--node-count', '2']);
    assert.equal(code, 3, stderr);
    const { problem } = JSON.parse(stdout) as Results;
    assert.equal(problem?.kind, 'no-answer');
    assert.match(problem.explanation, /exited when it received a request \(n\d exited with code 7/);
    assert.match(problem.explanation, /does it implement the echo workload\?/);
  });

  it('must respond to init', async () => {
    const { code, stderr } = await run(`#!${process.execPath}\nprocess.exit(7);\n`, ['--workload', 'echo']);
    assert.equal(code, 3);
    assert.match(stderr, /exited with code 7 before responding to init/);
  });
});
