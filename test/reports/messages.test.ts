import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import type { Op } from '../../harness/contract/event.ts';
import { nodeId } from '../../harness/base/ids.ts';
import type { Json, JsonObject } from '../../harness/base/json.ts';
import { anomaliesOf, type FoundAnomaly } from '../../reports/data/anomalies.ts';
import { historyDataOf, type HistoryData } from '../../reports/data/view.ts';
import { MessageDiagram } from '../../reports/messages/diagram.tsx';
import { findLostUpdate } from '../../reports/messages/lostUpdate.ts';
import { selectTraced } from '../../reports/messages/selection.ts';
import { storyOf } from '../../reports/messages/story.ts';
import { traceOf, traceOfSlowest, type Trace } from '../../reports/messages/trace.ts';
import {
  bodyOf,
  carries,
  findIn,
  transitsOf,
  type FindMessages,
  type Transit,
} from '../../reports/messages/transit.ts';
import { en } from '../../reports/story/en.ts';
import { es } from '../../reports/story/es.ts';
import { describeViolation } from '../../reports/story/explanation.ts';

const ms = 1e6;

function operation(
  process: number,
  node: number,
  [startMs, endMs]: readonly [number, number],
  f: string,
  input: Json,
  output: Json = input,
): Omit<Op, 'index'>[] {
  const common = { process, f, key: 'set', node: nodeId(node) };
  return [
    { ...common, timeNs: startMs * ms, type: 'invoke', value: input },
    { ...common, timeNs: endMs * ms, type: 'ok', value: output },
  ];
}

function nemesis(timeMs: number, f: string, nodes: readonly string[]): Omit<Op, 'index'> {
  return { process: 'nemesis', f, timeNs: timeMs * ms, type: 'info', value: { entry: 0, nodes } };
}

function historyData(events: readonly Omit<Op, 'index'>[]): HistoryData {
  const history = events.toSorted((a, b) => a.timeNs - b.timeNs).map((event, index) => ({ index, ...event }));
  return historyDataOf(history);
}

function line(
  from: string,
  to: string,
  [sentMs, timeMs]: readonly [number, number],
  body: JsonObject,
  fate: MessageRecord['fate'] = 'arrived',
): MessageRecord {
  const message = { src: from, dest: to, body };
  return { from, to, sentNs: sentMs * ms, timeNs: timeMs * ms, fate, message };
}

/** 7 is added at n1, but the final read at n3 lacks it. */
const lost = [
  ...operation(1, 1, [100, 104], 'add', 7),
  ...operation(2, 1, [900, 905], 'read', null, [6, 7]),
  ...operation(3, 3, [910, 915], 'read', null, [6]),
];
const answered = line('n3', 'c9', [914, 914], { type: 'read_ok', messages: [6] });
const toN2 = line('n1', 'n2', [101, 102], { type: 'broadcast', message: 7 });
const toN3 = line('n1', 'n3', [101.5, 102.5], { type: 'broadcast', message: 7 }, 'dropped');

function divergence(view: HistoryData, messages?: FindMessages): FoundAnomaly {
  const reads = view.operations.filter(({ operation: { invocation } }) => invocation.f === 'read');
  const anomaly = {
    kind: 'diverged',
    key: 'set',
    ops: reads.map(({ index }) => index),
    explanation: 'they do not agree',
  };
  const checkers = { convergence: { valid: false, anomalies: [anomaly], stats: {} } as const };
  const guarantee = { claimed: ['convergence'], judged: ['convergence'] } as const;
  const [found] = anomaliesOf({ ...view, messages, results: { checkers, guarantee } });
  assert.ok(found);
  return found;
}

function traced(view: HistoryData, find: FindMessages): Trace {
  return traceOf(divergence(view), { ...view, find });
}

/** The sentence that the messages add to the explanation. */
function findingFor(
  events: readonly Omit<Op, 'index'>[],
  lines: readonly MessageRecord[],
  language = en,
): string | undefined {
  const sentences = describeViolation(language, divergence(historyData(events), findIn(lines))).split(
    /(?<=\.) /,
  );
  return sentences.find((sentence) => /^(Add|La operación add) 7/.test(sentence));
}

