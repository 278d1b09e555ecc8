import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import type { Json } from '../../harness/base/json.ts';
import { timedCampaignOf } from '../timedCampaign.ts';
import { writeRunFolder } from '../../harness/campaign/failureFolder.ts';
import { record, shrinkSeed, type RecordedRun, type SimSubject } from '../../harness/campaign/serve.ts';
import { simulatePlan } from '../../harness/campaign/trials/trial.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import { deliveriesOf, foldRepeats, horizonsOf, type Delivery } from '../../reports/messages/causalPast.ts';
import { pageOpener } from './chromium.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';

function delivery(from: string, to: string, sentNs: number, timeNs: number, content: Json = null): Delivery {
  return { from, to, sentNs, timeNs, content, message: content, hasArrived: true, repeats: 0 };
}

describe('the causal past', () => {
  it('contains exactly what is reachable by following messages backwards', async () => {
    const node = fc.constantFrom('n1', 'n2', 'n3', 'n4');
    const any = fc
      .tuple(node, node, fc.nat(20), fc.integer({ min: 1, max: 8 }), fc.boolean())
      .map(([from, to, sentNs, tookNs, hasArrived]) => ({
        ...delivery(from, to, sentNs, sentNs + tookNs),
        hasArrived,
      }));
    await fc.assert(
      fc.property(fc.array(any, { maxLength: 14 }), fc.nat(28), (all, endNs) => {
        const expected = new Map<string, number>();
        const visit = (at: string, timeNs: number): void => {
          expected.set(at, Math.max(timeNs, expected.get(at) ?? 0));
          for (const one of all)
            if (one.hasArrived && one.to === at && one.timeNs <= timeNs) visit(one.from, one.sentNs);
        };
        visit('n1', endNs);
        assert.deepEqual(
          horizonsOf(
            all.toSorted((a, b) => a.timeNs - b.timeNs),
            [['n1', endNs]],
          ),
          expected,
        );
      }),
      { seed: 1 },
    );
  });

  it('folds heartbeats, but not a change, a loss, or the first one after a request', () => {
    const beat = (atNs: number, commit: number): Delivery =>
      delivery('n1', 'n2', atNs, atNs + 1, { type: 'beat', round: atNs, commit });
    const beats = [
      beat(0, 1),
      beat(10, 1),
      beat(20, 2),
      beat(30, 2),
      beat(40, 2),
      beat(50, 2),
      { ...beat(60, 2), hasArrived: false },
    ];
    const folded = foldRepeats(beats, [45]).map(({ sentNs, repeats }) => [sentNs, repeats]);
    assert.deepEqual(folded, [
      [0, 1],
      [20, 2],
      [50, 0],
      [60, 0],
    ]);
  });

  it('keeps a late copy apart from the original', () => {
    const vote = (sentMs: number, arrivedMs: number) =>
      delivery('n1', 'n2', sentMs * 1e6, arrivedMs * 1e6, { type: 'vote' });
    const folded = foldRepeats([vote(0, 1), vote(2, 3), vote(4, 5), vote(4, 500), vote(6, 501)], []);
    assert.deepEqual(
      folded.map(({ timeNs, repeats }) => [timeNs / 1e6, repeats]),
      [
        [1, 2],
        [500, 1],
      ],
    );
  });

  it('keeps a fault open until a failure that follows the last event', () => {
    const start = {
      index: 0,
      timeNs: 5,
      process: 'nemesis',
      type: 'info',
      f: 'start-partition',
      value: {},
    } as const;
    assert.equal(historyDataOf([start], undefined, 90).bands[0]?.toNs, 90);
  });

  it('counts a held message once, and omits client messages', () => {
    const held = {
      from: 'n0',
      to: 'n1',
      sentNs: 1,
      timeNs: 2,
      fate: 'held',
      message: { dest: 'n1', body: { type: 'a' } },
    } as const;
    const found = deliveriesOf([held, { ...held, from: 'c1' }, { ...held, timeNs: 9, fate: 'arrived' }]);
    assert.deepEqual(found, [{ ...delivery('n0', 'n1', 1, 9, { type: 'a' }), message: held.message }]);
  });
});

describe('the report of a shrunk failure', () => {
  const open = pageOpener();
  const options = { model: 'raft', bug: 'ack-before-commit', set: [], timeLimit: 8 };
  const campaign = timedCampaignOf(options);
  const subject: SimSubject<NodeModel> = { campaign, options, simulate: simulatePlan };
  let run: RecordedRun;
  let out = '';
  before(async () => {
    out = mkdtempSync(join(tmpdir(), 'ordeal-story-'));
    run = await record(subject, await shrinkSeed(subject, 2, { attempts: 200, steps: Infinity }));
  });
  after(() => rmSync(out, { recursive: true, force: true }));

  async function opened(shown: RecordedRun): ReturnType<typeof open> {
    const folder = await writeRunFolder(campaign, options, shown, { out, spell: (command) => command });
    return open(readFileSync(join(folder, 'report.html'), 'utf8'), { link: '#story' });
  }

  it('steps through the messages with the keyboard, and shows their bodies and the state of each node', async () => {
    const { page, consoleMessages } = await opened(run);
    const pane = async (): Promise<string> => page.innerText('#story-steps');
    await page.keyboard.press('ArrowRight');
    assert.match(await pane(), /Step 1 of \d+/);
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    assert.match(await pane(), /Step 2 of \d+/);
    await page.locator('#story .message', { hasText: 'AppendEntries' }).first().dispatchEvent('click');
    assert.match(await pane(), /type:\s+append-entries.*leader/s);
    assert.match((await page.textContent('#story .sequence')) ?? '', /leader, term\s\d+/);
    assert.equal(await page.locator('#story .message.answer.wrong').count(), 1);
    assert.deepEqual(consoleMessages, []);
  });

  it('reaches the last step by clicking in one place', async () => {
    const { page } = await opened(run);
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.click('#step-on');
    const { x, y } = (await page.locator('#step-on').boundingBox())!;
    const steps = await page.locator('#story .message').count();
    for (let step = 1; step < steps; step++) await page.mouse.click(x + 10, y + 10);
    assert.match(await page.innerText('#story-steps'), new RegExp(`Step ${steps} of ${steps}`));
  });

  it('fits every node on a phone, and has no plots of statistics', async () => {
    const { page } = await opened(run);
    await page.setViewportSize({ width: 390, height: 800 });
    const heads = await page.locator('#story .heads b').all();
    assert.equal(heads.length, 1 + run.config.nodes);
    for (const part of [...heads, ...(await page.locator('nav a:visible, #picture .tracks').all())]) {
      const box = await part.boundingBox();
      assert.ok(box && box.x >= 0 && box.x + box.width <= 390);
    }
    assert.equal(await page.locator('#throughput').count(), 0);
  });

  it('puts a crash in the headline, and escapes node logs', async () => {
    const failure = {
      kind: 'crash',
      node: 'n1',
      timeNs: run.history.at(-1)?.timeNs ?? 0,
      explanation: 'n1 crashed with <i>',
    };
    const logs = [{ timeNs: 0, node: 'n1', stream: 'stderr', text: '<img src=x>\n' }] as const;
    const { page, consoleMessages } = await opened({ ...run, failure, logs });
    assert.deepEqual(
      [await page.textContent('h1'), await page.textContent('.lead')],
      ['n1 crashed', `${failure.explanation}.`],
    );
    assert.match((await page.textContent('#story-steps')) ?? '', /<img src=x>/);
    assert.equal(await page.textContent('#story .failure p'), '✗ crash at n1');
    assert.deepEqual(consoleMessages, []);
  });
});
