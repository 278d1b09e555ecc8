/**
 * The names that a file gives its clients. A name is stored with the events and with every `Op`, so it survives
 * renumbering and copying, and every text shows it in place of the number.
 */
import type { Events } from './columns/events.ts';

/** What to call the process with this code. */
export function clientOf({ clientNames, processes }: Events, code: number): string {
  return clientNames?.get(code) ?? String(processes.processOf(code));
}

/** The events with other process codes, each of which keeps the name of the client whose events it takes. O(events). */
export function withProcesses(events: Events, codes: Int32Array): Events {
  const clientNames = new Map(events.clientNames);
  for (const [index, code] of codes.entries()) {
    const given = events.process[index] ?? 0;
    // Operations without a process have a negative code, and no name.
    if (code !== given && given >= 0) clientNames.set(code, clientOf(events, given));
  }
  return { ...events, process: codes, ...(clientNames.size > 0 && { clientNames }) };
}

const lengthMax = 40;
/** The end is kept, because that is where the names of a thread pool differ. */
const endLength = 16;

/** Makes an untrusted name safe to show: short, visible, and quoted if it could be mistaken for part of a sentence. */
export function shownName(name: string): string {
  const short =
    name.length <= lengthMax ? name : `${name.slice(0, lengthMax - endLength - 1)}…${name.slice(-endLength)}`;
  if (/^[\p{L}\p{M}\p{N}_.:@#/…-]+$/u.test(short)) return short;
  return JSON.stringify(short).replace(
    /[\p{C}\p{Zl}\p{Zp}]/gu,
    (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`,
  );
}
