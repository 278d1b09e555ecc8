/** JavaScript and TypeScript on Node's API. Each incarnation of a node gets a fresh `node:vm` context. */
import { inspect } from 'node:util';
import type { Guest, Language, Machine } from '../machine.ts';
import { bundle, type Bundle, type Main } from './bundle.ts';
import { isPlainNode, parseCommand } from './command.ts';
import { Environment } from './environment.ts';
import { withPackages } from './packageFiles.ts';

export const javascript: Language = {
  parse: parseCommand,
  async load(script, origin) {
    const bundled = await bundle(script, { isPlainNode: isPlainNode(origin) });
    return (machine) => guestOf(bundled, withPackages(machine, bundled.packages));
  },
};

/** How many frames of a stack trace explain a crash. */
const framesShown = 4;

/** `requireIn` supplies the built-in modules. */
export function guestOf(
  { script, probed, isModule, framesIn }: Bundle,
  machine: Machine,
  requireIn = ({ require }: Environment) => require,
): Guest {
  const environment = new Environment(machine, probed);
  const { process, realm, stdio, tracer } = environment;
  const require = requireIn(environment);

  function crash(error: unknown): void {
    const { stack, name, message } = (error ?? {}) as Partial<Error>;
    const what =
      typeof message === 'string' ? `${name}: ${message}` : inspect(error, { breakLength: Infinity });
    const frames = typeof stack === 'string' ? framesIn(stack).slice(0, framesShown) : [];
    // Not in V8's format, which would look like a crash of Ordeal itself.
    const places = frames.map((frame) => `  at ${frame.replace(/:(\d+)$/, ', column $1')}`);
    // The text is part of the run's hash, which must not depend on where the program is.
    const shown = what.replaceAll(`${machine.workingDirectory}/`, '');
    if (typeof stack === 'string') tracer.crashed(String(name), stack);
    machine.exit([`crashed with ${shown}`, ...places].join('\n'));
  }

  const uncaught: Guest['uncaught'] = (error, origin) => {
    try {
      const isHandled = origin === 'unhandledRejection' && process.emit(origin, error);
      if (isHandled || process.emit('uncaughtException', error, origin)) tracer.uncaught(error);
      else crash(error);
    } catch (fromHandler) {
      crash(fromHandler);
    }
  };

  return {
    run() {
      const main = script.runInContext(realm.global) as Main;
      const start = (): Promise<void> => main(require, environment.commonJs);
      // Node evaluates an ES module in a promise job, so its promises settle before its first `nextTick`. Releases after
      // 26.10 may skip that job if there is no top-level await. It stays here, so that a seed's run does not depend on the release.
      const running = isModule ? Promise.resolve().then(start) : start();
      running.catch((error: unknown) => uncaught(error, 'uncaughtException'));
    },
    input: (bytes) => void stdio.stdin.push(bytes),
    terminate: () => process.emit('SIGTERM', 'SIGTERM'),
    entering: () => environment.enter(),
    ended: () => environment.release(),
    uncaught,
  };
}
