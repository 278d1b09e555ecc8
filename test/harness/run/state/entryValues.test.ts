import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import { entryValuesOf } from '../../../../harness/run/state/entryValues.ts';

describe('the text of a log entry', () => {
  const rows: readonly (readonly [string, Json, string])[] = [
    ['knows a key and a value in Spanish', { op: 'put', clave: 'x', valor: 0 }, 'x=0'],
    ['lists the fields if there is no value', { op: 'del', key: 'x', value: null }, 'del x'],
    ['lists the fields if there is no key', { op: 'add', value: false }, 'add false'],
    ['omits what is nested too deeply', { command: [1, [2, [3, [4]]]] }, '1 2 3 …'],
    ['does so in a key and a value too', { key: [[[[1]]]], value: [[[[2]]]] }, '…=…'],
    ['has 40 characters at most', { command: 'x'.repeat(41) }, 'x'.repeat(40)],
  ];
  for (const [name, entry, text] of rows) it(name, () => assert.deepEqual(entryValuesOf([entry]), [text]));

  it('is given for the last 20 entries', () => {
    const values = entryValuesOf(Array.from({ length: 25 }, (_, command) => ({ command })));
    assert.deepEqual([values?.length, values?.[0]], [20, '5']);
  });
});
