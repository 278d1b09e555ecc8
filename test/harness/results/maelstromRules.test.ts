import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { message } from '../../../harness/contract/messages/index.ts';
import type { Recorded } from '../../../harness/contract/recorded.ts';
import type { Results } from '../../../harness/contract/results.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import { planTest } from '../../../harness/engine/planTest.ts';
import { judge } from '../../../harness/results/judge.ts';

interface Call {
  readonly f: string;
  readonly input?: Json;
  readonly output?: Json;
  readonly node?: number;
  readonly error?: string;
  /** The pause before it. */
  readonly afterSeconds?: number;
}

/** One operation after another, each by a process of its own. */
function historyOf(key: string | undefined, calls: readonly Call[]): readonly Op[] {
  let timeNs = 0;
  return calls.flatMap(
    ({ f, input = null, output = input, node = 0, error, afterSeconds = 0.1 }, process): Op[] => {
      timeNs += afterSeconds * 1e9;
      const shared = { timeNs, process, f, node: nodeId(node), ...(key !== undefined && { key }) };
      const ending = error === undefined ? { type: 'ok' as const } : { type: 'info' as const, error };
      return [
        { ...shared, index: 2 * process, type: 'invoke', value: input },
        { ...shared, index: 2 * process + 1, value: output, ...ending },
      ];
    },
  );
}

async function judged(
  settings: RunSettings,
  history: readonly Op[],
  rest: Partial<Recorded> = {},
): Promise<Results> {
  const plan = await planTest({
    maelstrom: 'true',
    seed: 1,
    faults: 'none',
    timeLimit: 1,
    nodes: 2,
    ...settings,
  });
  return judge(plan, { history, failure: null, ...rest }, { budget: nodeBudget(100_000) });
}

const kindOf = ({ internalFailure }: Results): string | undefined => internalFailure?.kind;
const warningsOf = ({ warnings }: Results): string => warnings.join('\n');

describe("Maelstrom's rule for echoes", () => {
  const echoes = (error: string): readonly Op[] =>
    historyOf(undefined, [
      { f: 'echo', input: 'a' },
      { f: 'echo', input: 'b', node: 1 },
      { f: 'echo', input: 'c', error },
    ]);

  it('fails a challenge for one error, and otherwise warns', async () => {
    const failed = await judged({ challenge: '1' }, echoes('500 crash: oh'));
    assert.deepEqual([failed.valid, kindOf(failed)], [false, 'failed-echo']);
    assert.match(failed.reasons[0]!, /1 of 3 did not. First, n0 was sent "c", which ended in: crash: oh/);
    const warned = await judged({ workload: 'echo' }, echoes('500 crash: oh'));
    assert.equal(kindOf(warned), undefined);
    assert.match(warningsOf(warned), /Maelstrom requires every echo/);
  });

  it('excuses a timeout only if nodes were paused or the run was interrupted', async () => {
    const history = echoes('timeout');
    assert.equal(kindOf(await judged({ challenge: '1' }, history)), 'failed-echo');
    assert.equal(
      kindOf(await judged({ challenge: '1', faults: 'pause', timeLimit: 30 }, history)),
      undefined,
    );
    assert.equal(kindOf(await judged({ challenge: '1' }, history, { interrupted: true })), undefined);
  });
});

