import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { renderBench } from '../../../reports/bench/report.tsx';
import { itDeeper } from '../../depth.ts';
import { pageOpener } from '../chromium.ts';
import { assertAddressHoldsState, clickAny, type Visit } from '../randomVisit.ts';
import { bothGrids } from './bothGrids.ts';
import { withTolerances } from './profiles.ts';
import { quorumBench } from './syntheticBench.ts';

/** Selects each metric in turn, and collects the value that the first cell shows in large type. */
const choose = `[...document.querySelectorAll('input[name=figure]')].map((choice) => {
  document.querySelector('label[for=' + choice.id + ']').click();
  return [...document.querySelectorAll('td.cell .shown b')].find((value) => value.checkVisibility()).innerText;
}).join('|')`;

/** The texts in each chart that overlap, and the lines that look the same as another. */
const clashes = `[...document.querySelectorAll('svg.chart')].flatMap((chart) => {
  const texts = [...chart.querySelectorAll('.line-name')].map((text) => [text.textContent, text.getBBox()]);
  const overlap = (a, b) =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y + 1 < b.y + b.height && b.y + 1 < a.y + a.height;
  const looks = [...chart.querySelectorAll('path.line:has(title)')].map((line) => {
    const { stroke, strokeDasharray } = getComputedStyle(line);
    return stroke + strokeDasharray;
  });
  return [
    ...texts.filter(([, box], at) => texts.slice(0, at).some(([, other]) => overlap(box, other))).map(([text]) => text),
    ...looks.filter((look, at) => looks.indexOf(look) < at),
  ];
})`;

/** The text, the values of the controls, and the shapes of the plots. */
const everything = `[
  document.querySelector('main').textContent,
  [...document.querySelectorAll('.choosing input')].map((one) => (one.type === 'radio' ? one.checked : one.value)),
  [...document.querySelectorAll('.chart *')].map((one) => ['class', 'x', 'cx', 'd'].map((name) => one.getAttribute(name))).join(),
]`;

