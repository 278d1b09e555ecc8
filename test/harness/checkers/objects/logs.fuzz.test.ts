/** Compares the log checkers with reference implementations that examine every pair of operations. */
import assert from 'node:assert/strict';
import { logOffsets, noLostWrites } from '../../../../harness/checkers/objects/index.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { commitsMenu, kindsIn, onKey, agreesWithReference, type Sample } from './compared.ts';
import { elementsOf, keysOf, same, type OpRecord } from './opRecords.ts';
import { menuOf } from './randomObjects.ts';

type Pair = readonly [offset: number, message: Json];

const pageOf = ({ answer }: OpRecord): readonly Pair[] => elementsOf(answer) as unknown as readonly Pair[];
const isOkOf =
  (name: string) =>
  ({ f, isOk }: OpRecord): boolean =>
    f === name && isOk;
/** Whether a poll covers an offset. */
const covers =
  (offset: number) =>
  (poll: OpRecord): boolean => {
    const from = poll.asked ?? pageOf(poll)[0]?.[0];
    return (
      from !== undefined && (from as number) <= offset && (pageOf(poll).at(-1)?.[0] ?? Infinity) >= offset
    );
  };

/** The kinds of anomalies in a log. A lost message counts as skipped. */
function faultsOf(records: readonly OpRecord[]): Set<string> {
  const faults = new Set<string>();
  const fault = (kind: string, isThere: boolean): unknown => isThere && faults.add(kind);
  const sends = records.filter(({ f }) => f === 'send');
  const polls = records.filter(isOkOf('poll'));
  const placed = sends.filter(({ answer }) => typeof answer === 'number');
  const known: Pair[] = [
    ...placed.map(({ answer, asked }): Pair => [answer as number, asked]),
    ...polls.flatMap(pageOf),
  ];
  for (const [offset, message] of known) {
    const offsets = new Set(known.filter(([, other]) => same(other, message)).map(([at]) => at));
    const times = sends.filter(({ asked }) => same(asked, message)).length;
    fault('duplicate', offsets.size > Math.max(1, times));
    fault(
      'inconsistent-offsets',
      known.some(([at, other]) => at === offset && !same(other, message)),
    );
  }
  for (const poll of polls) {
    const page = pageOf(poll);
    const from = (poll.asked ?? -Infinity) as number;
    const isBack = page.some(([offset], at) => offset < from || offset <= (page[at - 1]?.[0] ?? -Infinity));
    fault('nonmonotonic-poll', isBack);
    const isShown = (offset: number): boolean => page.some(([at]) => at === offset);
    const isLeftOut = ([offset]: Pair): boolean => covers(offset)(poll) && !isShown(offset);
    fault('poll-skip', !isBack && page.length > 0 && known.some(isLeftOut));
    for (const [, message] of page)
      fault('unsent', !sends.some(({ asked, start }) => same(asked, message) && start < poll.end));
  }
  for (const one of placed)
    for (const other of placed)
      fault(
        'nonmonotonic-send',
        one.process === other.process &&
          one.start < other.start &&
          (one.answer as number) > (other.answer as number),
      );
  fault(
    'nonmonotonic-commit',
    records.filter(isOkOf('committed')).some((read) => isForgotten(read, records)),
  );
  return faults;
}

/** Whether the node's previous response had a higher offset, and no other commit can have replaced it. */
function isForgotten(read: OpRecord, records: readonly OpRecord[]): boolean {
  const offsetOf = ({ answer }: OpRecord): number => (answer ?? 0) as number;
  const commits = records.filter(({ f }) => f === 'commit');
  const [before] = records
    .filter(isOkOf('committed'))
    .filter(({ node, end }) => node === read.node && end < read.start)
    .sort((one, other) => other.start - one.start);
  if (before === undefined || offsetOf(before) <= offsetOf(read)) return false;
  const since = commits
    .filter(({ asked, end }) => asked === offsetOf(before) && end < read.start)
    .map(({ start }) => start);
  return (
    since.length > 0 &&
    !commits.some(
      ({ asked, start, end }) =>
        (asked as number) <= offsetOf(read) && start < read.end && end > Math.min(...since),
    )
  );
}

/** Whether the final polls at every node skip an acknowledged message. Undefined if a node may still have it. */
function isLost(
  send: OpRecord,
  records: readonly OpRecord[],
  failed: readonly OpRecord[],
): boolean | undefined {
  const isObserver = ({ f }: OpRecord): boolean => f === 'poll' || f === 'committed';
  const lastChange = Math.max(...records.filter((record) => !isObserver(record)).map(({ last }) => last));
  const observations = [...records, ...failed].filter(
    (record) => isObserver(record) && record.start > lastChange,
  );
  const responded = new Set(observations.filter(({ isOk }) => isOk).map(({ node }) => node));
  const polls = observations.filter(isOkOf('poll'));
  const shows = (poll: OpRecord): boolean => pageOf(poll).some(([, message]) => same(message, send.asked));
  if (polls.some(shows)) return false;
  const nodes = [...new Set(polls.map(({ node }) => node))];
  const isCovered = (node: string): boolean =>
    polls.some((poll) => poll.node === node && covers(send.answer as number)(poll));
  if (nodes.length > 0 && nodes.every(isCovered))
    return observations.every(({ node }) => node === '' || responded.has(node)) ? true : undefined;
  return nodes.some(isCovered) || !records.filter(isOkOf('poll')).some(shows) ? undefined : false;
}

describe('the log checkers agree with their definitions', () => {
  const menu = menuOf('log');
  const seen = new Set<string>();

  const compare = (verdict: Verdict, { records }: Sample): void => {
    const expected = new Set(keysOf(records).flatMap((key) => [...faultsOf(onKey(records, key))]));
    const names: Readonly<Record<string, string>> = {
      'lost-write': 'poll-skip',
      'aborted-read': 'unsent',
      'invented-value': 'unsent',
    };
    const found = new Set(kindsIn(verdict).map((kind) => names[kind] ?? kind));
    assert.deepEqual([...found].sort(), [...expected].sort());
    for (const kind of kindsIn(verdict)) seen.add(kind);
  };
  agreesWithReference('log-offsets', menu, logOffsets(), compare);
  agreesWithReference('log-offsets with committed offsets', commitsMenu, logOffsets(), compare);

  it('log-offsets: the generated histories include every kind of anomaly', () => {
    assert.equal(seen.size, 9, [...seen].join());
  });

  let lost = 0;
  agreesWithReference(
    'no-lost-writes',
    menu,
    noLostWrites(menu.spec),
    ({ valid, anomalies }, { records, failed }) => {
      const outcomes = records
        .filter(({ f, answer }) => f === 'send' && typeof answer === 'number')
        .map((send) => isLost(send, onKey(records, send.key), onKey(failed, send.key)));
      assert.equal(
        anomalies.filter(({ kind }) => kind === 'lost-write').length,
        outcomes.filter(Boolean).length,
      );
      if (outcomes.includes(true)) lost++;
      else if (outcomes.includes(undefined)) assert.equal(valid, 'unknown');
    },
  );

  it('no-lost-writes: the generated histories include enough lost messages', () => {
    assert(lost > 5, `${lost}`);
  });
});
