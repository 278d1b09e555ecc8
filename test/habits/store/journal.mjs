// The node's only file of data: a record of JSON on each line.
import fs from 'node:fs';
import { dataFolder, disk, has } from './settings.mjs';

const file = `${dataFolder}/journal`;
const recordsPerRewrite = 40;

/** Each ends in a newline. A record that a crash cut short was never acted on, and is left out. */
const lines = fs.existsSync(file) ? (fs.readFileSync(file, 'utf8').match(/.*\n/g) ?? []) : [];

/** The records from before this start. */
export const recovered = lines.map((line) => JSON.parse(line));

function write(path, flags, text) {
  const descriptor = fs.openSync(path, flags);
  fs.writeFileSync(descriptor, text);
  if (disk === 'synced') fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
}

/** Replaces the file in one step. */
export function rewrite() {
  write(`${file}.new`, 'w', lines.join(''));
  fs.renameSync(`${file}.new`, file);
  if (disk !== 'synced') return;
  const folder = fs.openSync(dataFolder, 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}

export function store(record) {
  if (disk === 'none') return;
  const line = `${JSON.stringify(record)}\n`;
  lines.push(line);
  if (has('saves-at-shutdown')) return;
  if (has('rewrites-its-file') && lines.length % recordsPerRewrite === 0) rewrite();
  else write(file, 'a', line);
}

// This removes a partial record, and syncs one that was written just before a kill.
if (disk !== 'none') rewrite();
