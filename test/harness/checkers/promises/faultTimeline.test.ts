/** Compares the timeline with a table of the links that are blocked in each second. */
import assert from 'node:assert/strict';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';
import { FaultTimeline } from '../../../../harness/checkers/promises/faultTimeline.ts';
import { fault, historyOf, members } from './timedHistory.ts';

const range = (start: number, end: number): number[] =>
  Array.from({ length: end - start }, (_, at) => start + at);
const linksOf = (group: readonly string[]): string[] => group.flatMap((from) => group.map((to) => from + to));

function randomFault(prng: Prng) {
  const [a, b, c] = prng.shuffle(members) as [string, string, string];
  const start = prng.int(0, 12);
  const end = start + prng.int(1, 9);
  const outer = [a + b, b + a, a + c, c + a];
  const drawn = prng.pick([
    { part: fault('partition', start, end, { nodes: [a] }), links: outer },
    { part: fault('partition', start, end, { from: [a], to: [b] }), links: [a + b] },
    { part: fault(prng.pick(['kill', 'pause']), start, end, { nodes: [a] }), links: [a + a, ...outer] },
    { part: fault('clock', start, end, { nodes: [a] }), links: [] },
  ]);
  return { ...drawn, seconds: range(start, end) };
}

function randomCase(seed: number) {
  const prng = createPrng(`timeline/${seed}`);
  const faults = range(0, prng.int(1, 5)).map(() => randomFault(prng));
  const start = prng.int(0, 12);
  const end = start + prng.int(1, 9);
  return {
    timeline: new FaultTimeline(historyOf(faults.map(({ part }) => part)), members),
    span: { start: 1000 * start, end: 1000 * end },
    seconds: range(start, end),
    hasOneFault: faults.length === 1,
    isOpen: (link: string, second: number) =>
      !faults.some(({ links, seconds }) => links.includes(link) && seconds.includes(second)),
  };
}

describe('the timeline of faults', () => {
  const cases = range(0, 1000).map(randomCase);

  it('knows when a group was connected, and when it first had been for two seconds', () => {
    for (const { timeline, span, seconds, isOpen } of cases)
      for (const group of [['n1'], ['n1', 'n2'], members]) {
        const calm = seconds.filter((second) => linksOf(group).every((link) => isOpen(link, second)));
        const start = calm.find((second) => calm.includes(second + 1));
        assert.equal(timeline.areConnected(group, span), calm.length === seconds.length);
        assert.equal(
          timeline.endOfCalm(group, span, 2000),
          start === undefined ? undefined : 1000 * (start + 2),
        );
      }
  });

  it('never denies a way that was open, and is exact for a single fault', () => {
    for (const { timeline, span, seconds, isOpen, hasOneFault } of cases) {
      const wasOpen = (link: string): boolean => seconds.some((second) => isOpen(link, second));
      const hadWay = (from: string, to: string): boolean =>
        wasOpen(from + to) || (wasOpen(`${from}n3`) && wasOpen(`n3${to}`));
      const couldRespond = hadWay('n1', 'n2') && hadWay('n2', 'n1');
      if (hasOneFault || wasOpen('n1n2')) assert.equal(timeline.isCut('n1', 'n2', span), !wasOpen('n1n2'));
      if (hasOneFault || couldRespond)
        assert.equal(timeline.withinReach('n1', span).includes('n2'), couldRespond);
    }
  });
});
