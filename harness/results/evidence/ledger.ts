/** Compares needs with a ledger. Runs, campaigns and marks all get their gaps here. */
import type { Need } from '../../contract/evidence.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Gap, Ledger, Sighting } from '../../contract/results.ts';
import { ownerOf } from '../standing.ts';

/** A gap, with its owner, for each witness that was due and was seen too rarely. In the order of the needs. */
export function unmet(needs: readonly Need[], ledger: Ledger): readonly Gap[] {
  return needs.flatMap(({ witness, seenMin = 1, dueMin = 1 }) => {
    const sightings = ledger[witness] ?? [{ seen: 0, due: dueMin }];
    return sightings
      .filter(({ seen, due }) => due >= dueMin && seen < seenMin)
      .map(({ otherwise = unobserved(witness) }) => ({ ...otherwise, owner: ownerOf(otherwise) }));
  });
}

function unobserved(witness: string): Gap {
  return withCoded({ code: 'no-situation', text: message('not-observed', { witness }) });
}

/** The sightings of a witness that is due once, and was seen unless there is a gap. */
export function seenUnless(gap: Gap | undefined): readonly Sighting[] {
  return [gap === undefined ? { seen: 1, due: 1 } : { seen: 0, due: 1, otherwise: gap }];
}

/** Commutative and associative, so seeds may arrive in any order. */
export function sumOf(one: Ledger, other: Ledger): Ledger {
  const witnesses = Object.keys({ ...one, ...other }) as Need['witness'][];
  return Object.fromEntries(
    witnesses.map((witness) => [witness, bySubject([...(one[witness] ?? []), ...(other[witness] ?? [])])]),
  );
}

function bySubject(sightings: readonly Sighting[]): readonly Sighting[] {
  const sums = new Map<string, Sighting>();
  for (const sighting of sightings) {
    const { subject = '' } = sighting;
    const earlier = sums.get(subject);
    sums.set(subject, earlier === undefined ? sighting : added(earlier, sighting));
  }
  return [...sums.keys()].sort().map((subject) => sums.get(subject)!);
}

function added(one: Sighting, other: Sighting): Sighting {
  const gaps = [one.otherwise, other.otherwise].filter((gap) => gap !== undefined);
  const [otherwise] = gaps.sort(mostSpecificFirst);
  return { ...one, seen: one.seen + other.seen, due: one.due + other.due, ...(otherwise && { otherwise }) };
}

/** A gap that names faults says more than one that does not. The text only makes the choice independent of the order. */
function mostSpecificFirst(one: Gap, other: Gap): number {
  if ((one.faults === undefined) !== (other.faults === undefined)) return one.faults === undefined ? 1 : -1;
  return one.text < other.text ? -1 : 1;
}
