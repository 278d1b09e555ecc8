/** One life of a Python node. Each event is a step: the process runs until all its threads wait, while this one blocks. */
import { dirname } from 'node:path';
import { message } from '../../../contract/messages/index.ts';
import { Alarm } from '../alarm.ts';
import type { EffectHandlers, Message } from '../effects.ts';
import { Unsupported, type Guest, type Machine, type OutputStream } from '../machine.ts';
import { NodeFiles } from '../nodeFiles.ts';
import type { Peek } from '../nodeFolders.ts';
import { socketEffects } from '../socketBridge.ts';
import { dataDirectory } from '../virtualProcess.ts';
import { explainDeath } from './death.ts';
import type { ForkServer, Life, Remains } from './forkServer.ts';
import type { LifeSettings } from './protocol.ts';
import type { SourceNote } from '../source/notes.ts';

/** The effects so far; then `ask` for the result of the last one, or the time of the next timer if the step is over. */
type Reply = readonly [effects: readonly Message[], then: 'ask' | number | null];

/** How much of stderr explains an exit code. */
const tail = { characters: 2000, lines: 3 };

export class PythonGuest implements Guest {
  private readonly machine: Machine;
  private readonly server: ForkServer;
  private readonly files: NodeFiles;
  private effects: EffectHandlers = {};
  private life: Life | undefined;
  private readonly alarm: Alarm;
  private stderr = '';
  private preempted = 0;
  private isObserved = false;
  /** What the process has been told. */
  private knowsObserved = false;

  constructor(machine: Machine, server: ForkServer) {
    this.machine = machine;
    this.server = server;
    this.files = new NodeFiles(machine, server.settings);
    this.alarm = new Alarm(machine, () => this.step());
  }

  run(): void {
    const { machine, server, files } = this;
    this.requireNoPreparedPath();
    // Python knows which of its ports are taken, but not which one is picked for port 0.
    const onTaken = (): never => machine.unsupported(message('ephemeral-port').text);
    this.effects = {
      ...socketEffects(machine, (event) => this.step(event), onTaken),
      ...files.effects,
      flush: () => undefined,
      preempted: (change: number) => (this.preempted += change),
      output: (stream: OutputStream, text: string) => this.output(stream, text),
      note: (note: SourceNote) => machine.note(note),
      exit: (why: string) => this.exit(why),
      unsupported: (feature: string) => machine.unsupported(feature),
    };
    const env = { PATH: process.env['PATH'] ?? '', PYTHONUNBUFFERED: '1' };
    const own = Object.entries({ HOME: dataDirectory, ...machine.env });
    const settings: LifeSettings = {
      ...{ seed: machine.prng.int(0, 2 ** 32), pid: machine.pid, hostname: machine.hostname },
      preempts: machine.preempts,
      tracesLines: machine.tracesLines,
      hasMessagesOnStdout: machine.hasEndlessInput,
      folder: files.folder,
      subfolder: machine.subfolder ?? '.',
      args: machine.args.map((arg) => files.translate(arg)),
      env: { ...env, ...Object.fromEntries(own.map(([name, value]) => [name, files.translate(value)])) },
    };
    this.life = server.fork();
    this.life.pipes.receive();
    this.step(['start', settings, files.settings]);
  }

  /** Python is told the real path of its data folder, and cannot use the one that a hook knows. */
  private requireNoPreparedPath(): void {
    for (const [path, entry] of this.machine.prepared ?? []) {
      const text = entry === null || entry === 'directory' ? '' : entry.content.toString();
      if (this.files.translate(text) !== text)
        this.machine.unsupported(message('own.prepared-path', { file: path.slice(1) }).text);
    }
  }

  input(bytes: Buffer): void {
    const text = bytes.toString('latin1');
    // The input of a Maelstrom program holds no paths.
    this.step(['input', this.machine.hasEndlessInput ? text : this.files.translate(text)]);
  }

  endInput(): void {
    this.step(['inputEnd']);
  }

  /** Without a handler, the process exits by itself. */
  terminate(): boolean {
    this.step(['terminate']);
    return true;
  }

  ended(): void {
    this.endLife();
  }

  get isMidUpdate(): boolean {
    return this.preempted > 0;
  }

  observe(isObserved: boolean): void {
    this.isObserved = isObserved;
  }

  readonly peek: Peek = (folder, rest) => this.files.peek(folder, rest);

  syncDisk(): void {
    this.files.durable?.sync(null);
  }

  losePower(): number {
    return this.files.losePower();
  }

  /** The program's own errors stay in its process, so this one is Ordeal's. */
  uncaught(error: unknown): void {
    if (!(error instanceof Unsupported)) this.machine.abort(error);
  }

  private step(...given: readonly Message[]): void {
    const { machine, isObserved } = this;
    const events = isObserved === this.knowsObserved ? given : [['observed', isObserved], ...given];
    this.knowsObserved = isObserved;
    const nowUs = machine.monotonicUs();
    let message: unknown = [nowUs, Math.round(machine.wallMs() * 1000 - nowUs), events];
    while (this.life !== undefined) {
      const reply = this.life.pipes.exchange(message) as Reply | undefined;
      if (reply === undefined) return this.died(this.endLife() as Remains);
      const [effects, then] = reply;
      for (const [kind, ...details] of effects)
        message = this.effects[kind]?.(...(details as never[])) ?? null;
      if (then !== 'ask') return this.alarm.set(then ?? Infinity);
    }
  }

  private output(stream: OutputStream, text: string): void {
    if (stream === 'stderr') this.stderr = (this.stderr + text).slice(-tail.characters);
    if (this.machine.isRead(stream)) this.machine.write(stream, this.withoutScratch(text));
  }

  private exit(why: string): void {
    const lastWords = /^exited with code [^0]/.test(why) ? this.stderr.split('\n').filter(Boolean) : [];
    const text = [why, ...lastWords.slice(-tail.lines)].join('\n  ');
    // The text is part of the run's hash.
    this.machine.exit(this.withoutScratch(text).replace(/ at 0x[\da-f]+/g, ''));
  }

  private died(remains: Remains): void {
    const { kind, text } = explainDeath(remains, this.server.settings);
    if (kind === 'unsupported') this.machine.unsupported(text);
    else if (kind === 'crash') this.machine.exit(text);
    else this.machine.exceeded(kind, text);
  }

  private withoutScratch(text: string): string {
    const scratchOfCopy = dirname(dirname(this.files.folder));
    return text.replaceAll(`${this.server.settings.scratch}/`, '').replaceAll(`${scratchOfCopy}/`, '');
  }

  private endLife(): Remains | undefined {
    const { life } = this;
    this.life = undefined;
    return life?.end();
  }
}
