/**
 * Register versions: no two writes of a key may get the same version.
 *
 * If versions count the writes of a key, as in etcd, a version that no write received means that a write took effect
 * twice. Other stores number the writes of all keys together, so a key's versions may have gaps. A skipped version is
 * therefore not a proven violation, but it makes the result unknown.
 */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { falseId, noName } from '../../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { versionIn } from '../../specs/versionedRegister.ts';
import type { Checker } from '../checker.ts';
import { storedData } from '../evidence.ts';
import type { Findings } from './findings.ts';
import { objectChecker } from './objectChecker.ts';
import { rowsByKey } from './rows.ts';

/** Checks `versioned-register`. O(operations). */
export function versions(spec: SequentialSpec): Checker {
  return objectChecker(
    { name: 'versions', evidence: storedData, meaning: message('checks-versions') },
    (history, findings) => {
      const keys = rowsByKey(history, spec).map((rows) => versionsOf(history, rows, findings));
      const given = keys.flatMap((key) => [...key.given]);
      const isGlobal = keys.length > 1 && new Set(given).size === given.length;
      const skipping = isGlobal ? [] : keys.filter((key) => skippedOf(key) > 0);
      const [first] = skipping;
      if (first) findings.markUnknown(reasonOf(history, first));
      return { keys: keys.length, skipping: skipping.length, reused: findings.count('version-reused') };
    },
  );
}

interface Versions {
  readonly key: number;
  /** The versions that writes received. */
  readonly given: ReadonlySet<number>;
  /** The number of possible writes whose version is unknown. */
  readonly unversioned: number;
  /** The highest version observed. */
  readonly last: number;
}

function versionsOf(history: History, rows: Int32Array, findings: Findings): Versions {
  const { operations, events } = history;
  const { f, outcome, output, key } = operations;
  const read = events.fNames.find('read');
  const writeWith = new Map<number, number>();
  let unversioned = 0;
  let last = 0;
  for (const row of rows) {
    const isOk = outcome[row] === okOutcome;
    if (outcome[row] === failOutcome || (isOk && output[row] === falseId)) continue;
    const version = isOk ? versionIn(events.values.get(output[row] ?? 0)) : null;
    if (version !== null) last = Math.max(last, version);
    if (f[row] === read) continue;
    const other = version === null ? undefined : writeWith.get(version);
    if (version === null) unversioned++;
    else if (other === undefined) writeWith.set(version, row);
    else
      findings.add(
        'version-reused',
        [other, row],
        (one, again) => `${one} and ${again} both got version ${version}`,
      );
  }
  return { key: key[rows[0] ?? 0] ?? noName, given: new Set(writeWith.keys()), unversioned, last };
}

/** The number of versions that no write can account for, if the key's first version is 0 or 1. */
function skippedOf({ given, unversioned, last }: Versions): number {
  const first = given.has(0) ? 0 : 1;
  return given.has(first) ? last - first + 1 - given.size - unversioned : 0;
}

function reasonOf({ events }: History, versions: Versions): string {
  const skipped = skippedOf(versions);
  const what = versions.key === noName ? '' : ` of ${events.keyNames.get(versions.key)}`;
  return (
    `version ${versions.last}${what} is ${skipped} higher than the recorded writes can explain; if each write raises its key's version by one, ` +
    `${skipped === 1 ? 'a write was' : 'some writes were'} applied twice`
  );
}
