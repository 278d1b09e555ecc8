/** The playground in Chromium. Most tests ask for reduced motion, so that time moves only when they click. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { nodeId } from '../../../harness/base/ids.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { operationRows } from '../../../harness/playground/browser/historyRows.ts';
import { lessons } from '../../../harness/playground/lessons/index.ts';
import { encodeSession } from '../../../harness/playground/link.ts';
import { playgroundPage } from '../../../harness/playground/page.ts';
import { defaultSetup } from '../../../harness/playground/setupChoices.ts';
import { models } from '../../../nodes/index.ts';
import { runCommand } from '../../command.ts';
import { eventually } from '../../eventually.ts';
import { pageOpener } from '../../reports/chromium.ts';
import { assertAddressHoldsState, clickAny, type Visit } from '../../reports/randomVisit.ts';
import { itDeeper, itLong, itLongUnless } from '../../depth.ts';

const isSharingAddress = `document.querySelector('.notice input')?.value === location.href`;

describe('the playground in a browser', function () {
  this.timeout(180_000);
  const openPage = pageOpener();
  let html = '';
  let folder = '';
  let page: Page;
  let consoleMessages: readonly string[] = [];
  before(async () => {
    html = await playgroundPage();
    folder = mkdtempSync(join(tmpdir(), 'ordeal-playground-'));
    ({ page } = await openPage(''));
  });
  afterEach(() => assert.deepEqual(consoleMessages, []));
  after(() => rmSync(folder, { recursive: true, force: true }));

  async function open(link = '', { width = 1400, height = 1200, isCalm = true } = {}) {
    await page.emulateMedia({ reducedMotion: isCalm ? 'reduce' : 'no-preference' });
    ({ consoleMessages } = await openPage(html, { link, width, height }));
    await page.waitForSelector('#playground:not(:has(.seeking)) .cluster');
  }

  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const choose = (label: string, value: string) =>
    page.getByLabel(label, { exact: true }).selectOption(value);
  const textOf = (selector: string) => page.locator(selector).innerText();
  const textsOf = (selector: string) => page.locator(selector).allTextContents();
  const count = (selector: string) => page.locator(selector).count();
  const until = (condition: string) => eventually(condition, () => page.evaluate<boolean>(condition));
  const overflow = () => page.evaluate<number>('document.documentElement.scrollWidth - innerWidth');

  async function click(...names: string[]) {
    for (const name of names) await button(name).click();
  }

  async function stepUntil(selector: string, expected: number, step = () => click('Step')) {
    for (let steps = 0; (await count(selector)) !== expected; steps++) {
      assert.ok(steps < 300, `never ${expected} of ${selector}`);
      await step();
    }
  }

  async function request(node: string, name: string) {
    await click(node, name);
    await stepUntil('.events .open', 0);
  }

  /** n3 misses a write, and is then read. */
  async function readBehindPartition(reads: string) {
    await open();
    await choose('Nodes', '3');
    await choose('reads', reads);
    await stepUntil('.disc.leader', 1);
    await click('n3', 'Isolate');
    await request('n1', 'Write');
    await request('n3', 'Read');
  }

  /** Saves the scenario, replays it on the command line, and compares its operations with those on the page. */
  async function replaySaved() {
    const out = mkdtempSync(join(folder, 'runs-'));
    const [download] = await Promise.all([page.waitForEvent('download'), click('Save')]);
    await download.saveAs(join(out, 'saved.json'));
    const result = await runCommand(['sim', '--replay', join(out, 'saved.json'), '--out', out]);
    const lines = readFileSync(join(out, 'latest', 'history.jsonl'), 'utf8')
      .trim()
      .split('\n');
    const rows = operationRows(
      lines.map((line) => JSON.parse(line) as Op),
      undefined,
    );
    assert.ok(rows.length > 0 && rows.every(({ omitted }) => omitted === 0));
    assert.deepEqual(
      await textsOf('.events .bar > :is(time, b, span)'),
      rows.flatMap(({ atUs, node, text }) => [(atUs / 1e6).toFixed(3), node, text]),
    );
    return result;
  }

  it('stops at a stale read that clicks produced, and saves a scenario with the same history', async () => {
    await readBehindPartition('follower');
    assert.equal(await textOf('.verdict.invalid h2'), 'Not linearizable: stale read on "x"');
    assert.deepEqual(await textsOf('.events .offending > span'), ['x: write 1', 'x: read → null']);
    assert.deepEqual(await textsOf('.events .culprit > b'), ['n3']);
    assert.ok(await button('Step').isDisabled());
    const { code, stdout } = await replaySaved();
    assert.equal(code, 1);
    assert.ok(stdout.replaceAll(/\s+/g, ' ').includes(await textOf('.verdict .lead')), stdout);
  });

  itLong(
    'finds nothing in the same clicks with ReadIndex, and passes only after the final reads',
    async () => {
      await readBehindPartition('read-index');
      assert.equal(await textOf('.verdict h2'), 'No violation so far');
      assert.equal(await count('.verdict .icon'), 0);
      await click('Heal and finish');
      await page.waitForSelector('.verdict.valid');
      assert.equal((await replaySaved()).code, 0);
    },
  );

  itLong('rewinds from a violation and continues differently', async () => {
    await readBehindPartition('follower');
    await click('Rewind');
    await request('n1', 'Read');
    assert.deepEqual(await textsOf('.events .bar > span'), ['x: write 1', 'x: read → 1']);
    assert.equal(await textOf('.verdict h2'), 'No violation so far');
  });

  itLong('plays by itself, and its link shows the same moment', async () => {
    await open('', { isCalm: false });
    await choose('Speed', '3');
    await click('Start load', 'n4', 'Kill');
    await page.locator('.events .ok').nth(2).waitFor();
    await click('n1', 'Share');
    await until(isSharingAddress);
    const link = await page.evaluate<string>('location.hash');
    const moment = async () => [await textsOf('.outcome, .states, .transport time, .packet')];
    const shared = await moment();
    await open(link);
    assert.deepEqual(await moment(), shared);
  });

  it('can be used by keyboard, down to a single message', async () => {
    await open();
    await choose('Model', 'causal');
    const { keyboard } = page;
    const step = () => keyboard.press('ArrowRight');
    await button('More…').focus();
    await keyboard.type('2w');
    await stepUntil('.packet.data', 2, step);
    await page.locator('.packet.data').first().press('Enter');
    await keyboard.press('Enter');
    assert.equal(await count('.packet.held'), 1);
    await stepUntil('.states dt:text-is("x:")', 2, step);
    assert.deepEqual(await textsOf('.states li:has(dt:text-is("x:")) button'), ['n2', 'n3']);
    await keyboard.press('Tab');
    await keyboard.press('Enter');
    assert.equal(await count('.packet.held'), 0);
    assert.deepEqual(await textsOf('.events .fault span'), [
      'message n2 → n1 held',
      'message n2 → n1 dropped',
    ]);
  });

  for (const { name } of models)
    itLongUnless(name === 'raft')(
      `shows ${name} under load at 390 px, and computes what the command line does`,
      async () => {
        const moves = [{ atUs: 500_000, kind: 'start-load' }] as const;
        const setup = { ...defaultSetup(name), nodes: 7 };
        await open(`#session=${await encodeSession({ setup, moves, endUs: 3e6 })}`, { width: 390 });
        assert.equal(await count('.states li:has(dd)'), 7);
        assert.equal(await overflow(), 0);
        assert.notEqual((await replaySaved()).code, 1);
      },
    );

  async function assertLeadsThrough(followed: typeof lessons): Promise<void> {
    await open(`#lesson=${followed[0]?.name}&lang=es`, { width: 390 });
    const next = () => page.locator('.lesson .primary').click();
    for (const { title } of followed)
      for (const verdict of ['invalid', 'valid']) {
        assert.equal(await textOf('.lesson h2'), title.es);
        await stepUntil('.lesson .line .note', 0, next);
        assert.equal(await count(`.verdict.${verdict}`), 1, title.en);
        assert.equal(await overflow(), 0, title.en);
        await next();
      }
    assert.equal(await count('.setup'), 1);
  }

  // In CI, lessons.test.ts plays all of them without a browser.
  it('leads through the last lessons and their fixes with one button, in Spanish', () =>
    assertLeadsThrough(lessons.slice(-2)));

  itLong('leads through all lessons in that way', () => assertLeadsThrough(lessons));

  itLong('does not go on with a lesson that was taken over', async () => {
    await open('#lesson=stale-read');
    await click('Take over');
    await choose('Speed', '1');
    await click('Play');
    await page.locator('.transport time', { hasText: /^[1-9]/ }).waitFor();
    assert.equal(await count('.link.cut'), 0);
    assert.deepEqual(await textsOf('.events .bar > span'), ['x: write 1']);
  });

  for (const [kind, link, buttons] of [
    ['session', '', '.actions > .line:first-child > button, .states button'],
    ['lesson', '#lesson=read-repair', '.lesson .primary'],
  ] as const)
    itDeeper(`shows the moment and language in its address, and shares them: a ${kind}`, async (isDeep) => {
      await open(link);
      await page.keyboard.press('ArrowRight');
      const visit: Visit = {
        act: (prng) =>
          prng.pick([
            () => clickAny(page, `:is(${buttons}):not([aria-disabled=true])`, prng),
            () => page.keyboard.press('ArrowRight'),
            () => page.keyboard.press(prng.pick(['ArrowLeft', 'w'])),
            () => page.selectOption('select.language', prng.pick(['en', 'es'])),
          ])(),
        async shown() {
          await page.waitForSelector('#playground:not(:has(.seeking)) .cluster');
          // A bar that is already open has to follow the page.
          if ((await count('.notice')) === 0) await page.click('.export button');
          await until(isSharingAddress);
          return textsOf('h1, .lesson, .outcome, .states, .transport time, .packet');
        },
      };
      await assertAddressHoldsState(page, visit, { seed: 2, rounds: isDeep ? 20 : 1 });
    });

  it('returns from a lesson to the session with Back, and does not leave a lesson for a key', async () => {
    await open();
    await click('Kill');
    await page.waitForURL(/session=/);
    assert.match(await textOf('.keys'), /R reads/);
    await choose('Lesson', 'election');
    await page.waitForURL(/lesson=election/);
    await page.locator('.cluster').press('r');
    assert.deepEqual([await count('.disc.down'), await count('.lesson')], [0, 1]);
    assert.doesNotMatch(await textOf('.keys'), /R reads/);
    await page.goBack();
    await page.waitForSelector('.disc.down');
  });

  it('keeps the cluster on a small screen at a violation', async () => {
    await open('#lesson=stale-read&step=99', { width: 1366, height: 768 });
    const box = await page.locator('.cluster').boundingBox();
    assert.equal(await count('.verdict.invalid'), 1);
    assert.ok(box && box.y + box.height < 768, JSON.stringify(box));
  });

  it('restores an emptied field, and reports a refused value in view', async () => {
    await open('', { width: 400, height: 500 });
    await click('More…');
    const field = page.locator('.more input').last();
    const [before, enter] = [
      await field.inputValue(),
      (text: string) => field.fill(text).then(() => field.blur()),
    ];
    await enter('');
    assert.deepEqual([await field.inputValue(), await count('.notice')], [before, 0]);
    await enter('-1');
    await until(`document.querySelector('.notice')?.getBoundingClientRect().top >= 0`);
  });

  it('advises only what the page offers if too few requests succeeded', async () => {
    const reads = [1, 2, 3, 4, 5].map(
      (at) => ({ atUs: 1e6 + at * 1e4, kind: 'read', node: nodeId(2), key: 'x' }) as const,
    );
    const moves = [
      { atUs: 1e6, kind: 'kill', node: nodeId(2) },
      ...reads,
      { atUs: 2e6, kind: 'finish' },
    ] as const;
    await open(`#session=${await encodeSession({ setup: defaultSetup('raft'), moves, endUs: 2e7 })}`);
    assert.match(
      await textOf('.verdict.undecided .lead'),
      /^Too few reads or writes succeeded before the final reads/,
    );
  });

  it('plays on Space, instead of repeating the last click', async () => {
    await open();
    await click('Write');
    await page.keyboard.press('Space');
    assert.deepEqual([await button('Pause').count(), await count('.events .bar')], [1, 1]);
  });

  it('says why a link is bad, and stays usable', async () => {
    const linkOf = (setup: object) =>
      `#session=${deflateSync(JSON.stringify({ version: 1, setup, moves: [], endUs: 0 })).toString('base64url')}`;
    for (const [link, reason] of [
      ['#session=abc', /damaged/],
      ['#lesson=<img src=x>', /the lessons are/],
      [linkOf({ ...defaultSetup('raft'), bug: '<img src=x>' }), /the bug must be a word/],
      [linkOf({ ...defaultSetup('raft'), set: ['machine=sql'] }), /does not have the option machine/],
      [linkOf({ padding: ' '.repeat(20e6) }), /unpacks to more than/],
    ] as const) {
      await open(link);
      assert.match(await textOf('.notice'), reason);
      assert.equal(await count('img'), 0);
      await click('Kill');
      assert.equal(await count('.disc.down'), 1);
    }
  });
});