describe("Maelstrom's rule for messages", () => {
  it('fails only a challenge, and only for what Maelstrom rejects', async () => {
    const history = historyOf(undefined, [{ f: 'echo', input: 'a' }]);
    const found = { what: 'no src', count: 1, first: '{}' };
    const rejected = { warnings: [message('maelstrom.rejects', { node: 'n0', ...found })] };
    const ignored = { warnings: [message('bad-messages', found)] };
    assert.equal(kindOf(await judged({ challenge: '1' }, history, rejected)), 'malformed-message');
    assert.equal(kindOf(await judged({ workload: 'echo' }, history, rejected)), undefined);
    assert.equal(kindOf(await judged({ challenge: '1' }, history, ignored)), undefined);
  });

  it('spares some responses, unless the challenge needs every operation to succeed', async () => {
    const rest = {
      warnings: [message('maelstrom.discards', { node: 'n0', what: 'a', count: 1, first: '{}' })],
    };
    for (const challenge of ['1', '2', '6a'])
      assert.equal(kindOf(await judged({ challenge }, [], rest)), 'malformed-message', challenge);
    for (const challenge of ['3b', '4', '5a'])
      assert.equal(kindOf(await judged({ challenge }, [], rest)), undefined, challenge);
  });
});

describe("Maelstrom's rule for final reads", () => {
  /** n1 returns `first` once, and then both nodes return `last`. */
  const reads = (first: Json, last: Json, afterSeconds = 11): readonly Call[] => [
    { f: 'read', output: last, afterSeconds },
    { f: 'read', output: first, node: 1 },
    ...[0, 1, 0, 1].map((node) => ({ f: 'read', output: last, node })),
  ];
  const counter = (...calls: Call[]): Promise<Results> =>
    judged({ challenge: '4' }, historyOf('counter', [{ f: 'add', input: 3 }, ...calls]));

  it('fails a counter whose first read after the wait is stale, although it converges', async () => {
    const results = await counter(...reads(0, 3));
    assert.equal(results.checkers['convergence']?.valid, true);
    assert.deepEqual([kindOf(results), results.internalFailure?.node], ['stale-final-read', 'n1']);
  });

  it('does not apply to a run that did not wait', async () => {
    assert.equal(kindOf(await counter(...reads(0, 3, 3))), undefined);
  });

  it('accepts a sum with or without an addition of unknown outcome, but none between', async () => {
    const unknown = { f: 'add', input: 2, error: 'timeout' };
    assert.equal(kindOf(await counter(unknown, ...reads(3, 5))), undefined);
    assert.equal(kindOf(await counter(unknown, ...reads(4, 5))), 'stale-final-read');
  });

  it('fails a broadcast whose first read after the wait lacks a value', async () => {
    const broadcast = (first: Json): Promise<Results> =>
      judged({ challenge: '3b' }, historyOf('set', [{ f: 'add', input: 0 }, ...reads(first, [0])]));
    assert.equal(kindOf(await broadcast([])), 'stale-final-read');
    assert.equal((await broadcast([0])).valid, true);
  });

  it('says that Maelstrom may miss a value that only some nodes lack', async () => {
    const warningsAfter = async (ofFirstNode: Json): Promise<string> => {
      const firstRead = { f: 'read', output: ofFirstNode, afterSeconds: 11 };
      const calls = [{ f: 'add', input: 0 }, firstRead, ...reads([], [0]).slice(1)];
      return warningsOf(await judged({ challenge: '3b' }, historyOf('set', calls)));
    };
    assert.match(
      await warningsAfter([0]),
      /Maelstrom may pass this program: .* 1 of 2 nodes had every value/,
    );
    assert.doesNotMatch(await warningsAfter([]), /Maelstrom may pass/);
  });

  it('gives no time of convergence, which the wait hides', async () => {
    const convergedMs = async (afterSeconds: number): Promise<unknown> => {
      const healed: Op = { index: 0, timeNs: 0, process: 'nemesis', type: 'info', f: 'heal', value: {} };
      const operations = historyOf('counter', [{ f: 'add', input: 3 }, ...reads(3, 3, afterSeconds)]);
      const history = [healed, ...operations].map((op, index) => ({ ...op, index }));
      return (await judged({ challenge: '4' }, history)).figures?.convergedMs;
    };
    assert.deepEqual([await convergedMs(11), await convergedMs(3)], [null, 3100]);
  });

  it('is named if it holds and another check fails', async () => {
    const results = await counter(...reads(3, 3), ...reads(0, 0, 3));
    assert.equal(results.valid, false);
    assert.match(warningsOf(results), /Maelstrom may pass this program: it checks only that the final reads/);
  });
});

