/** Collects the guests' notes of one run. It keeps only what refers to lines that exist in the program's own files. */
import type { Phrase } from '../../contract/messages/index.ts';
import { turnLinesMax, type FileStatements, type Place } from '../../contract/source.ts';
import type { SourceRecorder } from '../../simulator/sourceTrace.ts';
import { StatementTally } from '../../simulator/statements.ts';
import { uncaughtWarnings, type Uncaught } from '../../text/uncaught.ts';
import { framesMax, isSourceNote, type Frame, type SourceNote } from './notes.ts';
import type { OwnFiles } from './ownFiles.ts';

const nameLengthMax = 80;
/** In all files of all nodes. */
const statementsMax = 500_000;
const uncaughtMax = 100;

export class Executed {
  private readonly files: OwnFiles;
  private readonly recorder: SourceRecorder | undefined;
  private readonly tally = new StatementTally();
  /** What the latest life of a node has run of a file. */
  private readonly latest = new Map<string, FileStatements>();
  private readonly uncaught = new Map<string, Uncaught>();
  private statementsLeft = statementsMax;

  constructor(files: OwnFiles, recorder: SourceRecorder | undefined) {
    this.files = files;
    this.recorder = recorder;
  }

  note(node: string, note: unknown): void {
    if (!isSourceNote(note)) return;
    switch (note[0]) {
      case 'statements':
        return this.load(node, note[1], note[2]);
      case 'ran':
        return this.update(node, note[1], note[2]);
      case 'uncaught':
        return this.addUncaught(node, note);
      case 'site':
        return this.recorder?.enter(node, { calls: this.placesOf(note[1]), before: this.placesOf(note[2]) });
      case 'handler':
        return this.recorder?.handled(node, note[1] ?? undefined);
      case 'turn': {
        const [caller] = this.placesOf(note[3]);
        const statements = this.placesOf(note[2], turnLinesMax).map((place) => ({ ...place, caller }));
        return this.recorder?.ran(node, note[1], statements);
      }
      case 'interrupted':
        return this.recorder?.interrupted(node, note[1], this.placesOf(note[2]));
      case 'meanwhile':
        return this.recorder?.resumed(node, note[1], note[2]);
      default: {
        const [kind, error, frames] = note;
        this.recorder?.error({
          kind,
          node,
          error: error.slice(0, nameLengthMax),
          places: this.placesOf(frames),
        });
      }
    }
  }

  /** Call it once all guests have ended. */
  finish(): readonly FileStatements[] {
    this.recorder?.quote((places) => this.files.excerptsOf(places));
    for (const statements of this.latest.values()) this.tally.add(statements);
    return this.tally.all();
  }

  get warnings(): readonly Phrase[] {
    return uncaughtWarnings([...this.uncaught.values()]);
  }

  private addUncaught(node: string, note: Extract<SourceNote, { 0: 'uncaught' }>): void {
    const [, error, frames, elsewhere, message] = note;
    const [own] = this.placesOf(frames);
    const foreign = /^[\w$.-]+:\d+$/.test(elsewhere) ? elsewhere : '';
    const place = own === undefined ? foreign : `${own.file}:${own.line}`;
    if (this.uncaught.size < uncaughtMax) this.uncaught.set(`${error} ${place}`, { error, place });
    // Without a message, it was read from the node's output, which the trace has.
    if (message !== undefined) this.recorder?.escaped({ node, error, message, place });
  }

  /** Each life starts again with nothing run. */
  private load(node: string, path: string, lines: readonly number[]): void {
    const file = this.files.find(path);
    if (file === undefined) return;
    const key = `${node} ${file.name}`;
    const previous = this.latest.get(key);
    if (previous !== undefined) return this.tally.add(previous);
    const areInOrder = lines.every((line, at) => line <= (lines[at + 1] ?? file.lines.length));
    if (!areInOrder || lines.length === 0 || lines.length > this.statementsLeft) return;
    this.statementsLeft -= lines.length;
    this.latest.set(key, { file: file.name, lines, ran: '0'.repeat(lines.length) });
  }

  private update(node: string, path: string, ran: string): void {
    const key = `${node} ${this.files.find(path)?.name}`;
    const known = this.latest.get(key);
    if (known?.lines.length === ran.length) this.latest.set(key, { ...known, ran });
  }

  private placesOf(frames: readonly Frame[], countMax = framesMax): readonly Place[] {
    return frames.slice(0, countMax).flatMap(([path, line, name]) => {
      const file = this.files.find(path);
      if (file === undefined || line > file.lines.length) return [];
      return [{ file: file.name, line, name: name.slice(0, nameLengthMax) }];
    });
  }
}
