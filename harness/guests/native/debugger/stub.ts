/**
 * Answers gdb's packets while the node is stopped ("Remote Protocol" in gdb's manual, all-stop mode). It never writes to
 * memory and registers, and ignores the signals that gdb passes or withholds, since each would change the run.
 */
import { readFileSync } from 'node:fs';
import type { Thread } from '../kernel/tasks.ts';
import { encodeRegisters, targetDescription, withFrameRegister } from '../x64/gdbRegisters.ts';
import { currentAuxiliaryVector } from '../x64/image.ts';
import { Breakpoints } from './breakpoints.ts';
import { hexByte, hexText, packetBytesMax, type Connection } from './connection.ts';
import type { Inferior } from './inferior.ts';
import { gdbSignalOf } from './signalNumbers.ts';

export interface Stop {
  readonly inferior: Inferior;
  readonly thread: Thread;
  /** Linux's number, or 0. */
  readonly signal: number;
  /** A field of the stop reply, such as `swbreak:`. */
  readonly reason?: string | undefined;
}

/** How gdb has let the node go on. The seed still decides which thread runs. */
export interface Resumption {
  readonly stepping?: Thread | undefined;
  /** Set if gdb believes that the other threads stay stopped, and so must hear nothing of them. */
  readonly only?: Thread | undefined;
}

const features = [
  `PacketSize=${packetBytesMax.toString(16)}`,
  'QStartNoAckMode+',
  'exec-events+',
  'qXfer:auxv:read+',
  'qXfer:features:read+',
  'swbreak+',
].join(';');
const replies = { ok: 'OK', error: 'E01', unsupported: '' } as const;
const pointType = { breakpoint: '0', writeWatchpoint: '2' } as const;

export class Stub {
  readonly breakpoints = new Breakpoints();
  readonly connection: Connection;
  resumption: Resumption = {};
  private readonly monitor: (command: string) => string;
  /** The thread whose registers and memory gdb reads, if not the one that has stopped. */
  private selected: Thread | undefined;
  /** The registers that gdb believes it has set. Go's `goroutine N backtrace` sets some, and then restores them. */
  private readonly pretended = new Map<Thread, string>();

  constructor(connection: Connection, monitor: Stub['monitor']) {
    this.connection = connection;
    this.monitor = monitor;
  }

  report(stop: Stop): void {
    this.connection.send(stopReply(stop));
    this.serve(stop);
  }

  /** Returns when gdb resumes the node, or has gone. */
  serve(stop: Stop): void {
    const { connection } = this;
    this.selected = undefined;
    this.resumption = {};
    for (let packet = connection.receive(); packet !== undefined; packet = connection.receive()) {
      const [name = ''] = /^[qQv][A-Za-z]+\??|^./.exec(packet) ?? [];
      const rest = packet.slice(name.length).replace(/^[:;,]/, '');
      if (name === 'vCont') {
        if (this.forgetPretended()) {
          connection.send(replies.error);
          continue;
        }
        this.resumption = resumptionOf(rest, stop);
        return;
      }
      const isLeaving = ['D', 'k', 'vKill'].includes(name);
      connection.send(isLeaving ? replies.ok : this.answer(name, rest, stop));
      if (isLeaving) connection.close();
    }
  }

  /** `status` is a wait status. */
  reportExit(status: number): void {
    const signal = status & 0x7f;
    this.connection.send(signal === 0 ? `W${hexByte(status >> 8)}` : `X${hexByte(gdbSignalOf(signal))}`);
    // gdb hangs up by itself, and would call it an error if this side did so first.
    while (this.connection.receive() !== undefined) this.connection.send(replies.error);
  }

