/** What a failing disk must do to the witnesses' files. */
import { assertEach, assertNone, type Check, type Episode, type Note } from './episode.ts';

/** The nodes that it strikes meet this error, and no others meet any. Afterwards every call succeeds. */
export const failedCalls =
  (call: string, error: string): Check =>
  (episode) => {
    const { targets, whole, after } = episode;
    assertEach(
      targets,
      (node) => episode.seen('failed', whole, { node, call, error }).length > 0,
      `no ${call} failed with ${error}`,
    );
    const others = episode
      .seen('failed', whole)
      .filter((note) => !targets.includes(note.node) || note.call !== call);
    assertNone([...others, ...episode.seen('failed', after)], 'other calls failed');
  };

/** Of the file that they sync, as they find it at this start during the fault: the first, or with -1 the last. */
function found(episode: Episode, start: number, holds: (found: Note) => boolean, otherwise: string): void {
  const notes = episode.targets.map((node) =>
    episode.seen('found', episode.whole, { node, file: 'synced' }).at(start)!,
  );
  assertEach(notes, holds, otherwise);
}

/** Later syncs succeeded, so the file has a hole. */
export const holeAfterRestart: Check = (episode) =>
  found(episode, -1, ({ zeroed }) => zeroed! > 0, 'the data of the failed syncs survived');

export const oneByteAltered: Check = (episode) =>
  found(episode, 0, ({ altered, zeroed }) => altered === 1 && zeroed === 0, 'not just one byte changed');

export const blockZeroed: Check = (episode) =>
  found(
    episode,
    0,
    ({ altered, zeroed }) => altered === 0 && zeroed! > 0 && zeroed! <= 512,
    'no block was zeroed',
  );

export const endLost: Check = (episode) =>
  found(
    episode,
    0,
    ({ node, ms, bytes }) =>
      bytes! < episode.seen('wrote', [-Infinity, ms], { node, file: 'synced' }).at(-1)!.bytes!,
    'the file kept its end',
  );
