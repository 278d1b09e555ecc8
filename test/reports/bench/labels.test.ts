import assert from 'node:assert/strict';
import { shortLabel } from '../../../reports/bench/lines.tsx';
import { placeLabels } from '../../../reports/bench/pareto.ts';
import { downtimeText, downtimeTicks } from '../../../reports/data/availability.ts';

describe('the plot of downtime', () => {
  it('has round ticks, each at the downtime that it names', () => {
    const ticks = downtimeTicks('en');
    assert.ok(ticks.every(({ text }) => /^[13]0* /.test(text)));
    for (const { down, text } of ticks.filter((tick) => !tick.text.startsWith('1 ')))
      assert.equal(downtimeText(down), text);
  });

  it("draws no label's line over the recommended dot", () => {
    const best = { x: 200, y: 96, text: 'best', isBold: true };
    const below = { x: 200, y: 100, text: 'other', isBold: false, isRequired: true };
    const [placed] = placeLabels([below, best], []);
    assert.ok(placed!.anchor.y > below.y);
  });
});

describe('the label of a line', () => {
  it('keeps the values that tell it from the others', () => {
    assert.equal(shortLabel('any=2 synchronousCommit=remote_apply'), 'any=2 sync…=remote_apply');
    assert.equal(shortLabel('any=2 synchronousCommit=on'), 'any=2 synchronousCom…=on');
    assert.equal(shortLabel('r=1 w=3'), 'r=1 w=3');
  });

  it('loses its end if no option can be shortened', () =>
    assert.equal(shortLabel('a'.repeat(30)), `${'a'.repeat(23)}…`));
});
