/** The inputs that `npm run check` rejects, and its error messages. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkCommand } from '../../../../harness/cli/check/check.ts';
import { withLanguage } from '../../../../harness/cli/language.ts';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { check, fileIn, lines, stale, valid, rowOf } from './inProcess.ts';

describe('npm run check', () => {
  const folder = temporaryFolder();
  const file = (name: string, text: string): string => fileIn(folder(), name, text);

  it('checks the other files before it reports a rejected one', async () => {
    const written: string[] = [];
    const streams = { stdout: { write: (text: string) => written.push(text) }, stderr: { write: () => 0 } };
    const bad = file('bad.jsonl', '{}\n');
    const files = [
      join(folder(), 'none.jsonl'),
      file('a.jsonl', lines(valid)),
      bad,
      file('b.jsonl', lines(stale)),
    ];
    await assert.rejects(
      withLanguage(checkCommand(streams)).parseAsync([...files, '--json'], { from: 'user' }),
      (error) => {
        assert.ok(error instanceof UsageError);
        assert.match(error.message, /^.*none\.jsonl does not exist.*\n.*bad\.jsonl:1: invalid event/);
        return true;
      },
    );
    const rows = JSON.parse(written.join('')) as { readonly valid: boolean }[];
    assert.deepEqual(
      rows.map((row) => row.valid),
      [true, false],
    );
  });

  for (const [what, text] of [
    ['fields are missing', '{"index":0}\n{"index":1'],
    ['an event is not one', '{"type":"invoke"}\n'],
    ['it is binary', '\x00\x01\x02'],
    ['it is in another format', '[{:process 0'],
  ] as const)
    it(`rejects a file when ${what}, with its name and line`, async () => {
      const path = file('x.jsonl', text);
      await assert.rejects(check(path, '--spec', 'register'), (error: unknown) => {
        assert(error instanceof UsageError);
        assert(error.message.startsWith(`${path}:1: `), error.message);
        assert.match(error.message, /"type":"invoke"/);
        return true;
      });
    });

  it('identifies reports, results and other files that are not histories, and gives a hint', async () => {
    const page = { kind: 'an HTML page', text: '<!DOCTYPE html>\n<html lang="en">' };
    const results = {
      kind: 'the results of a run',
      text: '{\n "valid": true,\n "reasons": [], "model": "raft"}',
    };
    const config = {
      kind: 'the configuration of a run',
      text: '{"version":1,"nodes":3,"timeLimitSeconds":2}',
    };
    const schedule = {
      kind: 'a fault schedule',
      text: readFileSync('test/samples/primary-cut-off.json', 'utf8'),
    };
    const submission = {
      kind: 'a submission manifest',
      text: readFileSync('test/submissions/eventual-node/submission.json', 'utf8'),
    };
    for (const { kind, text } of [page, results, config, schedule, submission])
      await assert.rejects(check(file('a.json', text)), (error: Error) =>
        error.message.includes(`a.json:1: this is ${kind}, not a history; `),
      );
  });

  it('reads a history that starts like a manifest, a config or results', async () => {
    const history = [
      { client: 0, op: 'write', value: 1, start: 1, end: 2 },
      { client: 1, op: 'read', value: 1, start: 3, end: 4 },
    ];
    for (const beginning of [
      { model: 'raft', run: ['node', 'server.js'] },
      { config: { timeLimitSeconds: 5 } },
      { timeLimitSeconds: 5 },
      { valid: true, reasons: [] },
    ])
      assert.equal((await rowOf(file('a.json', JSON.stringify({ ...beginning, history })))).valid, true);
  });

  it('rejects operations and values that the spec does not have, with the line', async () => {
    const path = file('a.jsonl', lines(stale));
    await assert.rejects(
      check(path, '--spec', 'queue'),
      /a\.jsonl:1: queue has no operation 'write'; its operations are enqueue, dequeue/,
    );
    const odd = file('b.jsonl', lines(parseDrawing('p0  |- add 1 -|  |- add one -|').history));
    await assert.rejects(
      check(odd, '--spec', 'counter'),
      /b\.jsonl:3: counter: a counter value must be a number, not "one"/,
    );
    const answered = file('d.jsonl', lines(parseDrawing('p0  |- add 1 -|  |- read -> one -|').history));
    await assert.rejects(
      check(answered, '--spec', 'counter'),
      /d\.jsonl:4: counter: a counter value must be a number/,
    );
    const unknown = file('c.jsonl', lines(parseDrawing('p0  |- fly -|').history));
    await assert.rejects(check(unknown), /no spec has all of these operations: fly/);
    const keysOfRedis = 'op,key,value,start,end\nSET,x,1,1,2\nGET,x,1,3,4\nINCR,hits,1,5,6\n';
    await assert.rejects(
      check(file('e.csv', keysOfRedis)),
      /all of these operations: .*incr.* file for each kind/,
    );
  });

  it('suggests json.dumps for printed Python dicts', async () => {
    const events = "{'process': 0, 'type': 'invoke', 'f': 'write', 'value': 1}\n";
    for (const text of [events, `[${events}]`])
      await assert.rejects(check(file('a.jsonl', text)), /a\.jsonl:1: expected JSON, .*json\.dumps\(event\)/);
  });

  it('does not infer a register if reads return lists of separately written values', async () => {
    const path = file(
      'a.jsonl',
      lines(parseDrawing('p0  |- write 1 -|  |- write 2 -|  |- read -> [1,2] -|').history),
    );
    await assert.rejects(check(path), /reads return lists, but writes store single values.*--spec/);
    assert.equal((await check(path, '--spec', 'register')).exitCode, 1);
    const whole = file('b.jsonl', lines(parseDrawing('p0  |- write [1,2] -|  |- read -> [1,2] -|').history));
    assert.equal((await check(whole)).exitCode, 0);
  });

  it('rejects an initial value of the wrong type, or for a spec that always starts empty', async () => {
    for (const drawing of [
      '|- acquire a -> 1 -|',
      '|- generate -> 1 -|',
      '|- leader -> {"leader":"n1","term":1} -|',
    ]) {
      const path = file('a.jsonl', lines(parseDrawing(`p0  ${drawing}`).history));
      const flags = drawing.includes('acquire') ? ['--spec', 'fenced-lock'] : [];
      assert.equal((await check(path, ...flags)).exitCode, 0);
      await assert.rejects(
        check(path, ...flags, '--initial', '1'),
        /a\.jsonl: --initial: [a-z-]+ always starts empty and takes no initial value$/,
      );
    }
    const counted = file('b.jsonl', lines(parseDrawing('p0  |- add 1 -|  |- read -> 1 -|').history));
    await assert.rejects(
      check(counted, '--initial', 'many'),
      /b\.jsonl: --initial: invalid initial value for counter: a counter value must be a number, not "many"$/,
    );
  });

  it('rejects unknown names and missing files', async () => {
    const path = file('a.jsonl', lines(valid));
    await assert.rejects(
      check(path, '--spec', 'registr'),
      /unknown spec 'registr'\. Did you mean 'register'\?/,
    );
    await assert.rejects(check(path, '--format', 'edm'), /unknown format 'edm'/);
    await assert.rejects(check(path, '--guarantee', 'linear'), /unknown guarantee 'linear'/);
    for (const [name, level] of [
      ['causal', 'cc'],
      ['Causal memory', 'cm'],
      ['linearizability', 'linearizable'],
    ] as const)
      assert.match((await check(path, '--guarantee', name)).stdout, new RegExp(`^  ${level} holds`, 'm'));
    await assert.rejects(
      check(path, '--guarantee', 'mutual-exclusion', '--spec', 'register'),
      /register histories cannot be checked for mutual-exclusion; supported guarantees: .*linearizable/,
    );
    await assert.rejects(check(join(folder(), 'none.jsonl')), /none\.jsonl does not exist/);
    await assert.rejects(check('/dev/null'), /\/dev\/null is not a regular file/);
  });
});
