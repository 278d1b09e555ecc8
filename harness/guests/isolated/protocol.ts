/** What the worker and a host (hostMain.ts) tell each other. They take turns, with one line of JSON each. */
import type { Message } from '../effects.ts';
import type { Machine, Origin, OutputStream, Switching } from '../machine.ts';

/** The host's ends of the pipes. */
export const descriptors = { input: 3, output: 4 } as const;

/** The worker's first message, once the host has said that it runs. The host replies with `Loaded`. */
export type Programs = readonly { readonly origin: Origin; readonly precompiled: unknown }[];

/** `problem` is the kind, the explanation and the output of a ProgramError. */
export interface Loaded {
  readonly unsupported?: string;
  readonly problem?: readonly ['build' | 'start', string, string];
}

type Constant =
  | 'script'
  | 'args'
  | 'subfolder'
  | 'env'
  | 'hostname'
  | 'pid'
  | 'incarnation'
  | 'hasNewDisk'
  | 'workingDirectory';

/** The parts of a `Machine` that never change. */
export interface MachineFacts extends Pick<
  Machine,
  | Constant
  | 'preempts'
  | 'losesPower'
  | 'syncsFolders'
  | 'tracesLines'
  | 'hasEndlessInput'
  | 'hasFreeOutput'
  | 'stepCpuMs'
> {
  readonly seed: string;
  readonly hasSlowSyncs: boolean;
  readonly hasPauses: boolean;
  readonly failsCalls: boolean;
  readonly isRead: Readonly<Record<OutputStream, boolean>>;
  /** Stands for `Machine.sharedFolder`. */
  readonly sharedFolder: number | null;
}

/** Every later message of the worker, apart from answers. It concerns the node's latest incarnation. */
export type Call = readonly [
  node: string,
  nowUs: number,
  wallMs: number,
  switching: Switching,
  event: Message,
];

/** The effects so far; then `ask` for the result of the last one, or the end of the call. */
export type Reply = readonly [effects: readonly Message[], then: 'ask' | CallEnd];

export type CallEnd = readonly [result: unknown, isMidUpdate: boolean];
