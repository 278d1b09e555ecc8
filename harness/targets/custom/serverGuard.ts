/** Guards the functions that start and administer a user's servers. Some of them are not awaited. */
import { NotStarted } from '../../runtime/process/readiness.ts';
import { noteUserError } from '../../runtime/userCode.ts';
import type { Database } from '../database/database.ts';
import type { Server } from '../database/deployment.ts';
import { asOutcome, asStartFailure, guarded } from './guard.ts';

type ServerFunctions = Pick<Server, 'command' | 'env' | 'prepare' | 'started' | 'join' | 'leave'>;

export function guardedServer<Own extends ServerFunctions>(
  server: Own,
): Pick<Own, 'prepare' | 'started' | 'join' | 'leave'> & Pick<Server, 'command' | 'env'> {
  const hooks = guarded(server, ['command', 'env', 'prepare', 'started'], asStartFailure);
  return {
    ...hooks,
    ...guarded(server, ['join', 'leave'], asOutcome),
    command: (node) => immediate(`command on ${node.name}`, hooks.command(node)),
    env: (node) => immediate(`env on ${node.name}`, hooks.env?.(node) ?? {}),
  };
}

/** An error while stopping is only a warning, since the history is complete by then. */
export function guardedOperate(system: Database): Pick<Database, 'operate'> {
  const hooks = guarded(system, ['operate'], asStartFailure);
  return {
    operate: (nodes) => {
      const stop = immediate('operate', hooks.operate?.(nodes));
      return () => {
        try {
          stop?.();
        } catch (error) {
          noteUserError('your function that stops operate threw', error);
        }
      };
    },
  };
}

/** Throws NotStarted if the result is a promise, which would be mistaken for an empty result. */
function immediate<T>(origin: string, result: T): T {
  if (!(result instanceof Promise)) return result;
  result.catch(() => undefined);
  throw new NotStarted(
    `your ${origin} returned a promise, but must return at once. To wait for something, use prepare or setup`,
  );
}
