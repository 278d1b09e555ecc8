import assert from 'node:assert/strict';
import { nodeId } from '../../harness/base/ids.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { anomaliesOf } from '../../reports/data/anomalies.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import { select } from '../../reports/messages/selection.ts';
import { storyOf, type Story } from '../../reports/messages/story.ts';
import type { FindMessages } from '../../reports/messages/transit.ts';

const ms = 1e6;
type Event = Omit<Op, 'index'>;

function operation(
  node: number,
  atMs: number,
  f: string,
  value: Json,
  key = 'k1',
  end: Partial<Op> = {},
): Event[] {
  const common = { process: node, f, key, node: nodeId(node) };
  return [
    { ...common, timeNs: atMs * ms, type: 'invoke', value: f === 'read' ? null : value },
    { ...common, timeNs: (atMs + 1) * ms, type: 'ok', value, ...end },
  ];
}

function sent(from: string, to: string, atMs: number, message: Json, tookMs = 1): MessageRecord {
  return { from, to, sentNs: atMs * ms, timeNs: (atMs + tookMs) * ms, fate: 'arrived', message };
}

function sync(from: string, to: string, atMs: number, value: number, tookMs?: number): MessageRecord {
  const body = { k0: { value: atMs }, k1: { value, clock: { [from]: 1 } } };
  return sent(from, to, atMs, { type: 'POST /sync', body }, tookMs);
}

/** n1 and n2 accept different values, and still differ in the final reads. */
function storyAbout(more: readonly Event[], messages: readonly MessageRecord[]): Story {
  const finalReads = [...operation(1, 9000, 'read', 7), ...operation(2, 9010, 'read', 8)];
  const history = [...operation(1, 10, 'write', 7), ...operation(2, 20, 'write', 8), ...more, ...finalReads]
    .sort((a, b) => a.timeNs - b.timeNs)
    .map((event, index) => ({ index, ...event }));
  const data = historyDataOf(history);
  const ops = data.operations.slice(-2).map(({ index }) => index);
  const anomalies = [{ kind: 'diverged', key: 'k1', ops, explanation: 'they do not agree' }];
  const checkers = { convergence: { valid: false, anomalies, stats: {} } as const };
  const guarantee = { claimed: ['convergence'], judged: ['convergence'] } as const;
  const [found] = anomaliesOf({ ...data, results: { checkers, guarantee } });
  const log = messages.toSorted((a, b) => a.timeNs - b.timeNs);
  const find: FindMessages = (fromNs, toNs, isWanted) =>
    log.filter((one) => one.timeNs >= fromNs && one.timeNs <= toNs && isWanted(JSON.stringify(one)));
  const run = { ...data, history, find, results: {} };
  return storyOf(run, select(run, found, undefined), {});
}

function labelsOf({ steps }: Story, kind: string): readonly string[] {
  return steps.filter((step) => step.kind === kind).map(({ label }) => label);
}

