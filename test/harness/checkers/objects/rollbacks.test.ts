import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { noLostWrites } from '../../../../harness/checkers/objects/index.ts';
import { countWrites } from '../../../../harness/checkers/objects/keptWrites.ts';
import type { WriteOrder } from '../../../../harness/contract/claim.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { casRegister } from '../../../../harness/specs/register.ts';
import { lostWritesText } from '../../../../reports/data/lostWrites.ts';
import { agreesWithReference, kindsIn, onKey } from './compared.ts';
import { keysOf, same, type OpRecord } from './opRecords.ts';
import { menuOf } from './randomObjects.ts';

/** One operation after another: `1` writes, `1>2` is a cas, and `1?` reads. Each takes `stepMs`. */
function historyOf(script: string, stepMs = 1): History {
  const events = script.split(' ').flatMap((word, process): Omit<Op, 'index' | 'timeNs'>[] => {
    const f = word.endsWith('?') ? 'read' : word.includes('>') ? 'cas' : 'write';
    const value: Json = f === 'cas' ? word.split('>').map(Number) : Number.parseInt(word);
    const op = { process, f, key: 'x', value, node: nodeId(1) };
    return [
      { ...op, type: 'invoke', value: f === 'read' ? null : value },
      { ...op, type: 'ok' },
    ];
  });
  return History.of(events.map((op, index) => ({ ...op, index, timeNs: index * stepMs * 1e6 })));
}

function lostIn(history: History, writeOrder: WriteOrder): number | undefined {
  return noLostWrites(casRegister, { writeOrder }).check(history, unlimited).stats['lost'];
}

function figureOf(script: string): string {
  const history = historyOf(script);
  return lostWritesText(lostIn(history, 'log')!, countWrites(history, casRegister), 'en');
}

describe('the lost writes of a register', () => {
  for (const [title, script, figure] of [
    ['are none if every write led to the final value', '1 1>2 2>3 3?', 'none'],
    [
      'are none only of those that can be checked',
      '1 2 3 3>4 4?',
      'none found (the final reads confirm 2 of 4; the rest, mostly overwritten, cannot be checked)',
    ],
    ['are all that the final read misses', '1 2 2>3 4 1?', '3'],
    ['are all that a cas passed over', '1 2 2>3 4 1>5 5?', '3'],
    ['may be a single cas if a later write covers both sides', '1 2 2>3 4 1>5 6 6?', 'at least 1 of 6'],
    ['are at least the writes that built on such a cas', '1 2 2>3 4 1>5 5>6 7 7?', 'at least 2 of 7'],
    ['are at most the writes that it passed over', '1 2 3 1>4 4>5 5>6 7 7?', 'at least 2 of 7'],
    ['do not follow a value with two writers', '1 2 3 1>4 4 4>5 6 6?', 'at least 1 of 7'],
    ['are counted once', '1 2 3 1>4 1?', '3'],
    ['are those of a deposed leader, if the others survive', '1 1>2 2>3 3>4 1>5 4?', '1'],
    ['are those of one copy if two were written', '1 1>2 1>3 2>4 3>5 4>6 5>7 8 8?', 'at least 3 of 8'],
  ] as const)
    it(title, () => assert.equal(figureOf(script), figure));

  it('need no final read in a log', () => assert.equal(lostIn(historyOf('1 2 1>3'), 'log'), 1));

  it('exclude a write that a cas missed at another replica', () =>
    assert.equal(lostIn(historyOf('1 2 1>3 3?'), 'merged'), 0));

  it('exclude a write that the retry of a slow one may have replaced', () => {
    assert.equal(lostIn(historyOf('1 2 1>3 3?', 200), 'log-with-retries'), 0);
    assert.equal(lostIn(historyOf('1 2 1>3 3?', 1), 'log-with-retries'), 1);
  });
});

function passesOver(cas: OpRecord, records: readonly OpRecord[]): boolean {
  if (cas.f !== 'cas' || !cas.isOk || cas.answer === false) return false;
  const [from, to] = cas.asked as readonly Json[];
  if (same(from, to)) return false;
  const updates = records.flatMap((record) => {
    if (record.f === 'write') return [{ ...record, left: record.asked }];
    if (record.f !== 'cas' || record.answer === false) return [];
    const [saw, left] = record.asked as readonly Json[];
    return same(saw, left) ? [] : [{ ...record, left }];
  });
  const sources = updates.filter(({ left, start }) => same(left, from) && start < cas.end);
  if (sources.length === 0 && from !== null) return false;
  return updates.some((write) => write.end < cas.start && sources.every(({ end }) => end < write.start));
}

describe('rollbacks', () => {
  let found = 0;
  agreesWithReference(
    'agree with their definition',
    menuOf('cas-register'),
    noLostWrites(casRegister, { writeOrder: 'log' }),
    (verdict, { records }) => {
      const keys = keysOf(records).map((key) => onKey(records, key));
      const isRolledBack = keys.some((own) => own.some((record) => passesOver(record, own)));
      assert.equal(kindsIn(verdict).includes('rolled-back'), isRolledBack);
      if (isRolledBack) found++;
    },
    2500,
  );
  it('occur in the generated histories', () => assert.ok(found > 20, `${found}`));
});