describe('the messages around a violation', () => {
  it('are laid out as in the golden file', () => {
    const view = historyData([
      ...lost,
      nemesis(50, 'start-partition', ['n3']),
      nemesis(400, 'stop-partition', ['n3']),
    ]);
    const find = findIn([toN2, toN3, answered]);
    const trace = traced(view, find);
    const { lanes, steps } = storyOf(
      { ...view, find, history: [], results: {} },
      selectTraced(trace, find),
      trace,
    );
    const text = [
      lanes.join(', ').trim(),
      ...steps.map(({ kind, timeNs, arrow, label, aside }) =>
        [`${timeNs / ms} ms`, kind, arrow && `${arrow.from} → ${arrow.to.trim()}`.trim(), label, aside]
          .join(' | ')
          .trim(),
      ),
    ].join('\n');
    const file = new URL('golden/messages.txt', import.meta.url);
    if (process.env['REWRITE'] === '1') writeFileSync(file, `${text}\n`);
    assert.equal(`${text}\n`, readFileSync(file, 'utf8'));
  });

  it('end a kill for each node when that node runs again', () => {
    const ready = { ...nemesis(950, 'node-ready', []), value: { node: 'n2' } };
    const view = historyData([
      ...operation(0, 1, [10, 20], 'add', 7),
      nemesis(100, 'start-kill', ['n1', 'n2']),
      nemesis(200, 'stop-kill', ['n1', 'n2']),
      ...operation(0, 1, [300, 310], 'read', null, []),
      ready,
      ...operation(0, 2, [960, 970], 'read', null, []),
    ]);
    const operations = new Map(view.operations.map((one) => [one, 0]));
    const selection = { operations, deliveries: [], omitted: 0, key: 'set', endNs: view.endNs };
    const story = storyOf({ ...view, find: findIn([]), history: [], results: {} }, selection, {});
    const ends = story.steps.filter(({ label }) => label === 'kill ends');
    assert.deepEqual(
      ends.map(({ timeNs, aside }) => `${aside} at ${timeNs / ms}`),
      ['n1 at 200', 'n2 at 950'],
    );
    const rows = renderToString(h(MessageDiagram, { story, notes: [], faults: new Map() })).split(
      'class="row',
    );
    const shaded = rows.slice(1).map((row) => row.match(/class="hit"/g)?.length ?? 0);
    assert.deepEqual(shaded, [0, 0, 2, 1, 1, 1, 0, 0, 0]);
  });

  it('explain how the value was lost', () => {
    const arrived = { ...toN3, fate: 'arrived' } as const;
    const again = { ...arrived, sentNs: 500 * ms, timeNs: 501 * ms };
    const late = { ...arrived, timeNs: 912 * ms };
    const notInTime = 'it was sent to n3, but did not arrive before the read';
    for (const [lines, expected] of [
      [[toN2, toN3], `reached n2; ${notInTime}`],
      [[toN3], `reached no other node before the read began; ${notInTime}`],
      [[], 'reached no other node before the read began'],
      [[toN2], 'reached n2; no node sent it to n3 before the read'],
      [[toN2, late], 'reached n2; n3 received it only during the read'],
      [[arrived], 'reached n3'],
      [[arrived, again], 'reached n3; n3 received it more than once'],
    ] as const)
      assert.equal(findingFor(lost, [...lines, answered]), `Add 7 at n1 ${expected}.`);
    const killed = [...lost, nemesis(200, 'start-kill', ['n3']), nemesis(300, 'stop-kill', ['n3'])];
    assert.equal(findingFor(killed, [arrived, answered]), 'Add 7 at n1 reached n3; n3 then went down.');
    assert.equal(findingFor(killed, [arrived, again, answered]), 'Add 7 at n1 reached n3.');
    assert.equal(
      findingFor(lost, [toN2, toN3, answered], es),
      'La operación add 7 en n1 llegó a n2; se envió a n3, pero no llegó antes de la lectura.',
    );
  });

  it('contradict a missing retransmission if the value was sent after the fault', () => {
    const view = historyData([
      ...lost,
      nemesis(50, 'start-pause', ['n3']),
      nemesis(400, 'stop-pause', ['n3']),
    ]);
    const causeWith = (...lines: readonly MessageRecord[]): string | undefined =>
      divergence(view, findIn([toN2, toN3, ...lines, answered])).diagnosis.cause;
    const sync = line('n1', 'n3', [800, 801], { type: 'sync', seen: [6, 7] });
    assert.equal(causeWith(), 'no-retransmission');
    assert.equal(causeWith(sync), undefined);
    assert.equal(causeWith({ ...sync, fate: 'dropped' }), undefined);
    assert.equal(causeWith({ ...sync, message: { type: '57 bytes' } }), undefined);
  });

  it('rule out a fault if the value reached the node that lacks it', () => {
    const partition = [nemesis(50, 'start-partition', ['n3']), nemesis(400, 'stop-partition', ['n3'])];
    const faultWith = (...lines: readonly MessageRecord[]): string | undefined =>
      divergence(historyData([...lost, ...partition]), findIn([toN2, ...lines, answered])).diagnosis.fault
        ?.band.fault;
    assert.equal(faultWith(toN3), 'partition');
    assert.equal(faultWith(line('n1', 'n3', [800, 801], { type: 'sync', seen: [6, 7] })), undefined);
  });

  it('rule out a pause, and a missing retransmission, if the value was never sent', () => {
    const blamedWith = (
      fault: string,
      node: string,
      ...lines: readonly MessageRecord[]
    ): readonly unknown[] => {
      const events = [...lost, nemesis(50, `start-${fault}`, [node]), nemesis(102, `stop-${fault}`, [node])];
      const { diagnosis } = divergence(historyData(events), findIn([...lines, answered]));
      return [diagnosis.fault?.band.fault, diagnosis.cause];
    };
    assert.deepEqual(blamedWith('pause', 'n1'), [undefined, undefined]);
    assert.deepEqual(blamedWith('pause', 'n1', toN3), ['pause', 'no-retransmission']);
    // The log does not show an attempt to connect to a node that is down.
    assert.deepEqual(blamedWith('kill', 'n3'), ['kill', 'no-retransmission']);
  });

  it('are not counted when they bring a value back to its writer', () => {
    const events = [...operation(1, 3, [100, 104], 'add', 7), ...lost.slice(2)];
    const body = { type: 'broadcast', message: 7 };
    const echoes = [200, 300].map((atMs) => line('n1', 'n3', [atMs, atMs + 1], body));
    assert.equal(
      findingFor(events, [line('n3', 'n1', [101, 102], body), ...echoes, answered]),
      'Add 7 at n3 reached n1.',
    );
  });

  it('show that no message crossed a link, if the log is complete', () => {
    const causeWith = (isComplete: boolean, ...lines: readonly MessageRecord[]): string | undefined =>
      divergence(
        historyData(lost),
        Object.assign(findIn([...lines, answered]), { isComplete: () => isComplete }),
      ).diagnosis.cause;
    assert.equal(causeWith(true), 'no-messages');
    assert.notEqual(causeWith(true, toN3), 'no-messages');
    assert.notEqual(causeWith(false), 'no-messages');
  });

  it('show that a service returned a stale value', () => {
    const write = line('n1', 'seq-kv', [101, 102], { type: 'write', key: 'all', value: [6, 7], msg_id: 1 });
    const read = line('n3', 'seq-kv', [911, 912], { type: 'read', key: 'all', msg_id: 2 });
    const reply = line('seq-kv', 'n3', [912, 913], { type: 'read_ok', value: [6], in_reply_to: 2 });
    assert.match(
      findingFor(lost, [write, read, reply, answered]) ?? '',
      /^Add 7 at n1 reached seq-kv; the read got an earlier state from seq-kv, which is allowed/,
    );
  });

  it('are those on a storage key that several operations accessed', () => {
    const view = historyData(lost);
    const request = (node: string, atMs: number, id: number, body: JsonObject): readonly MessageRecord[] => [
      line(node, 'lin-kv', [atMs, atMs + 0.1], { msg_id: id, ...body }),
      line('lin-kv', node, [atMs + 0.1, atMs + 1], { type: 'ok', in_reply_to: id }),
    ];
    const lines = [
      ...request('n1', 101, 1, { type: 'write', key: 'set', value: 1 }),
      ...request('n1', 102, 2, { type: 'write', key: 'clock', value: 1 }),
      ...request('n3', 911, 1, { type: 'read', key: 'other' }),
      ...request('n3', 913, 2, { type: 'read', key: 'set' }),
    ];
    const keys = traced(view, findIn(lines)).transits.flatMap((transit) => bodyOf(transit)['key'] ?? []);
    assert.deepEqual(keys, ['set', 'set']);
  });

  it('give no explanation that the log cannot prove', () => {
    // The log was truncated before the response.
    assert.equal(findingFor(lost, [toN2, toN3]), 'Add 7 at n1 reached n2.');
    assert.equal(findingFor(lost, [toN3]), undefined);
    // The middle of a long message is not logged.
    const cut = { ...line('n2', 'n3', [200, 201], {}), message: '{"seen":[1,2 … 9,10]}' };
    for (const hiding of [
      cut,
      { ...cut, message: { type: '57 bytes' } },
      line('n2', 'n3', [200, 201], { text: '6,7' }),
    ])
      assert.equal(findingFor(lost, [toN2, toN3, hiding, answered]), 'Add 7 at n1 reached n2.');
    // No value was ever recognised in these messages.
    assert.equal(findingFor(lost, [line('n1', 'n3', [200, 201], { packed: 'Bw==' }), answered]), undefined);
    // This 7 is older than the addition, so it is some other number.
    assert.equal(findingFor(lost, [line('n2', 'n3', [50, 51], { ports: [7] }), toN2, answered]), undefined);
  });
});

