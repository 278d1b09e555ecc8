/**
 * Each kind of page shows in Firefox what it shows in Chromium, and a link from either opens in the other.
 * Puppeteer drives both, since Playwright needs its own build of Firefox.
 */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch, type Browser, type Page } from 'puppeteer-core';
import { playgroundPage } from '../../harness/playground/page.ts';
import { renderBench } from '../../reports/bench/report.tsx';
import { itLong } from '../depth.ts';
import { temporaryFolder } from '../e2e/folder.ts';
import { missingProgram, needs } from '../programs.ts';
import { quorumBench } from './bench/syntheticBench.ts';
import { pageNames, samplePages } from './samplePages.ts';

const textsIn = (page: Page, selector: string): Promise<string[]> =>
  page.$$eval(selector, (all) => all.map(({ textContent }) => textContent));

/** Puppeteer's own click sends functions to the page, which tsx has made depend on a helper. */
const click = (page: Page, name: string): Promise<void> =>
  page.$$eval('button', (all, text) => all.find(({ textContent }) => textContent === text)!.click(), name);

describe('in Firefox', function () {
  this.timeout(300_000);
  const folder = temporaryFolder();
  let firefox: Browser;
  let chromium: Browser;
  const errors: unknown[] = [];
  before(async function () {
    needs(this, [...missingProgram('firefox-esr'), ...missingProgram('chromium')]);
    firefox = await launch({ browser: 'firefox', executablePath: '/usr/bin/firefox-esr' });
    chromium = await launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
  });
  afterEach(() => assert.deepEqual(errors, []));
  after(() => Promise.all([firefox?.close(), chromium?.close()]));

  async function open(browser: Browser, html: string, width: number, link = ''): Promise<Page> {
    const file = join(folder(), 'page.html');
    writeFileSync(file, html);
    const page = await browser.newPage();
    page.setDefaultTimeout(60_000);
    page.on('pageerror', (error) => errors.push(error));
    await page.setViewport({ width, height: 1000 });
    await page.goto(pathToFileURL(file).href + link);
    if (html.includes('id="packed"')) await page.waitForSelector('html.scripted');
    return page;
  }

  itLong('each kind of page has the same text as in Chromium, and fits a narrow window', async () => {
    const samples = await samplePages('en');
    const pages = [...pageNames.map((name) => samples[name]), renderBench(quorumBench(1, [3]), {})];
    for (const html of pages) {
      const expected = await textsIn(await open(chromium, html, 400), 'h1, h2, p, td');
      const page = await open(firefox, html, 400);
      assert.ok(expected.length > 3);
      assert.deepEqual(await textsIn(page, 'h1, h2, p, td'), expected);
      assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), expected[0]);
    }
  });

  itLong("the playground's link shows the same moment in the other browser, in both directions", async () => {
    const html = await playgroundPage();
    const moment = async (page: Page): Promise<string[]> => {
      await page.waitForSelector('#playground:not(:has(.seeking)) .cluster');
      return textsIn(page, '.outcome, .states, .transport time, .packet');
    };
    for (const [from, to] of [
      [chromium, firefox],
      [firefox, chromium],
    ] as const) {
      const page = await open(from, html, 1400);
      await moment(page);
      await click(page, 'Start load');
      await page.waitForSelector('.events .ok');
      await click(page, 'Share');
      await page.waitForSelector('.notice input');
      const shared = await moment(page);
      const { hash } = new URL(await page.$eval('.notice input', ({ value }) => value));
      assert.deepEqual(await moment(await open(to, html, 1400, hash)), shared);
    }
  });
});
