import assert from 'node:assert/strict';
import { drawingOf } from '../../reports/drawing.ts';
import { History } from '../../harness/history/columns/history.ts';
import { operationsAt } from '../../harness/history/operationsAt.ts';
import { casRegister } from '../../harness/specs/register.ts';
import { parseDrawing } from '../harness/checkers/notation.ts';

const draw = (text: string, events?: readonly number[]): string[] | undefined => {
  const history = History.of(parseDrawing(text).history);
  const indices = events ?? Array.from({ length: history.length }, (_, index) => index);
  return drawingOf(operationsAt(history, indices), casRegister);
};

describe('a drawing of operations', () => {
  it('shows what overlapped, and how each operation ended', () => {
    assert.deepEqual(
      draw(
        `
        p0  |- x: write 1 -|                          |- x: read -> 1 -|
        p12      |----------- x: cas [1,2] -?
        p3                    |- x: write 5 -x
      `.replaceAll('\n        ', '\n'),
      ),
      [
        'p0   |- x: write(1) -|                   |- x: read() → 1 -|',
        'p3                     |- x: write(5) -x',
        'p12    |- x: cas([1,2]) -?',
      ],
    );
  });

  it('counts terminal columns: two for a wide character, six for an escaped control', () => {
    const events = [
      ['write', '日本', 0],
      ['read', '\u001b', 1],
    ] as const;
    const history = events.flatMap(([f, value, process], at) =>
      (['invoke', 'ok'] as const).map((type, part) => {
        const index = 2 * at + part;
        return { index, timeNs: index, process, type, f, value: f === 'read' && part === 0 ? null : value };
      }),
    );
    assert.deepEqual(drawingOf(operationsAt(History.of(history), [0, 1, 2, 3]), casRegister), [
      'p0  |- write("日本") -|',
      'p1                      |- read() → "\\u001b" -|',
    ]);
  });

  it('stretches an operation over those that started and ended within it', () => {
    assert.deepEqual(
      draw('p0  |------------------- read -> 1 -------------|\np1     |- write 1 -|  |- write 2 -|'),
      ['p0  |- read() → 1 ------------------|', 'p1    |- write(1) -| |- write(2) -|'],
    );
  });

  it('shows only the selected operations', () => {
    assert.deepEqual(draw('p0  |- write 1 -|  |- write 2 -|\np1  |- read -> 1 -|', [4, 5]), [
      'p0  |- write(2) -|',
    ]);
  });

  it('is omitted if it would be too large or empty', () => {
    const lanes = Array.from({ length: 17 }, (_, lane) => `p${lane}  |- write ${lane} -|`);
    assert.equal(draw(lanes.join('\n')), undefined);
    assert.equal(draw(`p0  |- write ${'x'.repeat(200)} -|`), undefined);
    assert.equal(draw('p0  |- write 1 -|', []), undefined);
  });
});
