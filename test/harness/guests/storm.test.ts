/** What counts as a storm of requests, and what is only busy. */
import assert from 'node:assert/strict';
import type { Op } from '../../../harness/contract/event.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { excessMessagesMax } from '../../../harness/campaign/trials/planScenario.ts';
import { StormWatch } from '../../../harness/guests/storm.ts';
import { Opaque } from '../../../harness/simulator/network.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';
import { lineOf, nameOf } from '../../../harness/wire/decoding.ts';
import { n1, n2, server, world } from './sockets/world.ts';

const bytes = Buffer.from('POST /sync HTTP/1.1\r\n\r\n');
const request = new Opaque(
  { bytes: bytes.length, name: () => nameOf(bytes), text: () => lineOf(bytes) },
  null,
);

interface Traffic {
  readonly perSecond: number;
  readonly seconds: number;
  readonly heldUs?: number;
  readonly historyLength?: number;
  readonly fails?: boolean;
}

/** Why a grading would stop a run with this traffic on one link of three nodes. Empty if it would not. */
function stormIn({ perSecond, seconds, heldUs = 0, historyLength = 0, fails }: Traffic): string {
  const scheduler = new Scheduler();
  const watch = new StormWatch({ scheduler, history: Array.from<Op>({ length: historyLength }) }, 3);
  for (let sent = 0; sent < perSecond * seconds; sent++) {
    scheduler.runUntil((sent * 1e6) / perSecond);
    if (fails) watch.onFailedConnection(n1, n2);
    else watch.onArrival(n1, n2, request, scheduler.nowUs - heldUs);
    if (watch.exceeds(excessMessagesMax)) return inEnglish(watch.explanation()!);
  }
  return '';
}

describe('a storm of requests', () => {
  for (const [title, traffic, seen] of [
    ['a loop without a pause', { perSecond: 1500, seconds: 5 }, /501 messages .* such as POST \/sync\./],
    ['a flood', { perSecond: 9000, seconds: 1 }, /4501 messages within one second/],
    ['many failed connections', { perSecond: 9000, seconds: 1, fails: true }, /4501 connections/],
  ] as const)
    it(`is seen in ${title}`, () => assert.match(stormIn(traffic), seen));

  for (const [title, traffic] of [
    ['gossip in both directions every 5 ms', { perSecond: 400, seconds: 60 }],
    ['one burst', { perSecond: 4000, seconds: 1 }],
    ['the backlog of a partition', { perSecond: 9000, seconds: 1, heldUs: 5e6 }],
    ['the traffic of many clients', { perSecond: 3000, seconds: 5, historyLength: 1000 }],
  ] as const)
    it(`is not seen in ${title}`, () => assert.equal(stormIn(traffic), ''));
});

describe('a node that retries a refused connection', () => {
  function attemptsInTenSeconds(pauseUs: number): number {
    const { one, network, scheduler, settle } = world();
    let attempts = 0;
    network.onFailedConnection = () => attempts++;
    function connect(): void {
      const error = (): void => scheduler.after(pauseUs, connect);
      one.connect({ ...server, port: 81 }, { data: () => undefined, end: () => undefined, error });
    }
    connect();
    settle();
    return attempts;
  }

  it('is slowed to a hundred attempts a second if it makes no pause', () => {
    assert.equal(attemptsInTenSeconds(0), 200 + 998);
  });

  it('keeps its own pace otherwise', () => {
    assert.equal(attemptsInTenSeconds(10_000), 999);
  });
});
