/** Puts a process at its place of the switchboard: a message is a line of its standard input or output. */
import type { Readable, Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { lineReader, lineWriter } from '../process/supervisor/control.ts';
import type { Switchboard } from './switchboard.ts';

/** What a node has not read yet: beyond this, messages to it are lost. */
const unreadBytesMax = 64 * 1024 * 1024;
/** Longer lines are no messages. */
const lineLengthMax = 64 * 1024 * 1024;

export function seatProcess(switchboard: Switchboard, node: NodeId, stdin: Writable, stdout: Readable): void {
  const write = lineWriter(stdin);
  switchboard.seat(node, (line) => {
    if (!stdin.writable) return null;
    if (stdin.writableLength > unreadBytesMax) return false;
    write(line);
    return true;
  });
  const text = new StringDecoder('utf8');
  const take = lineReader((line) => switchboard.hear(node, line), lineLengthMax);
  stdout.on('data', (chunk: Buffer) => take(text.write(chunk)));
  // Some end without ending their last line.
  stdout.on('end', () => take('\n'));
}
