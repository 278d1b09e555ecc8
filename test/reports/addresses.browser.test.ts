/** The state of a class's table and of a run's timeline and history, and the links between pages. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import type { Gradebook } from '../../harness/contract/grading.ts';
import { renderClass } from '../../reports/grade/class.tsx';
import { renderSubmission } from '../../reports/grade/submission.tsx';
import { withWayBack } from '../../reports/grade/wayBack.tsx';
import { linkToSpan } from '../../reports/plots/spanLink.ts';
import { renderReport } from '../../reports/report.tsx';
import { itDeeper } from '../depth.ts';
import { itemGrade, submissionGrade } from '../harness/grading/exports/grades.ts';
import { pageOpener } from './chromium.ts';
import { assertAddressHoldsState, clickAny, type Visit } from './randomVisit.ts';
import { syntheticRun } from './syntheticRun.ts';

describe('the address of a page', function () {
  this.timeout(180_000);
  const open = pageOpener();
  const run = syntheticRun({ seed: 7, operations: 300, seconds: 5, faults: true, staleRead: true });

  describe('of a class', () => {
    const evidence = 'submissions/Ána 1/runs/first';
    const trial = {
      name: 'seed 7',
      outcome: 'violated',
      repeat: 'ordeal sim .',
      seconds: 1,
      evidence,
    } as const;
    const submissions = Array.from({ length: 60 }, (_, at) =>
      submissionGrade(`${['Zoe', 'Ána', 'Bo'][at % 3]} ${at}`, [
        itemGrade('reads', at % 2 === 0 ? 10 : 0, { why: 'stale', trials: [trial] }),
        itemGrade('writes', at % 11),
      ]),
    );
    const book: Gradebook = {
      version: 1,
      release: '1',
      sandbox: 'none',
      submissions,
      reconciliation: { leftOver: [], submissions: 60, ungraded: [], dropped: [] },
    };
    const pageOf = (at: number): string =>
      renderSubmission({
        grade: submissions[at]!,
        book,
        language: 'en',
        evidence: new Map([[evidence, run]]),
      });
    const names = (page: Page): Promise<string[]> =>
      page.locator('.matrix tbody th:visible').allTextContents();

    itDeeper('holds the sorting and the filter', async (isDeep) => {
      const { page, consoleMessages } = await open(renderClass(book, 'en'));
      const visit: Visit = {
        act: (prng) =>
          prng.chance(0.7)
            ? clickAny(page, 'thead button', prng)
            : page.fill('#filter input', prng.pick(['', 'ana', '1'])),
        shown: async () => [
          await names(page),
          await page.inputValue('#filter input'),
          await page.evaluate(`[...document.querySelectorAll('thead th')].map((one) => one.ariaSort)`),
        ],
      };
      await assertAddressHoldsState(page, visit, { seed: 3, rounds: isDeep ? 30 : 2 });
      assert.deepEqual(consoleMessages, []);
    });

    it('leads from a lost item to its evidence and its run, and back to the table as it was', async () => {
      const out = mkdtempSync(join(tmpdir(), 'ordeal-class-'));
      try {
        mkdirSync(join(out, evidence), { recursive: true });
        const linked = (report: string): string => withWayBack(report, submissions[1]!, evidence, 'en');
        writeFileSync(join(out, 'index.html'), renderClass(book, 'en'));
        writeFileSync(join(out, 'submissions/Ána 1/report.html'), pageOf(1));
        writeFileSync(join(out, evidence, 'report.html'), linked(linked(renderReport(run))));
        const { page } = await open('');
        await page.goto(pathToFileURL(join(out, 'index.html')).href);
        await page.fill('#filter input', 'ana 1');
        await page.click('thead button');
        assert.equal(await page.getAttribute('thead th', 'aria-sort'), 'ascending');
        assert.deepEqual(await names(page), ['Ána 1', 'Ána 10', 'Ána 13', 'Ána 16', 'Ána 19']);
        await page.click('thead button');
        await page.locator('tr:has(th :text-is("Ána 1")) td.lost a').click();
        await page.waitForSelector('#reads:target .repro button');
        await page.click('#reads .beside-class a');
        await page.waitForSelector('html.scripted');
        await page.getByRole('link', { name: '← ' }).click();
        await page.waitForSelector('#filter');
        assert.deepEqual(await names(page), ['Ána 19', 'Ána 16', 'Ána 13', 'Ána 10', 'Ána 1']);
      } finally {
        rmSync(out, { recursive: true, force: true });
      }
    });

    it("links to no run in another student's folder", () => {
      assert.doesNotMatch(pageOf(3), /runs\/first/);
    });
  });

  describe('of a run', () => {
    const html = renderReport(run);
    const span = (page: Page): Promise<string> => page.evaluate('location.search');

    /** From and to are shares of the plot's width. */
    async function drag(
      page: Page,
      from: number,
      to: number,
      byTouch: boolean,
      plot = '#stack canvas',
    ): Promise<void> {
      await page.locator(plot).scrollIntoViewIfNeeded();
      const { x, y, width } = (await page.locator(plot).boundingBox())!;
      const [start, end] = [from, to].map((share) => ({ x: x + share * width, y: y + 20 }));
      if (byTouch) {
        const session = await page.context().newCDPSession(page);
        await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [start!] });
        await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [end!] });
        await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
        return session.detach();
      }
      await page.mouse.move(start!.x, start!.y);
      await page.mouse.down();
      await page.mouse.move(end!.x, end!.y);
      return page.mouse.up();
    }

    itDeeper("holds the timeline's zoom", async (isDeep) => {
      const { page, consoleMessages } = await open(html, { link: '#overview' });
      const visit: Visit = {
        act: (prng) =>
          prng.pick([
            () => drag(page, prng.next() / 3, 0.5 + prng.next() / 3, false),
            () => clickAny(page, '#zoom-note button', prng),
            () => page.press('#overview [role=group]', prng.pick(['+', '-', 'ArrowLeft', 'ArrowRight'])),
          ])(),
        async shown() {
          await page.waitForSelector('html.scripted');
          return [
            await page.getAttribute('html', 'data-drawn'),
            await page.getAttribute('.zoomed', 'viewBox'),
            await page.textContent('#time-axis .ticks'),
          ];
        },
      };
      await assertAddressHoldsState(page, visit, { seed: 4, rounds: isDeep ? 30 : 2 });
      assert.deepEqual(consoleMessages, []);
    });

    /** Following a link to an operation ends with another address. */
    async function historyIn(page: Page): Promise<unknown> {
      await page.waitForSelector('html.scripted');
      await page.evaluate(
        `new Promise(function poll(done) { location.hash.includes('=') ? setTimeout(poll, 10, done) : done(); })`,
      );
      return [
        await page.innerHTML('#clients'),
        await page.textContent('#selected'),
        await page.textContent('#matching'),
        await page.isChecked('#to-scale'),
      ];
    }

    itDeeper("holds the history's selection, filter, pan and zoom", async (isDeep) => {
      const { page, consoleMessages } = await open(html, { link: '#history' });
      const keys = ['+', '-', 'Shift+ArrowLeft', 'Shift+ArrowRight', 'ArrowRight', 'k', 'v', 'Escape'];
      const visit: Visit = {
        async act(prng) {
          if ((await page.evaluate('location.hash')) !== '#history')
            return page.click('nav a[href="#history"]');
          return prng.pick([
            () => drag(page, 0.2 + prng.next() / 2, 0.2 + prng.next() / 2, false, '#clients'),
            () => drag(page, prng.next(), prng.next(), false, '#minimap'),
            () => page.press('#stage', prng.pick(keys)),
            () => clickAny(page, '.toolbar button, #to-scale', prng),
            () => clickAny(page, '#selected a', prng),
            () => page.click('nav a[href="#checks"]'),
          ])();
        },
        shown: () => historyIn(page),
      };
      await assertAddressHoldsState(page, visit, { seed: 5, rounds: isDeep ? 30 : 2 });
      assert.deepEqual(consoleMessages, []);
    });

    it("holds the history's view after the wheel has moved it", async () => {
      const { page } = await open(html, { link: '?op=100&left=2000&span=900#history' });
      await page.hover('#clients');
      const before = await page.locator('#minimap .window').getAttribute('x');
      await page.mouse.wheel(300, 0);
      await page.waitForSelector(`#minimap .window:not([x="${before}"])`);
      await page.mouse.move(0, 0);
      await page.waitForURL(/left=2[1-9]\d\d&op=\d+&span=900/);
      const shown = await historyIn(page);
      await page.reload();
      assert.deepEqual(await historyIn(page), shown);
    });

    it('ignores a view of the history that is none', async () => {
      const shownAt = async (view: string) => historyIn((await open(html, { link: `?op=0&${view}` })).page);
      const expected = await shownAt('span=');
      for (const view of ['span=-5', 'span=1e-300', 'span=Infinity', 'span=900&left=x'])
        assert.deepEqual(await shownAt(view), expected, view);
    });

    it('zooms by touch, and pans by keyboard', async () => {
      const { page } = await open(html, { link: '?from=1&to=2', width: 400 });
      await page.press('#overview [role=group]', 'ArrowRight');
      assert.equal(await span(page), '?from=1.5&to=2.5');
      await drag(page, 0.2, 0.7, true);
      await page.waitForURL(/from=1\.(7|69).*to=2\.(2|19)/);
    });

    it('follows a link to a part of the timeline, and returns with Back', async () => {
      const link = `<a id="situation" href="${linkToSpan({ fromNs: 2e9, toNs: 3e9 })}">there</a>`;
      const { page } = await open(html.replace('<main>', `<main>${link}`));
      await page.click('#situation');
      assert.deepEqual([await span(page), await page.isVisible('#stack')], ['?from=1.9&to=3.1', true]);
      await page.goBack();
      assert.equal(await page.getAttribute('html', 'data-drawn'), '300');
    });

    it('holds whether the history is to scale, which finds an operation by its number', async () => {
      const { page } = await open(html, { link: '#op=0' });
      await page.check('#to-scale');
      const axis = await page.textContent('#clients');
      await page.reload();
      await page.waitForSelector('html.scripted');
      assert.deepEqual([await page.isChecked('#to-scale'), await page.textContent('#clients')], [true, axis]);
      await page.fill('#filter-find', 'op 0');
      assert.equal(await page.textContent('#matching'), '1 of 300 operations');
    });
  });
});