describe('a failed challenge', () => {
  it('says so if a node had more requests at a time than under Maelstrom', async () => {
    const inTurn = historyOf(undefined, [
      { f: 'echo', input: 'a', output: 'b' },
      { f: 'echo', input: 'b' },
    ]);
    const atOnce = [0, 2, 1, 3].map((from, index) => ({ ...inTurn[from]!, index, timeNs: index }));
    assert.match(warningsOf(await judged({ challenge: '1' }, atOnce)), /up to 2 requests.*--concurrency 1n/);
    assert.doesNotMatch(warningsOf(await judged({ challenge: '1' }, inTurn)), /--concurrency/);
  });
});

describe("the errors 20 and 22 of Maelstrom's lin-kv", () => {
  const afterWrite = (call: Call, ending: Partial<Op> = {}): Promise<Results> => {
    const history = historyOf('k0', [{ f: 'write', input: 1 }, call]);
    return judged({ workload: 'lin-kv' }, history.with(3, { ...history[3]!, ...ending }));
  };
  const warning = /Maelstrom may pass this program: it does not check whether an error 20 or 22 is true/;

  it('fail a run if they are false, with a warning', async () => {
    const refused: Partial<Op> = { type: 'fail', error: 'precondition-failed', refusal: 'unmet' };
    const cas = await afterWrite({ f: 'cas', input: [1, 2] }, refused);
    for (const results of [cas, await afterWrite({ f: 'read', output: null })]) {
      assert.equal(results.valid, false);
      assert.match(warningsOf(results), warning);
    }
  });

  it('are not mentioned if a value is wrong', async () => {
    const results = await afterWrite({ f: 'read', output: 2 });
    assert.equal(results.valid, false);
    assert.doesNotMatch(warningsOf(results), warning);
  });
});

describe('a wrong page of a log that the history does not hold', () => {
  it('fails the run, also without a challenge', async () => {
    const history = historyOf('k0', [
      { f: 'send', input: 10, output: 0 },
      { f: 'poll', input: 0, output: [[0, 10]] },
    ]);
    const page = { node: 'n0', log: '1', from: '0', returned: '[[1,5]]', known: '[[0,4],[1,5]]' };
    const warnings = [message('maelstrom.wrong-poll', page)];
    const results = await judged({ workload: 'kafka', nodes: 1 }, history, { warnings });
    assert.deepEqual([results.valid, kindOf(results), results.warnings.length], [false, 'wrong-poll', 0]);
  });
});

describe('the committed offsets of a Maelstrom log', () => {
  const offsets = [0, 1, 2, 3, 4, 5, 6];
  const log = (listed: (offset: number) => Json): Promise<Results> => {
    const calls = offsets.flatMap((offset): Call[] => [
      { f: 'send', input: offset + 10, output: offset },
      { f: 'commit', input: offset },
      { f: 'committed', output: listed(offset) },
    ]);
    const poll = { f: 'poll', input: 0, output: offsets.map((offset) => [offset, offset + 10]) };
    return judged({ workload: 'kafka', nodes: 1 }, historyOf('k0', [...calls, poll]));
  };

  it('get a warning if later commits never show', async () => {
    assert.match(warningsOf(await log(() => 0)), /commits seem to have no effect: 6 of 7 listings/);
    assert.doesNotMatch(warningsOf(await log((offset) => offset)), /commits seem/);
  });

  it('are not said to be 0 if the node left the log out', async () => {
    const results = await log((offset) => (offset === 6 ? null : offset));
    assert.match(results.reasons.join(), /returned no offset for that log, but/);
    assert.match(warningsOf(results), /Maelstrom may pass this program: it does not check committed offsets/);
  });
});
