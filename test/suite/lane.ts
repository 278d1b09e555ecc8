/** A worker process for tests, seen from the runner. It is replaced if a test crashes it. */
import { fork, type ChildProcess } from 'node:child_process';
import { wholeFailure, type Outcome, type Task } from './task.ts';

/** A larger young generation never has to copy the garbage of most tests. */
const v8Flags = ['--max-semi-space-size=64'];

export class Lane {
  private readonly program: string;
  private readonly env: NodeJS.ProcessEnv;
  private child: ChildProcess | undefined;
  /** The tasks of the current process, one of which is to blame if it does not end well. */
  readonly served: string[] = [];

  constructor(program: string, env: NodeJS.ProcessEnv = process.env) {
    this.program = program;
    this.env = env;
  }

  get process(): ChildProcess {
    this.child ??= fork(this.program, { execArgv: v8Flags, env: this.env });
    return this.child;
  }

  /** False if something that an earlier test left behind has ended the process since. */
  get isUsable(): boolean {
    return this.child?.connected ?? true;
  }

  run(task: Task): Promise<Outcome> {
    const child = this.process;
    this.served.push(task.name);
    return new Promise((resolve) => {
      const onMessage = (message: unknown): void => {
        child.off('exit', onExit);
        resolve(message as Outcome);
      };
      const onExit = (code: number | null, signal: string | null): void => {
        child.off('message', onMessage);
        this.child = undefined;
        this.served.length = 0;
        resolve(wholeFailure(`${task.name}\nthe process of the tests ended with ${signal ?? code}`));
      };
      child.once('message', onMessage).once('exit', onExit).send(task);
    });
  }

  /** Resolves to whether the process ended well. A handle that a test has leaked keeps it alive, and then fails it. */
  async end(): Promise<boolean> {
    const child = this.child;
    if (child === undefined) return true;
    if (!child.connected) return false;
    const ended = new Promise<number | null>((resolve) => child.once('exit', resolve));
    child.disconnect();
    return (await ended) === 0;
  }
}
