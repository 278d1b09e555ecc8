/** The case that times reading a history file. */
import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { nodeId } from '../../base/ids.ts';
import type { Op } from '../../contract/event.ts';
import { readJsonl } from '../../history/formats/jsonl.ts';
import type { CasePaths, Work } from './benchCase.ts';
import { registerHistory } from './registerHistory.ts';
import type { Variant } from './timeouts.ts';

const lines = 1_000_000;

const fileIn = ({ folder }: CasePaths): string => join(folder, 'history.jsonl');

/** As Ordeal writes an event. */
const ownLine = (op: Op): string => JSON.stringify(op);

/** As a Python script might: with spaces, another order, no index, and a field of its own. */
export function otherLine({ type, f, key, value, process, timeNs, node }: Op): string {
  const event = { type, f, key, value, process, time: timeNs, host: node };
  return JSON.stringify(event).replaceAll(/[,:]/g, '$& ');
}

/** Writes the history as a run would, including the node of each operation. */
export function writeLines(place: CasePaths, variant: Variant, lineOf: (op: Op) => string = ownLine): void {
  const history = variant(registerHistory({ operations: lines / 2, clients: 10, keys: 100, seed: 1 }));
  const fd = openSync(fileIn(place), 'w');
  let text = '';
  for (const op of history.ops()) {
    text += `${lineOf({ ...op, node: nodeId(1 + (Number(op.process) % 5)) })}\n`;
    if (text.length < 1 << 20) continue;
    writeSync(fd, text);
    text = '';
  }
  writeSync(fd, text);
  closeSync(fd);
}

export function readLines(place: CasePaths): Work {
  return {
    operations: lines / 2,
    expected: `${lines} lines`,
    run: () => `${readJsonl(fileIn(place)).history.length} lines`,
  };
}