describe('a lost update', () => {
  const events = [
    ...operation(1, 1, [10, 40], 'add', 2),
    ...operation(2, 2, [11, 50], 'add', 5),
    ...operation(3, 3, [90, 95], 'read', null, 5),
  ];
  const { operations } = historyData(events);
  const request = (node: string, atMs: number, body: JsonObject): MessageRecord =>
    line(node, 'seq-kv', [atMs, atMs + 1], { key: 'sum', ...body });
  const lines = [
    request('n1', 15, { type: 'read' }),
    request('n2', 20, { type: 'read' }),
    request('n1', 30, { type: 'write', value: 2 }),
    request('n2', 45, { type: 'write', value: 5 }),
  ];

  it('is found, along with the addition that overwrote it', () => {
    const found = findLostUpdate(operations, findIn(lines));
    assert.deepEqual(
      [found?.lost, found?.by].map((one) => one?.operation.invocation.value),
      [2, 5],
    );
    assert.deepEqual(
      found?.requests.map(({ from, message }) => [from, bodyOf({ message } as Transit)['type']]),
      [
        ['n2', 'read'],
        ['n1', 'write'],
        ['n2', 'write'],
      ],
    );
  });

  it('is not reported if the node read again, or the second sum includes the first', () => {
    const again = request('n2', 35, { type: 'read' });
    assert.equal(findLostUpdate(operations, findIn([...lines, again])), undefined);
    const larger = request('n2', 45, { type: 'write', value: 7 });
    assert.equal(findLostUpdate(operations, findIn([...lines.slice(0, 3), larger])), undefined);
  });
});

