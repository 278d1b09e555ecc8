import assert from 'node:assert/strict';
import { summary } from '../../../harness/cli/summary.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { unknownReply } from '../../../harness/contract/operationError.ts';
import { replyPatternsIn } from '../../../harness/targets/submission/replyPatterns.ts';
import { heal, read, resultsOf, write, type Step } from './evidence/runs.ts';

interface Patterns {
  readonly written?: string;
  readonly found?: string;
  readonly missing?: string;
  readonly refused?: string;
}

function resultsWith(steps: readonly Step[], patterns?: Patterns): Results {
  const lists = Object.entries(patterns ?? {}).map(([kind, source]) => `  ${kind}: [/^${source}$/],`);
  const replyPatterns = replyPatternsIn('adapter.mjs', ['const replies = {', ...lists, '};'].join('\n'))!;
  const observed = { ordered: {}, applied: {}, linkMessages: 0, ...(patterns && { replyPatterns }) };
  const finals = steps
    .flat()
    .filter(({ type, f, key }) => type === 'ok' && f === 'read' && key !== 'x')
    .map(({ key, value }) => read(value, { key: key! }));
  return resultsOf([write(1), read(1), write(2), read(2), write(3), ...steps, heal, read(3), ...finals], {
    observed,
  });
}

const unknownRead = (reply: string): Step => read(null, { error: `503 ${unknownReply(reply)}` });

function unknownWrite(reply: string): Step {
  const [invocation, completion] = write(4, { error: `client error: ${unknownReply(reply)}` });
  return [
    { ...invocation!, process: 1 },
    { ...completion!, process: 1, type: 'info' },
  ];
}

describe('a reply that the adapter does not know', () => {
  const counted = { found: String.raw`VALUE <value> copies=3\n`, missing: String.raw`NOT_FOUND copies=3\n` };

  it('withholds the pass if it resembles a stale read, and names the line', () => {
    for (const [patterns, reply, line] of [
      [counted, 'VALUE 1 copies=1\n', 2],
      [counted, 'VALUE 2 from my own copy\n', 2],
      [counted, 'NOT_FOUND copies=1\n', 3],
      [{ found: String.raw`200 \{"by":"all","v":"<value>"\}` }, '200 {"by":"me","v":"1"}', 2],
      [{ found: '<value>' }, '2 (cached)', 2],
    ] as const) {
      const { valid, gaps, guarantee } = resultsWith([unknownRead(reply)], patterns);
      assert.deepEqual(
        [valid, gaps?.[0]?.code, gaps?.[0]?.owner],
        ['unknown', 'unread-replies', 'setup'],
        reply,
      );
      assert(gaps[0]!.text.includes(JSON.stringify(reply)));
      assert(gaps[0]!.text.endsWith(`adapter.mjs:${line}`));
      assert(!guarantee.held.includes('linearizable'));
    }
  });

  it("withholds it if the stale value is not in the last line of a client's output", () => {
    const error = `503 ${unknownReply('VALUE 1 copies=1\nBye\n', 'Bye')}`;
    assert.equal(resultsWith([read(null, { error })], counted).valid, 'unknown');
    assert.equal(unknownReply(`${'Menu\n'.repeat(50)}Bye\n`, 'Bye'), unknownReply('Bye'));
  });

  it('keeps the summary from counting stale reads, if it may hide one', () => {
    const figures = { convergedMs: null, lost: null, staleReads: { stale: 1, reads: 3 } };
    const summaryWith = (reply: string) =>
      summary({ ...resultsWith([unknownRead(reply)], counted), figures });
    assert.match(summaryWith('VALUE 3 copies=1\n'), /stale/);
    assert.doesNotMatch(summaryWith('VALUE 1 copies=1\n'), /stale/);
  });

  it('withholds it if it resembles the acknowledgement of a write that is lost', () => {
    for (const [written, reply] of [
      ['OK copies=3', 'OK copies=0'],
      ['OK', 'OK but only here'],
      [String.raw`\{"acks":3\}`, '{"acks":1}'],
    ] as const)
      assert.equal(resultsWith([unknownWrite(reply)], { written }).valid, 'unknown', reply);
  });

  it('only warns if it resembles a served reply, but hides nothing', () => {
    const { valid, warnings } = resultsWith([unknownRead('VALUE 3 copies=2\n')], counted);
    assert.equal(valid, true);
    assert.match(warnings.join(), /did not know 1 of the replies .*adapter\.mjs:2.*doctor DIR/);
  });

  it('is an ordinary error if it resembles no served reply', () => {
    const json = { found: String.raw`200 \{"ok":true,"v":<value>\}`, missing: String.raw`200 \{"v":null\}` };
    for (const [patterns, step] of [
      [counted, unknownRead('NOT_LEADER 2\n')],
      [counted, unknownRead('kein Quorum copies=1\n')],
      [{ found: '<value>' }, unknownRead('ask 2')],
      [json, unknownRead('200 {"ok":false,"v":1}')],
      [json, unknownRead('503 {"ok":true,"v":1}')],
      [json, unknownRead('503 {"v":null}')],
      [json, unknownRead('200 {"v":null,"why":"sin líder"}')],
      [{ written: 'OK copies=3' }, unknownWrite('NO copies=1')],
      [{ written: 'OK' }, unknownWrite('NOT OK')],
      [{ written: 'PUT <key>' }, unknownWrite('PUT x failed')],
      [{ written: String.raw`\{"code":0\}` }, unknownWrite('{"code":7}')],
      [{ written: String.raw`\{"re":"put"\}` }, unknownWrite('{"re":"put","why":"follower"}')],
    ] as const) {
      const { valid, warnings } = resultsWith([step], patterns);
      assert.deepEqual([valid, warnings], [true, []], step[1]!.error);
    }
  });

  it('is no cause for a warning if it is a known refusal, or empty', () => {
    const steps = [unknownRead('VALUE 1 copies=1'), unknownRead('')];
    const { valid, warnings } = resultsWith(steps, {
      found: 'VALUE <value> copies=3',
      refused: String.raw`VALUE \d+ copies=1`,
    });
    assert.deepEqual([valid, warnings], [true, []]);
  });
});

describe('a successful response without the result', () => {
  /** Each key is read after its second write, and the response has the number that `numberOf` gives for its first. */
  const stepsWith = (numberOf: (first: number) => number): readonly Step[] =>
    [10, 20, 30, 40, 50, 60].flatMap((first) => {
      const key = `k${first}`;
      const error = `200 without the result: {"other":${numberOf(first)}}`;
      const writes = [1, 2, first, first + 1].map((value) => write(value, { key }));
      return [...writes, read(null, { key, error }), read(first + 1, { key })];
    });

  it('withholds the pass if it holds old values of the keys, and names the field', () => {
    const { reasons } = resultsWith(stepsWith((first) => first));
    assert.match(reasons.join(), /\{"other":10\}.*"api\.operations\.read\.result"/);
  });

  it('does not if its numbers fit any key, as those of leaders do', () => {
    const { gaps } = resultsWith(stepsWith((first) => (first < 40 ? 1 : 2)));
    assert(gaps?.every(({ code }) => code !== 'unread-replies'));
  });
});
