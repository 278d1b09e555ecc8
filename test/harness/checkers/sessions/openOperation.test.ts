import assert from 'node:assert/strict';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { sessionGuarantee } from '../../../../harness/checkers/sessions/sessionGuarantee.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { casRegister } from '../../../../harness/specs/register.ts';

/** The history of one process. `?` marks an open operation. */
function historyOf(
  ...operations: readonly (readonly [f: string, value: unknown, answer?: unknown])[]
): History {
  return History.of(
    operations.flatMap(([f, value, output = value], at) =>
      ['invoke', output === '?' ? 'info' : 'ok'].map((type, half) => ({
        index: 2 * at + half,
        timeNs: 2 * at + half,
        process: 0,
        type: type as 'invoke' | 'ok' | 'info',
        f,
        key: 'k',
        value: (half === 1 && output !== '?' ? output : value) as null,
      })),
    ),
  );
}

describe('an open operation', () => {
  const before = [
    ['write', 1],
    ['read', null, 4],
    ['write', 3],
    ['cas', [null, 4], '?'],
  ] as const;

  it('does not constrain its session if the process continues, even with an unobserved write', () => {
    const history = historyOf(...before, ['write', 5, '?']);
    assert.equal(sessionGuarantee('read-your-writes', casRegister).check(history, unlimited).valid, true);
  });

  it('is the last operation of its session if the process ends', () => {
    const history = historyOf(...before);
    assert.equal(sessionGuarantee('read-your-writes', casRegister).check(history, unlimited).valid, false);
  });
});