describe('the benchmark page in a browser', () => {
  const openFolded = pageOpener();
  const open: typeof openFolded = async (...args) => {
    const opened = await openFolded(...args);
    await opened.page.evaluate(
      `document.querySelectorAll('.panel>details').forEach((one) => (one.open = true))`,
    );
    return opened;
  };
  const html = renderBench(quorumBench(1, [3]), {});

  it('opens without console messages', async () => assert.deepEqual((await open(html)).consoleMessages, []));

  it('opens on the recommendation and the grid, and unfolds a section for its link', async () => {
    const { page } = await openFolded(html);
    const isShown = (selector: string): Promise<boolean> => page.locator(selector).first().isVisible();
    assert.deepEqual(await Promise.all(['.answer', '.cell', '#requirements'].map(isShown)), [
      true,
      true,
      false,
    ]);
    await page.getByRole('link', { name: 'Your needs' }).click();
    await page.locator('#requirements').waitFor();
  });

  itDeeper('shows the state in its address, and marks only what its answers recommend', async (isDeep) => {
    const { page, consoleMessages } = await openFolded(
      renderBench(withTolerances(quorumBench(1, [2, 3])), {}),
      {
        link: '#controls',
      },
    );
    const visit: Visit = {
      async act(prng) {
        if (prng.chance(0.8)) return clickAny(page, '.choosing label', prng);
        await page.getByLabel('Each node is down').fill(prng.pick(['0.5', '10', '150']));
        await page.getByLabel('Each node is down').blur();
      },
      async shown() {
        const best = await page.locator('.sentence strong').allTextContents();
        const starred = await page.locator('#plane th:has(.chip.recommended) .subject').allTextContents();
        assert.deepEqual(starred.toSorted(), best.toSorted());
        for (const mark of ['.cell.recommended', '#latency .band:not(.key *)'])
          assert.equal(await page.locator(mark).count(), best.length, mark);
        return page.evaluate(everything);
      },
    };
    await assertAddressHoldsState(page, visit, { seed: 1, rounds: isDeep ? 20 : 1 });
    assert.deepEqual(consoleMessages, []);
  });

  it('ignores values in its address that no control offers', async () => {
    const shownAt = async (link: string) => (await openFolded(html, { link })).page.evaluate(everything);
    assert.deepEqual(
      await shownAt('?failures=99&staleness=<b>&failurePercent=-1&figure=x'),
      await shownAt(''),
    );
  });

  it('keeps its controls in place, with the answer and any error in view', async () => {
    const { page } = await openFolded(renderBench(bothGrids(), {}), {
      link: '#controls',
      width: 1280,
      height: 800,
    });
    const before = await page.locator('[for=nines-6]').boundingBox();
    for (const id of ['staleness-any', 'nines-5', 'failures-0']) await page.click(`[for=${id}]`);
    await page.getByLabel('Each node is down').fill('150');
    assert.deepEqual(await page.locator('[for=nines-6]').boundingBox(), before);
    for (const part of ['.sentence', '[role=alert]']) {
      const box = await page.locator(part).boundingBox();
      assert.ok(box && box.y > 0 && box.y + box.height < 800, part);
    }
  });

  it('keeps the answer for each size in view on a phone, and its controls in place', async () => {
    const results = withTolerances(quorumBench(1, [3, 5]));
    const { page } = await openFolded(renderBench(results, {}), {
      link: '#controls',
      width: 400,
      height: 600,
    });
    const words = async (selector: string): Promise<string[]> =>
      (await page.locator(selector).allTextContents()).map((text) => text.replaceAll(/\s/g, ' '));
    for (const id of ['staleness-any', 'failures-0', 'nines-6', 'readPercent-99']) {
      const label = page.locator(`[for=${id}]`);
      await label.evaluate((one) => one.scrollIntoView({ block: 'center' }));
      const before = await label.boundingBox();
      await label.click();
      assert.deepEqual(await label.boundingBox(), before, id);
      assert.deepEqual(await words('.short-answers p'), await words('.sentence'), id);
      const box = await page.locator('.short-answers').boundingBox();
      assert.ok(box && before && box.y >= 0 && box.y + box.height <= before.y, id);
    }
  });

  it('saves a plot as it is shown, with its requirements', async () => {
    const { page, consoleMessages } = await open(renderBench(bothGrids(), {}), { link: '?readPercent=99' });
    await page.locator('label[for=staleness-0]').click();
    const saved = async (format: string): Promise<Buffer> => {
      const started = page.waitForEvent('download');
      await page.locator('.answer-plot').getByRole('button', { name: format }).click();
      const download = await started;
      assert.equal(download.suggestedFilename(), `availability.${format}`);
      return readFileSync(await download.path());
    };
    const [png, svg] = [await saved('png'), String(await saved('svg'))];
    assert.deepEqual(
      [png.toString('latin1', 1, 4), png.readUInt32BE(16), consoleMessages],
      ['PNG', 1680, []],
    );
    assert.match(svg, /Required for 99 % reads: be fresh/);
    assert.match(svg, /font-weight="bold"[^>]*>one-round r=2 w=2</);
  });

  it('leaves each size its own number of failures, until one is chosen', async () => {
    const { page } = await open(renderBench(withTolerances(quorumBench(1, [3, 5])), {}));
    const required = async (): Promise<unknown> =>
      (await page.locator('.answer').allInnerTexts()).join().match(/(?<=and survive )\d/g);
    await page.locator('label[for=readPercent-95]').click();
    assert.deepEqual(await required(), ['1', '2']);
    await page.locator('label[for=failures-1]').click();
    assert.deepEqual(await required(), ['1', '1']);
  });

  it('stays in Spanish when a control changes', async () => {
    const { page } = await open(renderBench(bothGrids(), {}, { language: 'es' }));
    await page.locator('label[for=staleness-0]').click();
    assert.match(
      await page.locator('.sentence').innerText(),
      /^one-round r=2 w=2\ses la mejor configuración/,
    );
    await page.locator('[name=failurePercent]').fill('101');
    assert.match(await page.getByRole('alert').innerText(), /^Introduce un porcentaje/);
  });

  it('shows the selected metric, using only CSS', async () => {
    const { page } = await open(html);
    const seen = await page.evaluate<string>(choose);
    assert.match(seen, /^\d+ µs\|\d\d\.\d %\|100 %$/);
  });

  it('recommends by the share of reads, the failures to survive and the tolerated staleness', async () => {
    const { page, consoleMessages } = await open(renderBench(bothGrids(), {}));
    const after = async (control: string, label: string): Promise<string> => {
      await page.getByRole('radiogroup', { name: control }).getByText(label, { exact: true }).click();
      return (await page.locator('.sentence strong, .key-metrics > :first-child dd').allInnerTexts()).join(
        '|',
      );
    };
    const best = (name: string, mean: string): string => `${name}|${mean}`;
    assert.equal(await after('Share of reads', '50 %'), best('ABD r=2 w=2', '1.6 ms'));
    assert.equal(await after('Tolerated staleness', '0 ms'), best('one-round r=2 w=2', '1.35 ms'));
    assert.equal(await after('Node failures to survive', '0'), best('one-round r=3 w=1', '525 µs'));
    assert.equal(await after('Share of reads', '99 %'), best('one-round r=1 w=3', '258 µs'));
    assert.equal(await after('Tolerated staleness', '100 ms'), best('ABD r=1 w=1', '201 µs'));
    assert.deepEqual(consoleMessages, []);
  });

  it('groups equal guarantees under the recommended configuration, and shows all on request', async () => {
    const { page } = await open(renderBench(bothGrids(), {}));
    const names = page.locator('#verdicts .subject:visible');
    assert.deepEqual(await names.allInnerTexts(), [
      ...['one-round r=1 w=1', 'one-round r=1 w=3'],
      ...['ABD r=1 w=1', 'ABD r=2 w=2'],
    ]);
    await page.locator('#verdicts').getByLabel('Show all 18 rows').check();
    assert.equal(await names.count(), 18);
    assert.equal(await page.locator('#verdicts .summarized:visible').count(), 0);
  });

  it('shortens a long table without a scroll box, and keeps the recommended rows', async () => {
    const { page } = await open(renderBench(quorumBench(1, [7, 3]), {}));
    await page.getByText('All metrics as a table').click();
    const rows = page.locator('#plane .bars-table tbody tr');
    const [all, starred] = [await rows.count(), await rows.locator('.chip').count()];
    assert(starred > 0 && (await rows.filter({ visible: true }).count()) < all);
    assert.equal(await rows.locator('.chip:visible').count(), starred);
    await page.locator('#plane').getByLabel(`Show all ${all} rows`).check();
    assert.equal(await page.locator('#plane .bars-table tbody tr:visible').count(), all);
    const clipped = `[...document.querySelectorAll('.scroll')].filter((box) => box.scrollHeight > box.clientHeight + 1).length`;
    assert.equal(await page.evaluate(clipped), 0);
  });

  it('recommends by availability, durability and failure probability, or says what to relax', async () => {
    const { page, consoleMessages } = await open(renderBench(bothGrids(), {}));
    const select = (control: string, label: string): Promise<void> =>
      page.getByRole('radiogroup', { name: control }).getByText(label, { exact: true }).click();
    const result = async () => (await page.locator('.answer').innerText()).replaceAll(/\s+/g, ' ');
    const chosen = (): Promise<string | null> => page.locator('.dot.chosen title').textContent();
    await select('Tolerated staleness', 'any');
    assert.match(await result(), /^one-round r=1 w=2 is the best/);
    await select('Lost disks to survive', '0');
    assert.match(await result(), /r=1 w=1 is the best[^]*One lost disk can lose an acknowledged write/);
    await select('Lost disks to survive', '1');
    assert.match(await result(), /^one-round r=1 w=2 is the best[^]*99\.97 %[^]*next faster, \S+ r=\d w=1/);
    assert.equal(await chosen(), 'one-round r=1 w=2: 1.1 ms, 2.6 h');
    await select('Availability needed', '99.999 %');
    assert.match(await result(), /^No configuration[^]*accept that 1 lost disk can lose a write, choose/);
    assert.match(await result(), /accept an availability of 99\.97 %, choose one-round r=1 w=2/);
    const probability = page.getByLabel('Each node is down');
    await probability.fill('0.1');
    assert.match(await result(), /^one-round r=1 w=2 is the best[^]*down 0\.1 % .* 99\.9997 %/);
    for (const invalid of ['', '-1', '101']) {
      await probability.fill(invalid);
      assert.equal(await page.getByRole('alert').innerText(), 'Enter a percentage from 0 to 100.');
    }
    for (const extreme of ['0', '100']) {
      await probability.fill(extreme);
      await probability.press('Enter');
      assert.doesNotMatch(await page.locator('main').innerHTML(), /NaN|Infinity/);
    }
    assert.deepEqual(consoleMessages, []);
  });

  it('has controls that work by keyboard, and fit a phone', async () => {
    const { page } = await open(renderBench(bothGrids(), {}), { width: 390 });
    assert.equal(await page.locator('#availability .line-name:visible').count(), 1);
    await page.locator('#staleness-linearizable').focus();
    await page.keyboard.press('ArrowRight');
    assert.match(await page.locator('.answer').innerText(), /^one-round r=2 w=2\s+is the best/);
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), 390);
  });

  it('cuts off no text of a chart or a caption on a phone', async () => {
    const results = withTolerances(quorumBench(1, [3, 5]));
    const { page } = await open(renderBench(results, {}, { language: 'es' }), { width: 400 });
    await page.evaluate(`document.querySelectorAll('details').forEach((one) => (one.open = true))`);
    const cutOff = `[...document.querySelectorAll('.chart text, .bars-table caption')].filter((text) => {
      const chart = text.closest('.chart');
      const frame = chart && getComputedStyle(chart).overflow !== 'visible' ? chart : text.closest('.scroll');
      return text.getBoundingClientRect().right > frame.getBoundingClientRect().right + 1;
    }).map((text) => text.textContent)`;
    assert.deepEqual(await page.evaluate(cutOff), []);
  });

  it('keeps the verdict of each cell, which links to its counterexample, where space is short', async () => {
    const { page } = await openFolded(renderBench(quorumBench(1, [7]), {}), { width: 390 });
    assert.equal(await page.locator('.cell li:visible', { hasText: 'linearizable' }).count(), 49);
  });

  it('labels every line and names the metric of every plane in a large sweep', async () => {
    const { page } = await open(renderBench(quorumBench(1, [3, 7]), {}));
    const lines = page.locator('#charts svg.chart:has(path.line > title)');
    assert.equal(await lines.locator('path.line > title').count(), await lines.locator('.line-name').count());
    await page.locator('#plane label', { hasText: 'fresh after 0 ms' }).click();
    const metrics = await page.locator('.plane caption .metric:visible').allInnerTexts();
    assert.deepEqual(metrics, ['fresh after 0 ms', 'fresh after 0 ms']);
  });

  it('draws distinguishable lines, with labels that do not overlap', async () => {
    const { page } = await open(renderBench(bothGrids(), {}));
    assert.equal(await page.locator('svg.chart').count(), 10);
    assert.deepEqual(await page.evaluate(clashes), []);
  });
});
