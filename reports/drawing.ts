/**
 * Draws a few operations as text, with one lane per process and time from left to right:
 *
 *     p0  |- write(1) -|                   |- read() → 1 -|
 *     p1                  |- write(2) -|
 *
 * `-|` completes, `-x` fails, `-?` is indeterminate. Boxes overlap exactly when their operations did.
 */
import { legible } from './data/text.ts';
import { isKeyless, processName } from '../harness/checkers/describe.ts';
import type { Op, Operation, Process } from '../harness/contract/event.ts';
import type { Output, SequentialSpec } from '../harness/specs/spec.ts';

/** Larger drawings are unreadable. */
const widthMax = 112;
const operationsMax = 16;

/** The lines of the drawing; undefined if the operations do not fit. */
export function drawingOf(
  operations: readonly Operation[],
  spec: SequentialSpec,
  columns = widthMax,
): string[] | undefined {
  if (operations.length === 0 || operations.length > operationsMax) return undefined;
  const boxes = operations.map((operation) => boxOf(operation, spec));
  placeInTime(boxes);
  const lanes = new Map<Process, string>();
  const processes = [...new Set(boxes.map(({ process }) => process))].sort((a, b) => Number(a) - Number(b));
  const names = new Map(operations.map(({ invocation }) => [invocation.process, laneName(invocation)]));
  const margin = Math.max(...[...names.values()].map(columnsOf)) + 2;
  for (const process of processes) lanes.set(process, names.get(process) ?? '');
  for (const { process, column, width, text, mark } of boxes) {
    const lane = lanes.get(process) ?? '';
    const gap = ' '.repeat(Math.max(0, margin + column - columnsOf(lane)));
    lanes.set(process, `${lane}${gap}|- ${text} ${'-'.repeat(width - columnsOf(text) - edges)}${mark}`);
  }
  const lines = [...lanes.values()];
  return lines.some((line) => columnsOf(line) > Math.min(columns, widthMax)) ? undefined : lines;
}

/** `p3`, or the client's name. */
export function laneName(op: Op): string {
  return processName(op).replace(/^\d+$/, 'p$&');
}

/** Columns that a box needs around its text, excluding one dash. */
const edges = 5;

interface Box {
  readonly process: Process;
  readonly text: string;
  /** `|`, `x` or `?`. */
  readonly mark: string;
  /** Event indices. An indeterminate operation ends at infinity. */
  readonly start: number;
  readonly end: number;
  column: number;
  width: number;
}

function boxOf({ invocation, completion }: Operation, spec: SequentialSpec): Box {
  const { f, value, key, process, index } = invocation;
  const output: Output = completion?.type === 'ok' ? { value: completion.value } : 'unknown';
  // The end mark already shows an indeterminate or failed outcome.
  const described = spec.describe({ f, value }, output).replace(/ → \?$/, '');
  // Escape first, so that the width is that of the printed text.
  const text = legible(isKeyless(invocation) ? described : `${key}: ${described}`).replaceAll(/[\n\t]/g, ' ');
  const isOpen = completion === undefined || completion.type === 'info';
  return {
    process,
    text,
    mark: isOpen ? '?' : completion.type === 'fail' ? 'x' : '|',
    start: index,
    end: isOpen ? Infinity : completion.index,
    column: 0,
    width: columnsOf(text) + edges + 1,
  };
}

/** Double-width characters: CJK, full-width forms and emoji. */
const wide =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]|\p{Emoji_Presentation}/u;

/** The terminal width of a text. Combining marks take no column. */
function columnsOf(text: string): number {
  let columns = 0;
  for (const character of text) columns += /\p{Mn}/u.test(character) ? 0 : wide.test(character) ? 2 : 1;
  return columns;
}

/** Assigns columns in event order, leaving enough room for each text. */
function placeInTime(boxes: readonly Box[]): void {
  const endpoints = boxes
    .flatMap((box) => [
      { at: box.start, box, isStart: true },
      ...(box.end === Infinity ? [] : [{ at: box.end, box, isStart: false }]),
    ])
    .sort((a, b) => a.at - b.at);
  let column = -2;
  for (const { box, isStart } of endpoints) {
    column += 2;
    if (isStart) box.column = column;
    else {
      column = Math.max(column, box.column + box.width - 1);
      box.width = column - box.column + 1;
    }
  }
}
