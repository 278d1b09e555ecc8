/**
 * The total order of versions. It spans both kinds of timestamps: a number t compares as the pair (t, 0), and nodes
 * are numbered from 1. Two versions can still have equal timestamps, after local puts with client-chosen timestamps
 * or if the clock went back across a restart. Their values' JSON then breaks the tie. So replicas that have seen the
 * same versions keep the same one, regardless of arrival order.
 */
import type { Timestamp, Version } from './messages.ts';

export function counterOf(timestamp: Timestamp): number {
  return typeof timestamp === 'number' ? timestamp : timestamp[0];
}

function issuerOf(timestamp: Timestamp): number {
  return typeof timestamp === 'number' ? 0 : timestamp[1];
}

/** Negative if `left` is earlier, 0 if they are equal. */
export function compareTimestamps(left: Timestamp, right: Timestamp): number {
  return counterOf(left) - counterOf(right) || issuerOf(left) - issuerOf(right);
}

/** Negative if `left` is older. Null is older than any version. */
export function compareVersions(left: Version | null, right: Version | null): number {
  if (left === null || right === null) return Number(left !== null) - Number(right !== null);
  return compareTimestamps(left.timestamp, right.timestamp) || compareTexts(left, right);
}

function compareTexts(left: Version, right: Version): number {
  const [leftText, rightText] = [JSON.stringify(left.value), JSON.stringify(right.value)];
  if (leftText === rightText) return 0;
  return leftText < rightText ? -1 : 1;
}

/** The newest version, or null if there is none. */
export function newest(versions: Iterable<Version | null>): Version | null {
  let found: Version | null = null;
  for (const version of versions) if (compareVersions(version, found) > 0) found = version;
  return found;
}

/** Whether the timestamp of `held` is at least that of `version`. */
export function covers(held: Version | null, version: Version): boolean {
  return held !== null && compareTimestamps(held.timestamp, version.timestamp) >= 0;
}

/** A node's wall-clock timestamps, in microseconds, are congruent to its number modulo this value. */
const nodeModulus = 64;

/**
 * The node's next wall-clock timestamp: its first tick that is at or after the current time, and after `previous`. In
 * seconds, as external programs expect. Up to 15 writes per millisecond fit without running ahead of the clock.
 */
export function wallTimestamp(wallMs: number, node: number, previous: number): number {
  const earliestUs = Math.max(Math.floor(wallMs) * 1000, Math.round(previous * 1e6) + 1);
  const behind = (node - earliestUs) % nodeModulus;
  return (earliestUs + (behind < 0 ? behind + nodeModulus : behind)) / 1e6;
}

/** Formats the pair [7, 2] as `7.2`, and a number as itself. */
export function describeTimestamp(timestamp: Timestamp): string {
  return typeof timestamp === 'number' ? String(timestamp) : `${timestamp[0]}.${timestamp[1]}`;
}
