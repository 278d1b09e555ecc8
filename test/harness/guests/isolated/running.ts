/** Runs programs in the simulator, with or without isolation. */
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { InternalFailure } from '../../../../harness/contract/results.ts';
import { ProgramSimulator } from '../../../../harness/guests/simulateProgram.ts';
import { SocketTransport } from '../../../../harness/guests/sockets/socketTransport.ts';
import type { Isolation } from '../../../../harness/guests/transport.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { Trace } from '../../../../harness/simulator/trace.ts';
import type { SimTrace, StorageLimits } from '../../../../harness/contract/trace.ts';

export interface Program {
  readonly folder: string;
  readonly command: readonly string[];
  readonly isolation: Isolation | undefined;
  readonly env?: Readonly<Record<string, string>>;
  readonly nodes?: number;
  /** Nobody reads its output, as in a search. */
  readonly isUnread?: boolean;
  readonly limits?: StorageLimits;
}

export interface Outcome extends Pick<SimTrace, 'data'> {
  readonly printed: string;
  readonly failure: InternalFailure | null;
  readonly hash: string;
}

/** `stdin` is given to every node. */
export type Run = (stdin?: string) => Promise<Outcome>;

/** The nodes' own ports never open, so a run ends after five virtual seconds, or when a node exits. */
export async function withSimulator<T>(program: Program, use: (run: Run) => Promise<T>): Promise<T> {
  const { folder, command, isolation, env = {} } = program;
  const nodes = Array.from({ length: program.nodes ?? 1 }, (_, at) => nodeId(at + 1));
  const addresses = new Map(
    nodes.map((node, at) => [node, { host: '127.0.0.1', address: '127.0.0.1', port: at + 1 }]),
  );
  let stdin = '';
  const simulator = new ProgramSimulator({
    ...{ folder, isolation, isResizable: false, readyMs: 5000 },
    programOf: () => ({ command, env, stdin }),
    connect: (parts) => new SocketTransport(parts, addresses),
  });
  const config = { timeLimitSeconds: 1, schedule: [] } as unknown as RunConfig;
  try {
    return await use(async (given = '') => {
      stdin = given;
      const trace = new Trace(undefined, program.limits);
      const setup = {
        run: { on: () => [] },
        personality: quietPersonality,
        limitMs: 1000,
        ...(program.isUnread !== true && { trace }),
      };
      const { failure, hash } = await simulator.simulate(config, nodes, { ...setup, prng: createPrng(1) });
      const { logs, data } = trace.recorded();
      const texts = logs.map(({ text }) => text);
      return { printed: texts.join(''), failure, hash, ...(data && { data }) };
    });
  } finally {
    await simulator.close();
  }
}

export function simulated(program: Program): Promise<Outcome> {
  return withSimulator(program, (run) => run());
}
