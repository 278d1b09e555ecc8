/** Compares what a table of calls has printed in a guest and for real. Each line is a call, ` -> ` and its outcome. */
import assert from 'node:assert/strict';

/** A refusal is always right, since the program then runs natively. But most calls must be imitated. */
export function assertSameOutcomes(inGuest: string, forReal: string, complaint = ''): void {
  const [guest, real] = [inGuest.split('\n'), forReal.split('\n')];
  assert.equal(real.at(-2), 'done');
  assert.equal(guest.at(-2), 'done', `${guest.at(-2)}\n${complaint}`);
  const refused = new Set(guest.filter((line) => /\b(REFUSED|Refused)\b/.test(line)));
  const differences = real.flatMap((line, at) =>
    line === guest[at] || refused.has(guest[at]!) ? [] : [`${line}, but ${guest[at]?.split(' -> ')[1]}`],
  );
  assert(differences.length === 0, differences.join('\n'));
  assert(refused.size < real.length / 3, [...refused].join('\n'));
}
