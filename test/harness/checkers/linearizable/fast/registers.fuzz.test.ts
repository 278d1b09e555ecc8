import assert from 'node:assert/strict';
import { registers } from '../../../../../harness/checkers/linearizable/fast/registers.ts';
import { casRegister, register, type Cell } from '../../../../../harness/specs/register.ts';
import { agreesOn } from '../../fuzz.ts';
import { historiesOf, matchesReference, type Behaviour } from './histories.ts';

const written: Behaviour = {
  spec: register,
  input: (draw, unique) =>
    draw(2) === 0 ? { f: 'read', value: null } : { f: 'write', value: draw(20) === 7 ? 1 : unique },
  answer: (state, { f, value }) => (f === 'read' ? (state as Cell).value : value),
};

/** Each cas expects a recent value, which is usually current or was just overwritten. */
const compared: Behaviour = {
  spec: casRegister,
  input: (draw, unique) => {
    const from = draw(12) === 0 ? null : Math.max(1, unique - 1 - draw(3));
    switch (draw(4)) {
      case 0:
        return { f: 'read', value: null };
      case 1:
        return { f: 'write', value: unique };
      default:
        return { f: 'cas', value: [unique === 1 || draw(6) === 1 ? null : from, unique] };
    }
  },
  answer: (state, { f, value }) => {
    const current = (state as Cell).value;
    if (f === 'read') return current;
    return f === 'cas' && current !== (value as readonly unknown[])[0] ? false : value;
  },
};

/** The default number of runs. */
const runs = 400;

describe('the special case for registers with unique writes agrees with brute force', () => {
  const seen = new Map<string, number>();
  agreesOn(
    'reads and writes',
    historiesOf({ behaviour: written, operations: 14 }),
    matchesReference({ specialCase: registers, spec: register, seen }),
    runs,
  );
  agreesOn(
    'cas, with mismatches recorded as failures',
    historiesOf({ behaviour: compared, operations: 12 }).map((ops) =>
      ops.map((op) => (op.type === 'ok' && op.value === false ? { ...op, type: 'fail' as const } : op)),
    ),
    matchesReference({ specialCase: registers, spec: casRegister, seen }),
    runs,
  );
  agreesOn(
    'cas, with mismatches recorded as observations',
    historiesOf({ behaviour: compared, operations: 12 }),
    matchesReference({ specialCase: registers, spec: casRegister, seen }),
    runs,
  );
  it('most of the generated histories are decided', () => {
    const [valid = 0, invalid = 0, undecided = 0] = ['valid', 'invalid', 'undecided'].map((name) =>
      seen.get(name),
    );
    assert(valid > undecided && invalid > undecided / 2, JSON.stringify([...seen]));
  });
});