describe('a message', () => {
  const holds = (body: JsonObject, key?: string): boolean =>
    transitsOf([line('n1', 'n2', [1, 2], body)]).some((transit) => carries(transit, { value: 5, key }));

  it('carries a value in its body, but not in its message ids', () => {
    assert.ok(holds({ type: 'gossip', seen: [3, [5]] }));
    assert.ok(!holds({ type: 'gossip', term: 5, clock: [5, 0], attempt: 5, seen: [] }));
    assert.ok(!holds({ type: 'gossip', msg_id: 5, in_reply_to: 5, seen: [55] }));
  });

  it('carries the value of a key that is its sibling or its field name', () => {
    for (const body of [{ key: 1, value: 5 }, { ops: [['w', 1, 5]] }, { store: { 1: { value: 5 } } }])
      assert.ok(holds(body, 'k1'), JSON.stringify(body));
    for (const body of [
      { key: 2, value: 5 },
      { term: 1, index: 5 },
      { key: 1, value: 4, version: 5 },
      { store: { 1: { value: 4, version: 5, clock: { n1: 5 } }, 2: { value: 5 } } },
      { clock: { 1: 5 } },
    ])
      assert.ok(!holds(body, 'k1'), JSON.stringify(body));
  });

  it('carries the value of a key in an HTTP body or URL', () => {
    const holdsOverHttp = (message: JsonObject): boolean =>
      transitsOf([{ ...toN2, message }]).some((transit) => carries(transit, { value: 5, key: 'k1' }));
    assert.ok(holdsOverHttp({ type: 'POST /sync', body: { k1: { value: 5, vector_clock: { 1: 2 } } } }));
    assert.ok(holdsOverHttp({ type: 'PUT /store/k1', body: { value: 5 } }));
    assert.ok(holdsOverHttp({ type: 'POST /store?key=k1&value=5' }));
    assert.ok(holdsOverHttp({ type: 'HTTP 200', request: 'GET /load/k1', body: { value: 5 } }));
    assert.ok(!holdsOverHttp({ type: 'POST /sync', body: { seen: { 1: 5 } } }));
    assert.ok(!holdsOverHttp({ type: 'POST /sync', body: { k1: [4, 5] } }));
    assert.ok(!holdsOverHttp({ type: 'PUT /store/k10', body: { value: 5 } }));
  });

  it('is distinct from another that was sent at the same instant', () =>
    assert.equal(transitsOf([toN2, line('n1', 'n2', [101, 102], { type: 'heartbeat' })]).length, 2));

  it('counts once if it was held and then delivered', () => {
    const held = line('n1', 'n2', [1, 2], {}, 'held');
    const [transit, ...others] = transitsOf([held, { ...held, fate: 'arrived', timeNs: 9 * ms }]);
    assert.deepEqual(others, []);
    assert.deepEqual([transit?.stoppedNs, transit?.arrivalsNs], [2 * ms, [9 * ms]]);
  });
});

