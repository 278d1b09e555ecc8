/** Checks the function lists against SQLite, so that an upgrade cannot add a function unnoticed. */
import assert from 'node:assert/strict';
import { DatabaseFile, loadSqlite } from '../../../../nodes/machines/sql/databases.ts';
import { allowedFunctions, forbiddenFunctions } from '../../../../nodes/machines/sql/functions.ts';

describe('SQL functions', () => {
  before(loadSqlite);

  it('are each either allowed or forbidden', () => {
    const statement = new DatabaseFile().open().prepare('SELECT DISTINCT name FROM pragma_function_list');
    const names: string[] = [];
    while (statement.step()) names.push(String(statement.get()[0]));
    statement.free();
    assert(names.length > 100);
    assert.deepEqual(
      names.filter((name) => allowedFunctions.has(name) === forbiddenFunctions.has(name)),
      [],
    );
  });
});
