/** Compares the log checkers with reference implementations that examine every pair of operations. */
import assert from 'node:assert/strict';
import { logOffsets, noLostWrites } from '../../../../harness/checkers/objects/index.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { commitsMenu, kindsIn, onKey, twins, type Twin } from './compared.ts';
import { elementsOf, keysOf, same, type Deed } from './deeds.ts';
import { menuOf } from './randomObjects.ts';

type Pair = readonly [offset: number, message: Json];

const pageOf = ({ answer }: Deed): readonly Pair[] => elementsOf(answer) as unknown as readonly Pair[];
const isAnswered =
  (name: string) =>
  ({ f, isOk }: Deed): boolean =>
    f === name && isOk;
/** Whether a poll covers an offset. */
const tellsOf =
  (offset: number) =>
  (poll: Deed): boolean => {
    const from = poll.asked ?? pageOf(poll)[0]?.[0];
    return (
      from !== undefined && (from as number) <= offset && (pageOf(poll).at(-1)?.[0] ?? Infinity) >= offset
    );
  };

/** The kinds of anomalies in a log. A lost message counts as skipped. */
function faultsOf(deeds: readonly Deed[]): Set<string> {
  const faults = new Set<string>();
  const fault = (kind: string, isThere: boolean): unknown => isThere && faults.add(kind);
  const sends = deeds.filter(({ f }) => f === 'send');
  const polls = deeds.filter(isAnswered('poll'));
  const placed = sends.filter(({ answer }) => typeof answer === 'number');
  const told: Pair[] = [
    ...placed.map(({ answer, asked }): Pair => [answer as number, asked]),
    ...polls.flatMap(pageOf),
  ];
  for (const [offset, message] of told) {
    const offsets = new Set(told.filter(([, other]) => same(other, message)).map(([at]) => at));
    const times = sends.filter(({ asked }) => same(asked, message)).length;
    fault('duplicate', offsets.size > Math.max(1, times));
    fault(
      'inconsistent-offsets',
      told.some(([at, other]) => at === offset && !same(other, message)),
    );
  }
  for (const poll of polls) {
    const page = pageOf(poll);
    const from = (poll.asked ?? -Infinity) as number;
    const isBack = page.some(([offset], at) => offset < from || offset <= (page[at - 1]?.[0] ?? -Infinity));
    fault('nonmonotonic-poll', isBack);
    const isShown = (offset: number): boolean => page.some(([at]) => at === offset);
    const isLeftOut = ([offset]: Pair): boolean => tellsOf(offset)(poll) && !isShown(offset);
    fault('poll-skip', !isBack && page.length > 0 && told.some(isLeftOut));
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
    deeds.filter(isAnswered('committed')).some((read) => isForgotten(read, deeds)),
  );
  return faults;
}

/** Whether the node's previous response had a higher offset, and no other commit can have replaced it. */
function isForgotten(read: Deed, deeds: readonly Deed[]): boolean {
  const answerOf = ({ answer }: Deed): number => (answer ?? 0) as number;
  const commits = deeds.filter(({ f }) => f === 'commit');
  const [before] = deeds
    .filter(isAnswered('committed'))
    .filter(({ node, end }) => node === read.node && end < read.start)
    .sort((one, other) => other.start - one.start);
  if (before === undefined || answerOf(before) <= answerOf(read)) return false;
  const since = commits
    .filter(({ asked, end }) => asked === answerOf(before) && end < read.start)
    .map(({ start }) => start);
  return (
    since.length > 0 &&
    !commits.some(
      ({ asked, start, end }) =>
        (asked as number) <= answerOf(read) && start < read.end && end > Math.min(...since),
    )
  );
}

/** Whether the final polls at every node skip an acknowledged message. Undefined if a node may still have it. */
function isLost(send: Deed, deeds: readonly Deed[], failed: readonly Deed[]): boolean | undefined {
  const isLook = ({ f }: Deed): boolean => f === 'poll' || f === 'committed';
  const lastChange = Math.max(...deeds.filter((deed) => !isLook(deed)).map(({ last }) => last));
  const looks = [...deeds, ...failed].filter((deed) => isLook(deed) && deed.start > lastChange);
  const answered = new Set(looks.filter(({ isOk }) => isOk).map(({ node }) => node));
  const polls = looks.filter(isAnswered('poll'));
  const shows = (poll: Deed): boolean => pageOf(poll).some(([, message]) => same(message, send.asked));
  if (polls.some(shows)) return false;
  const nodes = [...new Set(polls.map(({ node }) => node))];
  const isTold = (node: string): boolean =>
    polls.some((poll) => poll.node === node && tellsOf(send.answer as number)(poll));
  if (nodes.length > 0 && nodes.every(isTold))
    return looks.every(({ node }) => node === '' || answered.has(node)) ? true : undefined;
  return nodes.some(isTold) || !deeds.filter(isAnswered('poll')).some(shows) ? undefined : false;
}

describe('the log checkers agree with their definitions', () => {
  const menu = menuOf('log');
  const seen = new Set<string>();

  const compare = (verdict: Verdict, { deeds }: Twin): void => {
    const expected = new Set(keysOf(deeds).flatMap((key) => [...faultsOf(onKey(deeds, key))]));
    const names: Readonly<Record<string, string>> = {
      'lost-write': 'poll-skip',
      'aborted-read': 'unsent',
      'invented-value': 'unsent',
    };
    const found = new Set(kindsIn(verdict).map((kind) => names[kind] ?? kind));
    assert.deepEqual([...found].sort(), [...expected].sort());
    for (const kind of kindsIn(verdict)) seen.add(kind);
  };
  twins('log-offsets', menu, logOffsets(), compare);
  twins('log-offsets with committed offsets', commitsMenu, logOffsets(), compare);

  it('log-offsets: the generated histories include every kind of anomaly', () => {
    assert.equal(seen.size, 9, [...seen].join());
  });

  let lost = 0;
  twins('no-lost-writes', menu, noLostWrites(menu.spec), ({ valid, anomalies }, { deeds, failed }) => {
    const fates = deeds
      .filter(({ f, answer }) => f === 'send' && typeof answer === 'number')
      .map((send) => isLost(send, onKey(deeds, send.key), onKey(failed, send.key)));
    assert.equal(anomalies.filter(({ kind }) => kind === 'lost-write').length, fates.filter(Boolean).length);
    if (fates.includes(true)) lost++;
    else if (fates.includes(undefined)) assert.equal(valid, 'unknown');
  });

  it('no-lost-writes: the generated histories include enough lost messages', () => {
    assert(lost > 5, `${lost}`);
  });
});
