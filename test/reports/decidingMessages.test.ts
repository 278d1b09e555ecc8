import assert from 'node:assert/strict';
import type { Json } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { message } from '../../harness/contract/messages/index.ts';
import type { InternalFailure } from '../../harness/contract/results.ts';
import { decidingMessages } from '../../reports/messages/deciding.ts';
import { carries, findIn, transitsOf, type FindMessages } from '../../reports/messages/transit.ts';
import { es } from '../../reports/story/es.ts';
import { explain } from './explainDrawing.ts';

/** `link` is like `n1 n2`. A message takes a millisecond. */
function sent(link: string, seconds: number, content: Json): MessageRecord {
  const [from, to] = link.split(' ') as [string, string];
  const sentNs = Math.round(seconds * 1e9);
  return { from, to, sentNs, timeNs: sentNs + 1e6, fate: 'arrived', message: content };
}

function call(link: string, seconds: number, type: string, body: Json, reply: Json): MessageRecord[] {
  const back = link.split(' ').reverse().join(' ');
  return [
    sent(link, seconds, { type, body }),
    sent(back, seconds + 0.002, { type: `${type} OK`, request: type, body: reply }),
  ];
}

function linesOf(text: string | undefined): readonly string[] {
  return text?.trim().split('\n') ?? [];
}

function quoted(
  failure: Partial<InternalFailure>,
  find: FindMessages,
  language: Language = 'en',
): readonly string[] {
  const internalFailure = { kind: 'stall', node: 'n1', timeNs: 60e9, explanation: '', ...failure };
  const results = { guarantee: { claimed: [], judged: [] }, internalFailure };
  const run = {
    history: [],
    operations: [],
    bands: [],
    results,
    messages: Object.assign(find, { isComplete: find.isComplete ?? (() => true) }),
  };
  return linesOf(decidingMessages(run, undefined, language)?.text);
}

const vote = (link: string, seconds: number, term: number, granted: boolean): MessageRecord[] =>
  call(link, seconds, 'Vote', { term }, { granted });

describe('the messages that decided a stall', () => {
  it('are the votes of the failed election, and the calls that were repeated since', () => {
    const retries = [10, 20, 30].flatMap((at) => call('n4 n1', at, 'Write', {}, { error: 'no leader' }));
    const refused = { ...sent('n1 n2', 40, { type: 'connection refused' }), fate: 'dropped' } as const;
    const find = findIn([
      ...vote('n1 n3', 1, 2, false),
      ...retries,
      refused,
      sent('n1 n2', 41, { type: '56 bytes' }),
    ]);
    assert.deepEqual(quoted({}, find), [
      '1.000 s  n1 → n3: Vote {"term":2}; reply: OK {"granted":false}',
      '10.000 s  n4 → n1: Write; reply: OK {"error":"no leader"} (at least 3 times until 30.000 s)',
    ]);
    assert.match(
      quoted({}, find, 'es')[1]!,
      /^10,000 s .*; respuesta: .* \(al menos 3 veces hasta los 30,000 s\)$/,
    );
  });

  it('say that a reply was lost, late or never sent', () => {
    const [request, reply] = call('n1 n2', 1, 'Sync', [1], []) as [MessageRecord, MessageRecord];
    const first = (...records: MessageRecord[]): string => quoted({}, findIn(records))[0]!;
    assert.match(first(request, { ...reply, fate: 'dropped' }), /reply: OK \[\] \(did not arrive\)$/);
    assert.match(first(request, { ...reply, timeNs: 3e9 }), /reply: OK \[\] \(arrived at 3\.000 s\)$/);
    assert.match(first(request, ...call('n1 n3', 5, 'Sync', [1], [])), /\[1\]; no reply within a second$/);
    assert.match(first(request, sent('n1 n3', 5, request.message)), /Sync \[1\]$/);
  });

  it('do not guess which of two requests a reply answers', () => {
    const lines = quoted(
      {},
      findIn([sent('n1 n2', 1, { type: 'Sync', body: 'a' }), ...call('n1 n2', 2, 'Sync', 'b', 'c')]),
    );
    assert.equal(lines.at(-1), '2.002 s  n2 → n1: OK "c"');
    assert.doesNotMatch(lines.join(), /reply/);
  });

  it('do not pair a reply whose request may be missing from the log', () => {
    const [request, reply] = call('n1 n2', 2, 'Sync', 'b', 'to a') as [MessageRecord, MessageRecord];
    const [, own] = call('n1 n2', 2.1, 'Sync', 'b', 'to b');
    assert.doesNotMatch(quoted({}, findIn([request, reply, own!])).join(), /reply/);
    assert.deepEqual(quoted({}, Object.assign(findIn([request, reply]), { isComplete: () => false })), [
      '2.000 s  n1 → n2: Sync "b"',
      '2.002 s  n2 → n1: OK "to a"',
    ]);
  });

  it('do not call a reply lost that was held back', () => {
    const [request, reply] = call('n1 n2', 1, 'Sync', [1], []) as [MessageRecord, MessageRecord];
    const held = [request, { ...reply, fate: 'held' } as const];
    assert.match(quoted({}, findIn(held))[0]!, /\(held back\)$/);
    assert.match(quoted({}, findIn([...held, { ...reply, timeNs: 70e9 }]))[0]!, /\(arrived at 70\.000 s\)$/);
  });

  it('end with the last line of a burst that is too long for one search', () => {
    const burst = Array.from({ length: 7000 }, (_, at) => sent('n1 n2', 1 + at / 1e4, { type: 'Ping', at }));
    const find: FindMessages = (...query) => findIn(burst)(...query).slice(0, 6500);
    assert.deepEqual(quoted({}, find), ['1.700 s  n1 → n2: Ping {"at":6999}']);
  });

  it('are found in a long log by parsing only its end', () => {
    let parsed = 0;
    const find: FindMessages = (fromNs, toNs, isWanted) => {
      const first = Math.ceil(fromNs / 1e6);
      const times = Array.from(
        { length: Math.floor(toNs / 1e6) - first + 1 },
        (_, at) => (first + at) / 1000,
      );
      const found = isWanted('"message":{"type":"Ping"}') ? times : [];
      parsed += found.length;
      return found.map((seconds) => sent('n1 n2', seconds, { type: 'Ping' }));
    };
    assert.equal(quoted({ timeNs: 100e9 }, find).length, 1);
    assert.ok(parsed < 20_000, String(parsed));
  });

  it("cannot move a terminal's cursor, or fill its screen", () => {
    const [line] = quoted({}, findIn([sent('n1 n2', 1, { type: '\u001B[2J', body: '\u202E'.repeat(9000) })]));
    assert.ok(!line!.includes('\u001B') && !line!.includes('\u202E') && line!.length < 300, line);
  });
});

