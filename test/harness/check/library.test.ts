/** The library gives a file the verdict of the command. inProcess.ts also compares them on every file of its tests. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { check, readHistory } from '../../../harness/check/library.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { fileIn, rowOf } from '../cli/check/inProcess.ts';

describe('check on a history from readHistory', () => {
  const folder = temporaryFolder();
  const fromZero = (): string => fileIn(folder(), 'a.edn', '[[0 :invoke :read nil] [0 :ok :read 0]]');

  it('agrees with the command on the samples', async () => {
    for (const name of readdirSync('test/samples').filter((one) => one.endsWith('.edn'))) {
      const { valid, spec } = await rowOf(`test/samples/${name}`);
      assert.equal(check(readHistory(`test/samples/${name}`), { spec }).valid, valid, name);
    }
  });

  it('tries both initial values of an EDN register, unless one is given', () => {
    const { history } = readHistory(fromZero());
    assert.equal(check(history, { spec: 'register' }).valid, true);
    assert.equal(check(history, { spec: 'register', guarantee: ['linearizable', 'sequential'] }).valid, true);
    assert.equal(check(history, { spec: 'register', initial: null }).valid, false);
    assert.equal(check([...history.ops()], { spec: 'register' }).valid, false, 'events are taken literally');
  });

  it('still runs additional checkers', () => {
    const anomalies = [{ kind: 'never', ops: [0], explanation: 'never valid' }];
    const checkers = [
      { name: 'never', meaning: 'rejects everything', check: () => ({ valid: false, anomalies, stats: {} }) },
    ];
    assert.equal(check(readHistory(fromZero()), { spec: 'register', checkers }).valid, false);
  });

  it('explains the ambiguity in a table, and accepts a mapping that resolves it', () => {
    const path = fileIn(folder(), 'a.csv', 'op,value,start,end\nread,-1,1,2\nwrite,1,3,4\n');
    const { valid, checkers } = check(readHistory(path), { spec: 'register' });
    assert.equal(valid, 'unknown');
    assert.match(checkers['linearizable']?.reason ?? '', /--initial '-1'/);
    assert.equal(check(readHistory(path, { mapping: { nulls: [-1] } }), { spec: 'register' }).valid, true);
  });
});
