/** An id generator may return any unused id, so every order fits if the ids differ, and none does otherwise. */
import { nullId } from '../../../history/columns/interner.ts';
import { describeValue } from '../../../specs/describe.ts';
import { uniqueIds } from '../../../specs/uniqueIds.ts';
import { describeOperation } from '../../describe.ts';
import type { SpecialCase } from './specialCase.ts';

export const distinctIds: SpecialCase = {
  name: 'distinct ids',
  decide({ history, spec, rows }) {
    const { operations, events } = history;
    const generate = events.fNames.find('generate');
    if (spec !== uniqueIds || rows.some((row) => operations.f[row] !== generate)) return undefined;
    const firstRow = new Map<number, number>();
    for (const row of rows) {
      const id = operations.output[row] ?? nullId;
      const first = firstRow.get(id);
      if (id !== nullId) firstRow.set(id, row);
      if (first === undefined) continue;
      const [one, other] = [first, row].map((each) => describeOperation(history.operation(each)));
      const sentence = `${one} and ${other} both returned the id ${describeValue(events.values.get(id))}.`;
      return { valid: false, rows: [first, row], sentence };
    }
    return { valid: true };
  },
};
