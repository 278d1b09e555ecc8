/** Histories of Jepsen's and Maelstrom's kafka workloads, which record no nodes and no start offsets for polls. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { logOffsets } from '../../../../harness/checkers/objects/index.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { edn } from '../../../../harness/history/formats/edn.ts';
import { readHistoryFile, type CompleteRead } from '../../../../harness/history/formats/index.ts';
import { asLogs } from '../../../../harness/history/formats/logClients.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { agreesOn } from '../../checkers/fuzz.ts';
import { drawFrom, type Draw } from '../../checkers/randomHistory.ts';

/** Each operation is `process f value → output`, or ends in `!` and its completion type. */
function read(...operations: readonly string[]): CompleteRead {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-logs-'));
  try {
    const file = join(folder, 'history.edn');
    const lines = operations.flatMap((operation) => {
      const [, process, f, value, type = 'ok', answer = value] =
        /^(\d+) (\S+) (.*?)(?: !(\w+)| → (.*))?$/.exec(operation)?.map((part) => part || undefined) ?? [];
      return [`[${process} :invoke :${f} ${value}]`, `[${process} :${type} :${f} ${answer}]`];
    });
    writeFileSync(file, lines.join('\n'));
    return readHistoryFile(file, edn);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const kindsIn = (history: History): string[] => [
  ...new Set(
    logOffsets()
      .check(history, unlimited)
      .anomalies.map(({ kind }) => kind),
  ),
];

const sent = ['0 send [[:send 1 7]] → [[:send 1 [0 7]]]', '0 send [[:send 1 8]] → [[:send 1 [1 8]]]'];
const third = '0 send [[:send 1 9]] → [[:send 1 [2 9]]]';

describe('kafka histories', () => {
  it('are split into sends and polls of single logs, and polls resume where the last one ended', () => {
    const { history, lineOf, warnings } = read(
      '3 assign [1 2]',
      ...sent,
      '3 poll [[:poll]] → [[:poll {1 [[0 7]]}]]',
      '3 poll [[:poll]] → [[:poll {1 [[1 8]], 2 [[4 5]]}]]',
      '3 poll [[:poll]] → [[:poll {}]]',
    );
    const answers = [...history.pairs()].map(({ invocation, completion }) => [
      invocation.f,
      invocation.key,
      invocation.value,
      completion?.value,
    ]);
    assert.deepEqual(answers, [
      ['send', '1', 7, 0],
      ['send', '1', 8, 1],
      ['poll', '1', null, [[0, 7]]],
      ['poll', '1', 1, [[1, 8]]],
      ['poll', '2', null, [[4, 5]]],
      ['poll', '1', 2, []],
      ['poll', '2', 5, []],
    ]);
    assert.equal(lineOf(0), 3);
    assert.match(warnings.join(), /split into individual sends and polls, each on one log/);
  });

  for (const [kind, ...operations] of [
    ['lost-write', ...sent, third, '1 poll [[:poll]] → [[:poll {1 [[0 7] [2 9]]}]]'],
    [
      'poll-skip',
      ...sent,
      third,
      '1 poll [[:poll]] → [[:poll {1 [[0 7]]}]]',
      '1 poll [[:poll]] → [[:poll {1 [[2 9]]}]]',
      '2 poll [[:poll]] → [[:poll {1 [[1 8]]}]]',
    ],
    [
      'nonmonotonic-poll',
      ...sent,
      '1 poll [[:poll]] → [[:poll {1 [[1 8]]}]]',
      '1 poll [[:poll]] → [[:poll {1 [[0 7]]}]]',
    ],
    ['nonmonotonic-send', third, sent[0] ?? ''],
    ['duplicate', ...sent, '1 poll [[:poll]] → [[:poll {1 [[0 7] [1 8] [2 8]]}]]'],
    ['inconsistent-offsets', ...sent, '1 send [[:send 1 9]] → [[:send 1 [1 9]]]'],
    ['aborted-read', '0 txn [[:send 1 7]] !fail', '1 poll [[:poll]] → [[:poll {1 [[0 7]]}]]'],
    ['invented-value', '1 poll [[:poll]] → [[:poll {1 [[0 7]]}]]'],
  ] as const)
    it(`show ${kind}`, () => assert.deepEqual(kindsIn(read(...operations).history), [kind]));

  it('let a poll start anywhere after an assign without its log, a subscribe or a failed poll', () => {
    for (const between of ['1 assign [2]', '1 subscribe [1]', '1 poll [[:poll]] !fail']) {
      const polls = [
        '1 poll [[:poll]] → [[:poll {1 [[1 8]]}]]',
        between,
        '1 poll [[:poll]] → [[:poll {1 [[0 7]]}]]',
      ];
      assert.deepEqual(kindsIn(read(...sent, ...polls).history), [], between);
    }
  });

  it('keep the position across an assign that keeps the log, a failed send and an aborted transaction', () => {
    for (const between of ['1 assign [1 2]', '1 send [[:send 2 1]] !fail', '1 txn [[:poll]] !fail']) {
      const poll = '1 poll [[:poll]] → [[:poll {1 [[0 7]]}]]';
      assert.deepEqual(kindsIn(read(...sent, poll, between, poll).history), ['nonmonotonic-poll'], between);
    }
  });

  it('leave other histories alone', () => {
    const ops = [
      { index: 0, timeNs: 0, process: 0, type: 'invoke', f: 'send', key: 'k', value: ['poll'] },
    ] as const;
    assert.equal(asLogs(History.of(ops)), undefined);
  });
});

/** A client history of a correct log, which returns pages and loses nothing. `corrupt` may corrupt a page. */
function historyOf(draw: Draw, corrupt: (page: Json[]) => Json[]): Op[] {
  const logs: Json[][] = [[], []];
  const next = new Map<string, number>();
  const history: Op[] = [];
  const record = (process: number, f: string, input: Json, output: Json): void => {
    const common = { timeNs: 0, process, f };
    history.push({ ...common, index: history.length, type: 'invoke', value: input });
    history.push({ ...common, index: history.length, type: 'ok', value: output });
  };
  for (let message = 0; message < 30; message++) {
    const [process, log] = [draw(3), draw(2)];
    const messages = logs[log] ?? [];
    if (draw(2) === 0) {
      record(process, 'send', [['send', log, message]], [['send', log, [2 * messages.length, message]]]);
      messages.push([2 * messages.length, message]);
    } else if (draw(6) === 0) {
      for (const at of [0, 1]) next.set(`${process} ${at}`, draw(3));
      record(process, 'assign', [0, 1], [0, 1]);
    } else {
      const pages = logs.flatMap((all, at): [string, Json][] => {
        const from = next.get(`${process} ${at}`) ?? 0;
        const page = all.slice(from, from + draw(5));
        next.set(`${process} ${at}`, from + page.length);
        return page.length === 0 ? [] : [[String(at), corrupt(page)]];
      });
      record(process, 'poll', [['poll']], [['poll', Object.fromEntries(pages)]]);
    }
  }
  return history;
}

describe('random kafka histories', () => {
  const tapes = fc.array(fc.nat(0xffff), { minLength: 150, maxLength: 200 });
  const kindsOf = (history: readonly Op[]): string[] =>
    kindsIn(asLogs(History.of(history))?.history ?? assert.fail());

  const runs = 200;

  agreesOn(
    'a correct log has no anomalies',
    tapes,
    (tape) => {
      assert.deepEqual(kindsOf(historyOf(drawFrom(tape), (page) => page)), []);
    },
    runs,
  );

  agreesOn(
    'a message missing from the middle of a page is always detected',
    tapes,
    (tape) => {
      let corrupted = 0;
      const corrupt = (page: Json[]): Json[] =>
        page.length < 3 ? page : (corrupted++, page.toSpliced(1, 1));
      const kinds = kindsOf(historyOf(drawFrom(tape), corrupt));
      assert.equal(kinds.length > 0, corrupted > 0);
      assert(kinds.every((kind) => kind === 'poll-skip' || kind === 'lost-write'));
    },
    runs,
  );
});
