import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { check, renderReport as renderChecked } from '../../harness/index.ts';
import { renderSubmission } from '../../reports/grade/submission.tsx';
import { renderReport } from '../../reports/report.tsx';
import { itemGrade, submissionGrade } from '../harness/grading/exports/grades.ts';
import { pageOpener } from './chromium.ts';
import { attacks, hostileRun } from './hostileRun.ts';
import { syntheticRun } from './syntheticRun.ts';

const drawnIn = async (page: Page): Promise<number> => Number(await page.getAttribute('html', 'data-drawn'));

async function boxOf(page: Page, selector: string): Promise<Record<'x' | 'y' | 'width' | 'height', number>> {
  const box = await page.locator(selector).first().boundingBox();
  assert.ok(box, selector);
  return box;
}

/** Sends the first mark found in a column of the latency plot a pointer event; returns where that was. */
const hoverOverMark = `(() => {
  const canvas = document.querySelector('#stack canvas'), box = canvas.getBoundingClientRect();
  const clientX = Math.round(box.left + 0.05 * box.width);
  for (let clientY = Math.round(box.top); clientY < box.bottom; clientY += 4) {
    canvas.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, clientX, clientY }));
    if (!document.querySelector('.tip').hidden) return [clientX, clientY];
  }
})()`;

/** The page's query, without the explorer's viewport. */
async function selectionIn(page: Page): Promise<string> {
  const fields = new URLSearchParams(await page.evaluate<string>('location.search'));
  for (const name of ['left', 'span']) fields.delete(name);
  return fields.toString();
}

