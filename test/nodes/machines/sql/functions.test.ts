/** Checks the function lists against SQLite, so that an upgrade cannot add a function unnoticed. */
import assert from 'node:assert/strict';
import { openDatabase } from '../../../../nodes/machines/sql/databases.ts';
import { allowedFunctions, forbiddenFunctions } from '../../../../nodes/machines/sql/functions.ts';
import { rowsOf } from '../../../../nodes/machines/sql/instructions.ts';

describe('SQL functions', () => {
  it('are each either allowed or forbidden', () => {
    const rows = rowsOf(openDatabase(), 'SELECT DISTINCT name FROM pragma_function_list');
    const names = rows.map(([name]) => String(name));
    assert(names.length > 100);
    assert.deepEqual(
      names.filter((name) => allowedFunctions.has(name) === forbiddenFunctions.has(name)),
      [],
    );
  });
});