  private answer(name: string, rest: string, stop: Stop): string {
    const { inferior } = stop;
    const thread = this.selected ?? stop.thread;
    switch (name) {
      case 'qSupported':
        return features;
      case 'vCont?':
        return 'vCont;c;C;s;S';
      case 'qAttached':
        return '1';
      case '?':
        return stopReply(stop);
      case 'qC':
        return `QC${inferior.idOf(stop.thread)}`;
      case 'qfThreadInfo':
        return `m${inferior.threads.map((one) => inferior.idOf(one)).join(',')}`;
      case 'qsThreadInfo':
        return 'l';
      case 'qThreadExtraInfo':
        return threadName(inferior.threadWith(rest));
      case 'T':
        return inferior.threadWith(rest) === undefined ? replies.error : replies.ok;
      case 'H':
        if (rest.startsWith('g')) this.selected = inferior.threadWith(rest.slice(1));
        return replies.ok;
      case 'g':
        return this.registersOf(thread);
      case 'P':
        return this.pretend(thread, rest);
      case 'm':
        return readMemory(thread, rest);
      case 'G':
      case 'M':
        return replies.error;
      case 'Z':
      case 'z':
        return this.setPoint(thread, rest, name === 'Z');
      case 'qXfer':
        return transfer(thread, rest);
      case 'qRcmd':
        return hexText(`${this.monitor(Buffer.from(rest, 'hex').toString().trim())}\n`);
      default:
        return replies.unsupported;
    }
  }

  private registersOf(thread: Thread): string {
    return this.pretended.get(thread) ?? encodeRegisters(thread.tracee);
  }

  /** `assignment` is `NUMBER=VALUE`. */
  private pretend(thread: Thread, assignment: string): string {
    const [number = '', value = ''] = assignment.split('=');
    const changed = withFrameRegister(this.registersOf(thread), parseInt(number, 16), value);
    if (changed === undefined) return replies.error;
    this.pretended.set(thread, changed);
    return replies.ok;
  }

  /** Returns whether gdb has left a register changed, as for `jump`. */
  private forgetPretended(): boolean {
    const isChanged = [...this.pretended].some(
      ([{ tracee }, registers]) => registers !== encodeRegisters(tracee),
    );
    this.pretended.clear();
    return isChanged;
  }

  private setPoint({ tracee }: Thread, fields: string, isInserted: boolean): string {
    const { breakpoints } = this;
    const [address, length] = rangeOf(fields.slice(2));
    if (fields[0] === pointType.breakpoint) {
      if (!isInserted) breakpoints.addresses.delete(address);
      else if (tracee.memory.readUpTo(address, 1).length === 0) return replies.error;
      else breakpoints.addresses.add(address);
      return replies.ok;
    }
    if (fields[0] !== pointType.writeWatchpoint) return replies.unsupported;
    if (isInserted) return breakpoints.watch(address, length) ? replies.ok : replies.error;
    breakpoints.unwatch(address, length);
    return replies.ok;
  }
}

function stopReply({ inferior, thread, signal, reason }: Stop): string {
  const fields = [`thread:${inferior.idOf(thread)}`, ...(reason === undefined ? [] : [reason])];
  return `T${hexByte(gdbSignalOf(signal))}${fields.join(';')};`;
}

/** `list` is such as `s:1;c`. An action without a thread is for all the others. */
function resumptionOf(list: string, { inferior, thread }: Stop): Resumption {
  const actions = list.split(';').map((action) => {
    const [kind = '', id = '-1'] = action.split(':');
    return { isStep: /^[sS]/.test(kind), thread: inferior.threadWith(id) };
  });
  const step = actions.find(({ isStep }) => isStep);
  return { stepping: step && (step.thread ?? thread), only: actions.at(-1)!.thread };
}

function readMemory({ tracee }: Thread, range: string): string {
  const [address, length] = rangeOf(range);
  return tracee.memory.readUpTo(address, Math.min(length, packetBytesMax)).toString('hex') || replies.error;
}

/** The program chooses the name, and it goes to a terminal. */
function threadName(thread: Thread | undefined): string {
  if (thread === undefined) return replies.unsupported;
  return hexText(readFileSync(`/proc/${thread.tracee.tid}/comm`, 'utf8').replace(/\p{Cc}/gu, ''));
}

/** `request` is `OBJECT:read:ANNEX:OFFSET,LENGTH`. */
function transfer({ tracee }: Thread, request: string): string {
  const [object, , , range = ''] = request.split(':');
  if (object !== 'auxv' && object !== 'features') return replies.unsupported;
  const whole = object === 'auxv' ? currentAuxiliaryVector(tracee).toString('latin1') : targetDescription;
  const [offset, length] = rangeOf(range);
  return (offset + length < whole.length ? 'm' : 'l') + whole.slice(offset, offset + length);
}

function rangeOf(text: string): readonly [start: number, length: number] {
  const [start = '', length = ''] = text.split(',');
  return [parseInt(start, 16), parseInt(length, 16)];
}