describe('the slowest operation', () => {
  it('is shown with the requests that its node waited for', () => {
    const view = historyData([
      ...operation(1, 1, [10, 12], 'read', null, []),
      ...operation(2, 2, [20, 90], 'read', null, []),
    ]);
    const asked = line('n2', 'seq-kv', [21, 22], { type: 'read', key: 'sum', msg_id: 0 });
    const reply = line('seq-kv', 'n2', [22, 88], { type: 'read_ok', value: 3, in_reply_to: 0 });
    const other = line('n2', 'n1', [30, 31], { type: 'gossip' });
    const trace = traceOfSlowest({ ...view, find: findIn([asked, reply, other]) });
    assert.deepEqual(
      trace?.transits.map(({ to }) => to),
      ['seq-kv', 'n2'],
    );
  });

  it('is shown with the messages that led to its response, if requests have no ids', () => {
    const view = historyData(operation(1, 1, [10, 90], 'read', null, []));
    const lines = [
      line('n2', 'n3', [5, 20], { type: 'older' }),
      line('n1', 'n2', [12, 14], { type: 'forward' }),
      line('n2', 'n3', [20, 25], { type: 'append' }),
      line('n3', 'n2', [30, 60], { type: 'appended' }),
      line('n2', 'n1', [70, 80], { type: 'done' }),
      line('n3', 'n1', [40, 50], { type: 'heartbeat' }),
    ];
    const trace = traceOfSlowest({ ...view, find: findIn(lines) });
    const types = trace?.transits.map((transit) => bodyOf(transit)['type']);
    assert.deepEqual(types, ['forward', 'append', 'appended', 'done']);
  });
});