describe('the diagram of a short run', () => {
  it('leaves out probes and the replies to them, but not the replies to other requests', () => {
    const story = storyAbout(
      [],
      [
        sent('n1', 'n2', 100, { type: 'POST /get', body: { key: 'recovery-probe' } }),
        sent('n2', 'n1', 102, { type: 'HTTP 404', request: 'POST /get' }),
        sent('n1', 'n2', 200, { type: 'POST /get', body: { key: 'k1' } }),
        sent('n2', 'n1', 202, { type: 'HTTP 200', request: 'POST /get' }),
        sent('n1', 'n2', 300, { type: 'query', id: 4, key: 'recovery-probe' }),
        sent('n2', 'n1', 302, { type: 'version', id: 4 }),
        sent('n1', 'n2', 400, { type: 'POST /keep', body: { key: 'probe999999', value: 900_000 } }),
        sent('n2', 'n1', 402, { type: 'HTTP 204', request: 'POST /keep' }),
      ],
    );
    assert.deepEqual(labelsOf(story, 'message'), ['POST /get key: k1', 'HTTP 200']);
  });

  it('folds identical reads into the one that proves the violation, but not a different one', () => {
    const reads = [100, 200, 300].flatMap((atMs) => operation(1, atMs, 'read', atMs === 100 ? 8 : 7));
    const story = storyAbout(reads, []);
    assert.deepEqual(labelsOf(story, 'answer'), ['ok', 'ok', 'read → 8', 'read → 7', 'read → 8']);
    assert.match(
      story.steps.find(({ timeNs }) => timeNs === 9000 * ms)?.aside ?? '',
      /one of 3 identical reads/,
    );
  });

  it('has one lane for all clients, and gives the error of a write whose outcome is unknown', () => {
    const story = storyAbout(
      operation(1, 50, 'write', 9, 'k1', { type: 'info', error: 'HTTP 200 Done' }),
      [],
    );
    assert.equal(story.lanes.length, 3);
    assert.deepEqual(
      story.steps.filter(({ kind }) => kind === 'event').map(({ label, aside }) => [label, aside]),
      [['write 9 on k1: outcome unknown', 'process 1; HTTP 200 Done']],
    );
  });

  it('says that a message crossed another, and so is not a reaction to it', () => {
    const asidesWith = (sentMs: number): readonly string[] =>
      storyAbout([], [sync('n1', 'n2', 100, 7), sync('n2', 'n1', sentMs, 8, 5)])
        .steps.filter(({ kind }) => kind === 'message')
        .map(({ aside }) => aside);
    assert.deepEqual(asidesWith(99), ['', 'sent 5 ms earlier, before step 5']);
    assert.deepEqual(asidesWith(102), ['', '']);
  });
});

describe('the diagram of a long run', () => {
  it('shows what the messages said about the key, among thousands about other things', () => {
    const others = Array.from({ length: 60 }, (_, at) => operation(3, 30 + 5 * at, 'write', 100 + at, 'k0'));
    const noise = Array.from({ length: 4000 }, (_, at) =>
      sent('n3', 'n1', 30 + 2 * at, { type: 'POST /put', body: { key: 'k0', value: at } }),
    );
    const syncs = [1000, 2000, 3000].flatMap((atMs) => [
      sync('n1', 'n2', atMs, 7),
      sync('n2', 'n1', atMs + 9, 8),
    ]);
    const story = storyAbout(others.flat(), [...noise, ...syncs]);
    assert.deepEqual(labelsOf(story, 'message'), [
      '3 × POST /sync k1: {value: 7, clock: {n1: 1}}',
      '3 × POST /sync k1: {value: 8, clock: {n2: 1}}',
    ]);
    assert.deepEqual(labelsOf(story, 'request'), [
      'write 7 on k1',
      'write 8 on k1',
      'read on k1',
      'read on k1',
    ]);
  });
});

describe('the diagram of a redirected request', () => {
  const redirected = operation(1, 100, 'write', 9, 'k1', { node: nodeId(2), timeNs: 900 * ms });
  const arrowsWith = (log: readonly MessageRecord[]): readonly string[] =>
    storyAbout(redirected, log)
      .steps.filter(({ kind, label }) => kind === 'request' && label.startsWith('write 9'))
      .map(({ arrow, timeNs, aside }) => `${arrow?.to} at ${timeNs / ms}: ${aside}`);

  it('has the logged attempts, and no duplicate of an earlier request', () => {
    const put = (to: string, atMs: number, body: number): MessageRecord =>
      sent('c1', to, atMs, { type: 'PUT /k1', body }, 0);
    assert.deepEqual(
      arrowsWith([put('n1', 100, 9), put('n3', 300, 9), put('n2', 800, 9), put('n1', 900, 7)]),
      [
        'n1 at 100: process 1; attempt 1 of 3',
        'n3 at 300: process 1; attempt 2 of 3',
        'n2 at 800: process 1; attempt 3 of 3',
      ],
    );
  });

  it('has only the first attempt if the log has none', () =>
    assert.deepEqual(arrowsWith([]), ['n1 at 100: process 1; later retried at n2']));
});

describe('the diagram of a run with many operations and few messages', () => {
  it('shows a message that lacks the key if no other has it, since it may have erased the value', () => {
    const reads = Array.from({ length: 60 }, (_, at) => operation(3, 30 + 5 * at, 'read', null, 'k0'));
    const story = storyAbout(reads.flat(), [sent('n3', 'n1', 500, { type: 'PUT /store' })]);
    assert.deepEqual(labelsOf(story, 'message'), ['PUT /store']);
  });
});
