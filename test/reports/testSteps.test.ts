import assert from 'node:assert/strict';
import type { Band } from '../../reports/data/bands.ts';
import { es } from '../../reports/story/es.ts';
import { band, explain, type Scenario } from './explainDrawing.ts';

describe('the explanation of a write that was not handed off', () => {
  const drawing = `
    p0@n2  |- x: write 1 -|  |- y: write 2 -|
    p1@n3                                                                  |- x: read -> null -|
  `;
  const bands: readonly Band[] = [
    band('partition', 'n1', 0, 5),
    { ...band('kill', 'n3', 5.1, 5.3), erases: true },
    { ...band('partition', 'n2', 5.2, 20), cutOff: [], peers: ['n3'] },
  ];
  const scenario: Scenario = {
    kind: 'not-repaired',
    proof: [2],
    bands,
    config: { test: 'hands-off-in-time' },
  };

  it('names the node that missed it', () => {
    assert.match(explain(drawing, scenario).what, /^n1 missed the write/);
    assert.match(explain(drawing, { ...scenario, language: es }).what, /^n1 no recibió la escritura/);
    assert.match(explain(drawing, { ...scenario, bands: bands.slice(1) }).what, /^A node missed the write/);
  });

  it('lists the write of another key that may have displaced it', () => {
    assert.deepEqual(explain(drawing, scenario).rows[0]!.text.split('Its steps: ')[1]!.split('; '), [
      'cut off n1',
      'write 1 at n2',
      'write 2 on key y at n2',
      'reconnect n1',
      'kill n3',
      'cut links from n2 to n3',
      'restart n3 with no data',
      'read → null at n3',
    ]);
  });
});