describe('the messages that broke an invariant', () => {
  it('are both votes of a double vote, and not those of earlier terms', () => {
    const records = [
      ...vote('n1 n3', 1, 1, true),
      ...vote('n1 n3', 2, 2, true),
      ...vote('n2 n3', 3, 2, true),
    ];
    const coded = [message('two-raft-leaders', { node: 'n1', otherNode: 'n2', term: 2 })];
    assert.deepEqual(quoted({ kind: 'election-safety', node: 'n2', coded }, findIn(records)), [
      '2.000 s  n1 → n3: Vote {"term":2}; reply: OK {"granted":true}',
      '3.000 s  n2 → n3: Vote {"term":2}; reply: OK {"granted":true}',
    ]);
  });
});

describe('the messages behind a total that is too low', () => {
  it('include both writes of two additions that overlap', () => {
    const drawing = `
      p0@n1  |- x: add 5 ------|
      p1@n1  |- x: add 3 --------|  |- x: read -> 3 -|
    `;
    const messages = [5, 3].map((sum, at) => sent('n1 n2', 1.5 + at / 10, { sum }));
    const scenario = {
      model: 'crdt',
      data: 'counter',
      kind: 'counter-too-low',
      proof: [2],
      messages,
    } as const;
    assert.match(explain(drawing, scenario).messages!.text, /"sum":5.*\n.*"sum":3/);
  });
});

describe('the messages behind two replicas that differ', () => {
  const tie = `
    p0@n1  |- x: write 1 -|                                           |- x: read -> 1 -|
    p1@n2  |- x: write 2 -|                                           |- x: read -> 2 -|
  `;
  const scenario = { model: 'eventual', level: 'convergence', kind: 'diverged', proof: [2, 3] } as const;

  for (const encode of [Number, String])
    it(`are those that carried each value, sent as a ${encode.name}`, () => {
      const messages = [
        sent('n1 n2', 2.1, { key: 'x', value: encode(1) }),
        sent('n2 n1', 2.2, { key: 'x', value: encode(2) }),
        sent('n1 n3', 2.3, { key: 'y', value: encode(1) }),
      ];
      const explained = explain(tie, { ...scenario, messages });
      assert.equal(explained.cause, 'no-total-order');
      assert.deepEqual(
        linesOf(explained.messages?.text).map((line) => line.slice(0, 16)),
        ['2.100 s  n1 → n2', '2.200 s  n2 → n1'],
      );
    });

  it('do not take a list of names for the elements of a set', () => {
    const [transit] = transitsOf([sent('n1 n2', 1, { peers: ['1', '2'] })]);
    assert.equal(carries(transit!, { value: 1, key: undefined, isElement: true }), false);
  });

  it('keep the term and the value of a long body', () => {
    const entry = (key: string): Json => ({ id: 'a'.repeat(99), command: { key, value: 1 } });
    const messages = [sent('n1 n2', 2.1, { term: 2, entries: [entry('x'), entry('y')] })];
    assert.deepEqual(linesOf(explain(tie, { ...scenario, messages }).messages?.text), [
      '2.100 s  n1 → n2: {"term":2,"entries":[{"command":{"key":"x","value":1},…},…]}',
    ]);
  });

  it('include the error that answered a write, and a response without a usable result', () => {
    const drawing = `
      p0@n1  |- x: write 1 ------------------------------?
      p1@n2  |- x: write 2 -|  |- x: read -> 2 -|
      p2@n1                    |- x: read -> 1 -|
    `;
    for (const error of ['500 disk full', 'unusable response: "ok"']) {
      const { messages } = explain(drawing, { ...scenario, error });
      assert.deepEqual(linesOf(messages?.text), [`n1 answered write 1 with "${error}"`]);
    }
    const { messages } = explain(drawing, { ...scenario, error: 'unusable response: "ok"', language: es });
    assert.doesNotMatch(messages!.text, /unusable/);
  });
});

describe('the messages behind a stale read', () => {
  it('include every delivery that the account names, also to nodes that were not read', () => {
    const drawing = `
      p0@n1  |- x: write 7 -|
      p1@n2                                           |- x: read -> null -|
    `;
    const peers = ['n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8', 'n9'];
    const messages = peers.map((to) => sent(`n1 ${to}`, 2.1, { key: 'x', value: 7 }));
    const explained = explain(drawing, { model: 'raft', kind: 'non-linearizable', proof: [0, 1], messages });
    assert.match(explained.what, /reached n2, n3, .* and n9/);
    assert.deepEqual(
      linesOf(explained.messages?.text).map((line) => line.slice(14, 16)),
      peers,
    );
  });
});
