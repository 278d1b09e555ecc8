/** The version lag of reads, compared with hand-written cases and a naive count. */
import assert from 'node:assert/strict';
import { VersionsBehind } from '../../../../harness/bench/staleness/versions.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { register, type Cell } from '../../../../harness/specs/register.ts';
import { agreesOn } from '../../checkers/fuzz.ts';
import { historiesOf } from '../../checkers/linearizable/fast/histories.ts';

type Event = readonly [process: number, type: Op['type'], f: 'read' | 'write', value: number | null];

/** Events are one millisecond apart. */
const opsOf = (events: readonly Event[]): Op[] =>
  events.map(([process, type, f, value], index) => ({
    index,
    timeNs: index * 1e6,
    process,
    type,
    f,
    key: 'x',
    value,
  }));

function behind(...histories: readonly (readonly Op[])[]): VersionsBehind {
  const found = new VersionsBehind();
  for (const ops of histories) found.add(History.of(ops));
  return found;
}

const written = (value: number): Event[] => [
  [1, 'invoke', 'write', value],
  [1, 'ok', 'write', value],
];
const readAs = (value: number | null): Event[] => [
  [2, 'invoke', 'read', null],
  [2, 'ok', 'read', value],
];

describe('the version lag of reads', () => {
  it('is the number of writes acknowledged since the one that was read', () => {
    const ops = opsOf([
      ...written(1),
      ...written(2),
      ...written(3),
      ...readAs(3),
      ...readAs(1),
      ...readAs(null),
    ]);
    const { shares, excluded } = behind(ops);
    assert.deepEqual(shares, [
      { behind: 0, share: 1 / 3, reads: 1 },
      { behind: 2, share: 2 / 3, reads: 2 },
      { behind: 3, share: 1, reads: 3 },
    ]);
    assert.equal(excluded, 0);
  });

  it('ignores indeterminate writes, and excludes reads of their values', () => {
    const unclear: Event[] = [
      [3, 'invoke', 'write', 7],
      [3, 'info', 'write', 7],
    ];
    const { shares, excluded } = behind(opsOf([...unclear, ...written(1), ...readAs(7), ...readAs(1)]));
    assert.deepEqual(shares, [{ behind: 0, share: 1, reads: 1 }]);
    assert.equal(excluded, 1);
  });

  it('accumulates over several runs', () => {
    const [fresh, stale] = [opsOf([...written(1), ...readAs(1)]), opsOf([...written(1), ...readAs(null)])];
    assert.deepEqual(behind(fresh, stale, fresh, fresh).shares, [
      { behind: 0, share: 0.75, reads: 3 },
      { behind: 1, share: 1, reads: 4 },
    ]);
    assert.deepEqual(behind().shares, []);
  });

  const histories = historiesOf({
    behaviour: {
      spec: register,
      input: (draw, unique) => (draw(3) === 0 ? { f: 'write', value: unique } : { f: 'read', value: null }),
      answer: (state, { f, value }) => (f === 'read' ? (state as Cell).value : value),
    },
    operations: 16,
  });
  agreesOn(
    'agrees with a naive count',
    histories,
    (ops) => {
      const { shares, excluded } = behind(ops);
      const expected = counted(ops);
      assert.equal(excluded, expected.excluded);
      assert.deepEqual(
        shares.map(({ behind, reads }) => [behind, reads]),
        [...new Set(expected.lags)]
          .sort((a, b) => a - b)
          .map((behind) => [behind, expected.lags.filter((lag) => lag <= behind).length]),
      );
    },
    400,
  );
});

/** The naive count: compares every read with every write. */
function counted(ops: readonly Op[]): { readonly lags: number[]; readonly excluded: number } {
  const operations = ops
    .filter(({ type }) => type === 'invoke')
    .map((invoke) => {
      const end = ops.find(({ index, process }) => index > invoke.index && process === invoke.process);
      return {
        f: invoke.f,
        type: end?.type,
        value: invoke.f === 'write' ? invoke.value : end?.value,
        start: invoke.index,
        end: end?.index ?? NaN,
      };
    });
  const writes = operations.filter(({ f, type }) => f === 'write' && type !== 'fail');
  const lags: number[] = [];
  let excluded = 0;
  for (const read of operations.filter(({ f, type }) => f === 'read' && type === 'ok')) {
    const writer = writes.find(({ value }) => value === read.value);
    const isJudged = writer ? writer.type === 'ok' && writer.start < read.end : read.value === null;
    if (!isJudged) {
      excluded++;
      continue;
    }
    const sameValue = operations.filter(({ type, value }) => type === 'ok' && value === read.value);
    const there = writer
      ? Math.min(...sameValue.filter(({ end }) => end > writer.start).map(({ end }) => end))
      : -1;
    lags.push(
      writes.filter(({ type, start, end }) => type === 'ok' && start > there && end < read.start).length,
    );
  }
  return { lags, excluded };
}
