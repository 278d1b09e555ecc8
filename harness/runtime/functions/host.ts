/** Runs a test function, and passes the messages of its run on to it. */
import { types } from 'node:util';
import type { FromFunction, ToFunction } from '../../contract/functionCalls.ts';
import type { LocatedFunction } from '../../contract/functionName.ts';
import type { TestContext, TestFunction } from '../../contract/testFunction.ts';
import { Calls } from './calls.ts';
import { contextOf } from './context.ts';
import type { World } from './world.ts';

export interface HostOptions {
  readonly test: LocatedFunction;
  readonly load: () => Promise<TestFunction>;
  readonly world: World;
  readonly report: (message: FromFunction) => void;
}

export class FunctionHost {
  private readonly options: HostOptions;
  private readonly calls: Calls;

  constructor(options: HostOptions) {
    this.options = options;
    this.calls = new Calls(options.test, options.world, options.report);
  }

  on(message: ToFunction): void {
    const { calls } = this;
    switch (message.kind) {
      case 'begin': {
        const { nodes, requestTimeoutMs } = message;
        return void this.play(contextOf(nodes, { calls, world: this.options.world, requestTimeoutMs }));
      }
      case 'done':
        return calls.onDone(message.id, message);
      case 'stop':
        return calls.stop();
    }
  }

  /** An adapter's errors in the background are ignored, but a test's may be a failed assertion. */
  onUncaught(error: unknown): void {
    this.calls.endWith('uncaught', error);
  }

  /** The function has tried to end its process. */
  onExit(error: Error): void {
    this.calls.endWith('threw', error);
  }

  /** `FILE:LINE` of the function's code that is running now. */
  get place(): string {
    return this.calls.placeOf(new Error());
  }

  private async play(context: TestContext): Promise<void> {
    const { calls } = this;
    const test = await this.options.load().catch((error: unknown) => calls.endWith('threw', error));
    if (test === undefined) return;
    try {
      checkResult(await test(context));
    } catch (error) {
      return calls.onThrow(error);
    }
    await calls.onReturn();
  }
}

/** Throws TypeError if the result shows that the function would pass every program. */
function checkResult(result: unknown): void {
  if (result === false) throw new TypeError('the test returned false: let it assert instead');
  if (typeof result === 'function' || types.isGeneratorObject(result))
    throw new TypeError('the test returned a function or a generator, which nothing runs');
}