describe('a page in a browser', () => {
  const open = pageOpener();

  describe('with the report of a run', () => {
    const small = syntheticRun({ seed: 7, operations: 500, seconds: 5, faults: true, staleRead: true });

    it('plots every operation, zooms by dragging, and opens the operation under the pointer', async () => {
      const run = syntheticRun({ seed: 7, operations: 2_500, seconds: 20, faults: true, staleRead: true });
      const { page, consoleMessages } = await open(renderReport(run), { link: '#overview' });
      assert.equal(await drawnIn(page), 2_500);
      await page.locator('#stack canvas').scrollIntoViewIfNeeded();
      const { x, y, width } = await boxOf(page, '#stack canvas');
      await page.mouse.move(x + 0.4 * width, y + 10);
      await page.mouse.down();
      await page.mouse.move(x + 0.6 * width, y + 10);
      await page.mouse.up();
      const zoomed = await drawnIn(page);
      assert.ok(zoomed > 100 && zoomed < 1_000, `${zoomed} drawn`);
      await page.keyboard.press('Escape');
      assert.equal(await drawnIn(page), 2_500);
      const mark = await page.evaluate<[number, number]>(hoverOverMark);
      const tip = (await page.textContent('.tip')) ?? '';
      const [, op] = /^k\d (?:read|write|cas).*: (?:ok|refused|failed|unknown)op (\d+) · n\d/.exec(tip) ?? [];
      await page.mouse.click(...mark);
      assert.equal(await selectionIn(page), `op=${op}`, tip);
      await page.goBack();
      assert.equal(await page.evaluate('location.hash'), '#overview');
      assert.deepEqual(consoleMessages, []);
    });

    it('shows the whole run on a phone, in every plot and with every legend', async () => {
      const { page } = await open(renderReport(small), { link: '#overview', width: 400 });
      const parts = await page.locator('#picture .tracks>svg, .stacked, #stack canvas, .key span').all();
      assert.ok(parts.length > 20);
      for (const part of parts) {
        const box = await part.boundingBox();
        assert.ok(box && box.x >= 0 && box.x + box.width <= 400);
      }
      assert.equal(await drawnIn(page), 500);
    });

    it('keeps the commonest error of an operation on one line', async () => {
      const { page } = await open(renderReport(small));
      await page.evaluate(`document.querySelectorAll('details').forEach((fold) => { fold.open = true; })`);
      const box = await page.locator('#kinds .errors span').first().boundingBox();
      assert.ok(box && box.height < 30, `${box?.height} pixels high`);
    });

    it('keeps the colours of its bars in high-contrast mode', async () => {
      const { page } = await open(renderReport(small));
      const fill = `getComputedStyle(document.querySelector('.bars.ok')).fill`;
      const normal = await page.evaluate<string>(fill);
      await page.emulateMedia({ forcedColors: 'active' });
      const forced = await page.evaluate<string>(fill);
      await page.emulateMedia({ forcedColors: null });
      assert.match(normal, /^rgb/);
      assert.equal(forced, normal);
    });

    it('draws only the operations in view, and merges them when there are many', async () => {
      const run = syntheticRun({ seed: 7, operations: 5_000, seconds: 20, faults: true, staleRead: true });
      const { page, consoleMessages } = await open(renderReport(run), { link: '#op=1234' });
      assert.equal(await page.textContent('#matching'), '5,000 operations');
      const bars = await page.locator('#clients .op').count();
      assert.ok(bars > 0 && bars < 100, `${bars} bars`);
      await page.keyboard.press('0');
      assert.ok((await boxOf(page, '#clients .dense.ok')).width > 900);
      assert.equal(await page.locator('#clients .op').count(), 1, 'the violation');
      assert.deepEqual(consoleMessages, []);
    });

    it('shows faults above the clients, and times to scale on request', async () => {
      const { page, consoleMessages } = await open(renderReport(small), { link: '#history' });
      await page.check('#to-scale');
      await page.keyboard.press('0');
      const faults = small.history.filter(({ f }) => f.startsWith('start-'));
      assert.ok(faults.length > 0);
      assert.equal(await page.locator('#clients .fault').count(), faults.length);
      assert.match((await page.textContent('#clients')) ?? '', /^0 s1 s2 s3 s4 s/);
      assert.deepEqual(consoleMessages, []);
    });

    it('fits the page, the checks, the counterexample and the explorer on a phone', async () => {
      const { page } = await open(renderReport(small), { width: 400 });
      for (const panel of ['#checks', '#history']) await page.click(`${panel} h2`);
      const beyond = `['html', '#checks .scroll', '.scroll.narrow', '#explorer']
        .map((part) => document.querySelector(part))
        .map((one) => one.clientWidth > 0 && one.scrollWidth - one.clientWidth)`;
      assert.deepEqual(await page.evaluate(beyond), [0, 0, 0, 0]);
    });

    it('labels no time that starts left of the history in view', async () => {
      const { page } = await open(renderReport(small), { link: '#op=500' });
      for (let pans = 0; pans < 8; pans++) {
        await page.keyboard.press('Shift+ArrowRight');
        assert.notEqual(await page.locator('#clients .tick-mark').count(), 0);
        assert.equal(await page.locator('#clients .tick-mark[d^="M-"]').count(), 0);
      }
    });

    it('breaks a command between its words', async () => {
      const repro = `ordeal jepsen ${'--time-limit 30 --seed 1 '.repeat(8)}--no-install`;
      const html = renderReport({ ...small, results: { ...small.results, repro } });
      const { page } = await open(html, { width: 400 });
      const linesOfWords = `(() => {
        const texts = document.createTreeWalker(document.querySelector('#repro'), NodeFilter.SHOW_TEXT);
        const lines = new Set(), range = new Range();
        while (texts.nextNode())
          for (const { index, 0: word } of texts.currentNode.data.matchAll(/\\S+/g)) {
            range.setStart(texts.currentNode, index);
            range.setEnd(texts.currentNode, index + word.length);
            lines.add(range.getClientRects().length);
          }
        return [...lines];
      })()`;
      assert.deepEqual(await page.evaluate(linesOfWords), [1]);
      await page.click('#repro');
      assert.equal(await page.evaluate('String(getSelection())'), repro);
    });

    it('draws the deciding operations on a phone, and keeps the lane labels in view when a diagram scrolls', async () => {
      const anomalies = small.results.checkers['linearizable']?.anomalies.map((one) => ({
        ...one,
        minimal: [],
      }));
      const checkers = { linearizable: { valid: false, anomalies: anomalies ?? [], stats: {} } };
      const { page } = await open(renderReport({ ...small, results: { ...small.results, checkers } }), {
        width: 400,
      });
      const drawn = '#counterexample .narrow .bar';
      assert.ok(await page.isVisible(`${drawn}.culprit`));
      assert.equal(await page.locator(drawn).count(), 3, 'the read and both writes');
      for (const bar of await page.locator(drawn).all()) {
        const box = await bar.boundingBox();
        assert.ok(box && box.x >= 0 && box.x + box.width <= 400);
      }
      await page.setViewportSize({ width: 700, height: 1200 });
      const places = `[120, 0].flatMap((scrolled) => {
        const names = document.querySelector('.lane-names'), scroll = names.closest('.scroll');
        scroll.scrollLeft = scrolled;
        scroll.dispatchEvent(new Event('scroll'));
        return [scroll.scrollLeft, Math.round(names.getBoundingClientRect().left - scroll.getBoundingClientRect().left)];
      }).join()`;
      assert.equal(await page.evaluate(places), '120,0,0,0');
    });

    it('shows the whole counterexample of a failed grade item without scrolling', async () => {
      const trial = { name: 'seed 7', outcome: 'violated', repeat: '', seconds: 1, evidence: 'run' } as const;
      const grade = submissionGrade('ana', [itemGrade('reads', 0, { why: 'stale', trials: [trial] })]);
      const book = { release: '1', sandbox: 'none' };
      const { page } = await open(
        renderSubmission({ grade, book, language: 'en', evidence: new Map([['run', small]]) }),
      );
      const beyond = `[...document.querySelectorAll('.scroll')]
        .filter((one) => one.clientWidth > 0)
        .map((one) => one.scrollWidth - one.clientWidth)`;
      assert.deepEqual(await page.evaluate(beyond), [0]);
    });

    it('shows hostile text, and executes none of it', async () => {
      const { page, consoleMessages } = await open(renderReport(hostileRun()), { link: '#op=0' });
      assert.ok(await drawnIn(page));
      assert.ok((await page.textContent('#selected'))?.includes(attacks[1] ?? '-'));
      assert.equal(await page.locator('script').count(), 2);
      assert.equal(await page.locator('img').count(), 0);
      assert.deepEqual(consoleMessages, []);
    });

    it('blocks an injected script with its content security policy', async () => {
      const smuggled = '<script>document.documentElement.dataset.smuggled = "1"</script>';
      const { page, consoleMessages } = await open(
        renderReport(small).replace('<main>', `${smuggled}<main>`),
      );
      assert.equal(await page.getAttribute('html', 'data-smuggled'), null);
      assert.match(consoleMessages.join('\n'), /Content Security Policy/);
    });
  });

  describe('with the history explorer', () => {
    // Each operation's number is its call time. The write of 3 takes effect before that of 4, although it started later.
    const html = renderChecked(
      check(
        [
          { process: 0, f: 'write', key: 'x', input: 1, call: 0, return: 1 },
          { process: 1, f: 'write', key: 'y', input: 4, call: 2, return: 5 },
          { process: 0, f: 'write', key: 'y', input: 3, call: 3, return: 4 },
          { process: 1, f: 'read', key: 'y', output: 4, call: 6, return: 7 },
          {
            process: 2,
            f: 'write',
            key: 'x',
            input: 9,
            call: 8,
            return: 9,
            outcome: 'fail',
            error: 'no leader',
          },
          { process: 0, f: 'write', key: 'x', input: 2, call: 10, return: 11 },
          { process: 1, f: 'read', key: 'x', output: 1, call: 12, return: 13 },
          { process: 2, f: 'write', key: 'y', input: 5, call: 14 },
          { process: 2, f: 'read', key: 'y', output: 4, call: 16, return: 17 },
        ],
        { spec: 'register' },
      ),
    );
    const bars = (page: Page): Promise<string[]> => page.locator('#clients .op title').allTextContents();
    const steps = (page: Page): Promise<string[]> => page.locator('#steps tbody tr').allInnerTexts();
    const press = async (page: Page, key: string): Promise<unknown> => {
      await page.keyboard.press(key);
      return selectionIn(page);
    };

    it('opens at the violation, with the longest partial linearization and its states', async () => {
      const { page, consoleMessages } = await open(html, { link: '#history' });
      assert.deepEqual(await bars(page), ['write 1', 'write 9 ✕', 'write 2', 'read → 1']);
      assert.equal(await page.textContent('#clients .blamed title'), 'read → 1');
      assert.equal(await page.textContent('#steps h3'), 'Longest partial linearization of x: 2 steps');
      assert.deepEqual(await steps(page), [
        '1\twrite 1\t0\t1',
        '2\twrite 2\t0\t2',
        '✗\tread → 1\t1\timpossible',
      ]);
      assert.deepEqual(await page.locator('#clients .state title').allTextContents(), ['null', '1', '2']);
      assert.match((await page.textContent('#selected')) ?? '', /the state could only be 2/);
      assert.deepEqual(consoleMessages, []);
    });

    it('follows links to either event of an operation, and says if there is none', async () => {
      const { page } = await open(html, { link: '#op=7&key=y' });
      assert.equal(await page.textContent('#selected h3'), 'read → 4');
      assert.deepEqual((await steps(page)).slice(0, 2), ['1\twrite 3\t0\t3', '2\twrite 4\t1\t4']);
      await page.click('#counterexample a[href^="#op="]');
      await page.waitForSelector('#selected h3:text("read → 1")');
      assert.equal(await page.inputValue('#filter-key'), 'x');
      await page.evaluate('location.hash = "#op=99"');
      await page.waitForSelector('#selected :text("This history has no op 99.")');
    });

    it('filters by key, process, outcome and text', async () => {
      const { page, consoleMessages } = await open(html, { link: '#history' });
      await page.selectOption('#filter-key', '');
      assert.equal((await bars(page)).length, 9);
      // The client that crashed keeps its lane.
      assert.equal(await page.locator('#clients > text:text-matches("^process")').count(), 3);
      await page.selectOption('#filter-process', '0');
      assert.deepEqual(await bars(page), ['x: write 1', 'y: write 3', 'x: write 2']);
      await page.selectOption('#filter-outcome', 'info');
      assert.equal(await page.textContent('#selected'), 'No operation matches the filters.');
      await page.selectOption('#filter-process', '');
      assert.deepEqual(await bars(page), ['y: write 5 ?']);
      await page.focus('#stage');
      await press(page, 'Escape');
      await press(page, '/');
      await page.keyboard.type('no lead');
      assert.deepEqual(await bars(page), ['x: write 9 ✕']);
      assert.equal(await page.textContent('#matching'), '1 of 9 operations');
      assert.deepEqual(consoleMessages, []);
    });

    it('is usable with the keyboard alone, and keeps a link to the selection in the address', async () => {
      const { page } = await open(html, { link: '#op=0' });
      for (const [key, link] of [
        ['ArrowRight', 'op=2'],
        ['ArrowUp', 'op=3'],
        ['ArrowDown', 'op=2'],
        ['ArrowDown', 'op=6'],
        ['k', 'key=y&op=6'],
        ['End', 'key=y&op=16'],
        ['ArrowLeft', 'key=y&op=14'],
        ['v', 'key=x&op=12'],
        ['Escape', 'op=12'],
        ['Home', 'op=0'],
      ] as const)
        assert.equal(await press(page, key), link, key);
    });

    it('selects by clicking, zooms, and pans by dragging', async () => {
      const { page } = await open(html, { link: '#op=0' });
      const bar = '#clients .op:has(title:text-is("y: write 3")) rect';
      const before = await boxOf(page, bar);
      await page.mouse.click(before.x + 10, before.y + 10);
      assert.equal(await page.textContent('#selected h3'), 'write 3');
      await press(page, '+');
      const zoomed = await boxOf(page, bar);
      assert.ok(Math.abs(zoomed.width - 2 * before.width) < 3, `${before.width} became ${zoomed.width}`);
      await page.mouse.down();
      await page.mouse.move(before.x - 40, before.y + 10);
      await page.mouse.up();
      assert.equal(Math.round(zoomed.x - (await boxOf(page, bar)).x), 50);
    });
  });
});
