/** What the explorer and the diagrams show of a counterexample when a page opens. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { checkFile } from '../../harness/check/checkFile.ts';
import { reportWriter } from '../../harness/check/writeReport.ts';
import { check, renderReport, type OperationInput } from '../../harness/index.ts';
import { temporaryFolder } from '../e2e/folder.ts';
import { fileIn } from '../harness/cli/check/inProcess.ts';
import { pageOpener } from './chromium.ts';

const reportOf = (history: readonly OperationInput[], spec: string): string =>
  renderReport(
    check(history, { spec, guarantee: spec === 'list-append' ? 'strict-serializable' : 'linearizable' }),
  );

/** Reads one key as empty, and appends to another. */
const skewed = (process: number, read: string, written: string): OperationInput => ({
  process,
  f: 'txn',
  input: [
    ['r', read, null],
    ['append', written, 1],
  ],
  output: [
    ['r', read, []],
    ['append', written, 1],
  ],
  call: process,
  return: 10 + process,
});

/** A stale read, 300 operations and 40 lanes away from the write that it missed. */
const distant: OperationInput[] = [
  { process: 0, f: 'write', input: 1, call: 0, return: 1 },
  { process: 1, f: 'write', input: 2, call: 2, return: 3 },
  ...Array.from({ length: 300 }, (_, at) => ({
    process: 2 + (at % 40),
    f: 'read',
    output: 2,
    call: 4 + 2 * at,
    return: 5 + 2 * at,
  })),
  { process: 50, f: 'read', output: 1, call: 700, return: 701 },
];

const textsOf = (page: Page, selector: string): Promise<string[]> => page.locator(selector).allTextContents();

/** The number of outlined bars, after checking that each lies inside the explorer's frame and right of the lane names. */
async function barsInView(page: Page): Promise<number> {
  const [frame, names] = await Promise.all(
    ['#stage', '#clients .margin'].map((one) => page.locator(one).boundingBox()),
  );
  const bars = await page.locator('#clients :is(.proof, .blamed) rect').all();
  for (const bar of bars) {
    const box = await bar.boundingBox();
    assert.ok(frame && names && box);
    assert.ok(box.x >= names.x + names.width && box.x + box.width <= frame.x + frame.width, 'horizontally');
    assert.ok(box.y >= frame.y && box.y + box.height <= frame.y + frame.height, 'vertically');
  }
  return bars.length;
}

describe('a counterexample in a browser', () => {
  const open = pageOpener();
  const folder = temporaryFolder();

  it('labels the transactions of a write skew, joins them with arrows, and blames neither', async () => {
    const html = reportOf([skewed(0, 'x', 'y'), skewed(1, 'y', 'x')], 'list-append');
    const { page, consoleMessages } = await open(html, { width: 390, link: '#history' });
    assert.deepEqual(
      (await textsOf(page, '#clients .op text')).map((text) => text.slice(0, 7)),
      ['T1: r x', 'T2: r y'],
    );
    assert.deepEqual(await textsOf(page, '#clients .dependency text'), ['rw x', 'rw y']);
    assert.deepEqual((await textsOf(page, '#counterexample .dependency text')).slice(0, 2), ['rw x', 'rw y']);
    assert.equal(await page.locator('.blamed.op, .bar.culprit').count(), 0);
    assert.doesNotMatch((await page.textContent('#counterexample')) ?? '', /incorrect/);
    assert.equal(await barsInView(page), 2);
    assert.deepEqual(consoleMessages, []);
  });

  it('marks the label of a link as cut off, and only if it is', async () => {
    for (const key of ['y', 'y'.repeat(30)]) {
      const { page } = await open(reportOf([skewed(0, 'x', key), skewed(1, key, 'x')], 'list-append'), {
        link: '#history',
      });
      const link = await page
        .locator('#explorer a', { hasText: /^T\d: / })
        .first()
        .textContent();
      assert.equal(link?.includes('… (op '), key !== 'y');
    }
  });

  it('labels the sends and polls of a cycle of Kafka transactions, and joins them with arrows', async () => {
    const history = `
      [0 :invoke :txn [[:send :a 1] [:poll]]]
      [1 :invoke :txn [[:poll]]]
      [1 :ok :txn [[:poll {:a [[0 1]]}]]]
      [2 :invoke :txn [[:send :b 2]]]
      [2 :ok :txn [[:send :b [0 2]]]]
      [0 :ok :txn [[:send :a [0 1]] [:poll {:b [[0 2]]}]]]`;
    const report = join(folder(), 'kafka.html');
    reportWriter(report, '')(checkFile(fileIn(folder(), 'kafka.edn', history)));
    const { page } = await open(readFileSync(report, 'utf8'), { link: '#history' });
    assert.deepEqual((await textsOf(page, '#clients .op text')).map((text) => text.slice(0, 11)).sort(), [
      'T1: a: send',
      'T1: b: poll',
      'T2: a: poll',
      'T3: b: send',
    ]);
    assert.deepEqual(await textsOf(page, '#clients .dependency text'), ['wr a', 'real time', 'wr b']);
    const tops = await page
      .locator('#clients .dependency text')
      .evaluateAll((all) => all.map((one) => Number(one.getAttribute('y'))));
    assert.ok(
      tops.every((top, at) => top > (tops[at - 1] ?? 0) + 20),
      'the arrows run from top to bottom',
    );
    assert.equal(await page.locator('.blamed.op, .bar.culprit').count(), 0);
    assert.equal(await barsInView(page), 4);
  });

  it('shows a scattered counterexample alone, until the filter is cleared', async () => {
    const html = reportOf(distant, 'register');
    for (const options of [
      { width: 390, link: '#history' },
      { width: 1280, link: '#op=604' },
    ]) {
      const { page } = await open(html, options);
      assert.ok((await barsInView(page)) >= 3);
      assert.deepEqual(await textsOf(page, '#clients .blamed title'), ['read → 1']);
      assert.match((await page.textContent('#matching')) ?? '', /^\d of 303 operations$/);
      await page.selectOption('#filter-violation', '');
      assert.equal(await page.textContent('#matching'), '303 operations');
    }
  });

  it('names the holder of a lock, and shows its failed release', async () => {
    const history: OperationInput[] = [
      { process: 3, f: 'acquire', call: 0, return: 1 },
      { process: 3, f: 'release', outcome: 'fail', call: 2, return: 3 },
      { process: 0, f: 'acquire', call: 4, return: 5 },
    ];
    const { page } = await open(reportOf(history, 'lock'), { width: 390, link: '#history' });
    assert.deepEqual(await textsOf(page, '#clients .state title'), ['free', 'held by process 3']);
    assert.deepEqual(await textsOf(page, '#clients .op title'), ['acquire', 'release ✕', 'acquire']);
    assert.equal(await barsInView(page), 3);
  });
});
