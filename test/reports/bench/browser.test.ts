import assert from 'node:assert/strict';
import { renderBench } from '../../../reports/bench/report.tsx';
import { pageOpener } from '../chromium.ts';
import { quorumBench } from './syntheticBench.ts';

/** Chooses one figure after the other, and notes what the first cell shows large. */
const choose = `[...document.querySelectorAll('input[type=radio]')].map((choice) => {
  document.querySelector('label[for=' + choice.id + ']').click();
  return document.querySelector('td.cell').innerText.split('\\n')[0];
}).join('|')`;

describe('the page of a benchmark in a browser', () => {
  const open = pageOpener();
  const html = renderBench(quorumBench(1, [3]), {});

  it('opens without a complaint', async () => assert.deepEqual((await open(html)).complaints, []));

  it('shows the figure that is chosen, by its style alone', async () => {
    const { page } = await open(html);
    const seen = await page.evaluate<string>(choose);
    assert.match(seen, /^\d+ µs\|\d+ µs\|\d+ µs\|[\d,]+\/s\|\d\d\.\d %\|.* %\|.* %\|100 %\|100 %$/);
  });
});
