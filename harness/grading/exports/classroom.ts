/** GitHub Classroom names a repository after the assignment and then its student or team: `lab-3-LOGIN`. */

/**
 * The start of the names that stands for the assignment. Both parts may have hyphens, so it is the start that most
 * names share and that leaves the most owners. `sharedMin` is the least number of names that must share it.
 */
export function assignmentPrefix(
  names: readonly string[],
  isOwner: (rest: string) => boolean,
  sharedMin: number,
): string | undefined {
  const startsOf = (name: string): readonly string[] =>
    [...name.matchAll(/-/g)].map(({ index }) => name.slice(0, index + 1));
  let best: string | undefined;
  let ownersMax = names.filter(isOwner).length;
  for (const prefix of new Set(names.flatMap(startsOf))) {
    const sharing = names.filter((name) => name.startsWith(prefix));
    if (sharing.length < sharedMin || 2 * sharing.length <= names.length) continue;
    const owners = sharing.filter((name) => isOwner(name.slice(prefix.length))).length;
    if (owners <= ownersMax) continue;
    best = prefix;
    ownersMax = owners;
  }
  return best;
}

/** If a name is taken, Classroom appends `-1`, `-2` and so on. So `ana-1` is the login `ana-1`, or a second repository of `ana`. */
export function ownerReadings(rest: string): readonly string[] {
  const [, shorter] = /^(.+)-[1-9]\d?$/.exec(rest) ?? [];
  return shorter === undefined ? [rest] : [rest, shorter];
}
