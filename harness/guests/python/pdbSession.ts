/** Connects pdb, which runs in each life of the debugged node (ordeal_guest/debugger/), to the user. */
import { isatty } from 'node:tty';
import { message } from '../../contract/messages/index.ts';
import { readFromUser } from '../userStdio.ts';
import type { DebugSession, NodeDebugger } from '../debugging.ts';
import type { EffectHandlers } from '../effects.ts';

export interface DebuggedLife {
  /** Shows a prompt between two steps. Returns false if the life has ended. */
  inspect(): boolean;
  end(): void;
}

export class PdbSession implements NodeDebugger {
  private readonly session: DebugSession;
  private life: DebuggedLife | undefined;
  /** Breakpoints and the like, which one life leaves to the next. */
  private saved: unknown = null;
  /** Ctrl-C at a prompt only discards the line, but its signal arrives in the next iteration of the event loop. */
  private recentPrompts = 0;

  constructor(session: DebugSession) {
    this.session = session;
    session.say(message('debug.pdb-hint'));
  }

  /** Returns the effects of the new life's debugger. */
  attach(life: DebuggedLife): EffectHandlers {
    const { session } = this;
    const { node } = session;
    this.life = life;
    return {
      pdbLoad: () => this.saved,
      pdbSave: (saved: unknown) => void (this.saved = saved),
      pdbPrompt: () => `(Pdb ${node} ${session.time()}) `,
      pdbTime: () => session.time(),
      pdbFailingHandler: () => session.failingHandler,
      pdbAtFailingHandler: () => session.stoppedInHandler(),
      pdbRead: () => this.read(),
      pdbWrite: (text: string) => session.write(text),
      pdbBusy: (seconds: number) => session.say(message('debug.busy', { node, seconds: String(seconds) })),
      pdbOtherThread: () => session.say(message('debug.other-thread', { node })),
      pdbUncaught: (error: string, isFatal: boolean) => {
        session.say(message('debug.uncaught', { node, error }));
        if (isFatal) session.stoppedAtCrash();
      },
      pdbQuit: () => {
        session.quit();
        life.end();
      },
    };
  }

  atFailure(): void {
    this.inspect();
  }

  interrupt(): void {
    if (this.recentPrompts === 0) this.inspect();
  }

  private inspect(): void {
    if (this.life?.inspect() !== true)
      this.session.say(message('debug.no-process', { node: this.session.node }));
  }

  private read(): string | null {
    const line = readFromUser();
    // A terminal has echoed the line itself.
    if (line === null || !isatty(this.session.stdio[0])) this.session.write(`${line ?? ''}\n`);
    this.recentPrompts++;
    setImmediate(() => setImmediate(() => this.recentPrompts--));
    return line;
  }
}
