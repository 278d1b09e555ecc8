/**
 * Decides whether a failed build or start may cost points. That takes evidence that the fault is inside the submission:
 * the machine works, it has what the program needs, and every complaint about it is refuted. In doubt the grade is
 * withheld, because a withheld item gets a second look and a zero does not.
 */
import { outsideSignalOf } from '../../contract/disturbance.ts';
import { message, quotationsIn, type Phrase } from '../../contract/messages/index.ts';
import { errorLineIn } from '../../text/errorLine.ts';
import type { Tool } from '../toolchain/tools.ts';
import {
  absentMember,
  absentModule,
  disturbedBy,
  machineFailed,
  notInstalled,
  sandboxFailed,
  unexplainedBuild,
  unfitDescription,
  type Withholding,
} from './causes.ts';
import { complaintsIn, type Complaint } from './complaints.ts';
import { doubtAbout } from './failedImports.ts';
import type { FailedProgram } from './failedProgram.ts';
import type { StagedFailure } from './failure.ts';
import { isHiddenModule, isUnmet, unmetDeclaration } from './needs.ts';
import { explainsBuild, isCertainMistake, missesFile } from './ownMistakes.ts';
import { exceedsStated, packageDoubt } from './versions.ts';

/** What is known about a failure besides its ending and output. What is unknown refutes nothing. */
export interface Circumstances {
  readonly program?: FailedProgram | undefined;
  readonly tools?: readonly Tool[] | undefined;
  /** What a probe of the machine found wrong. */
  readonly machineFault?: Withholding | undefined;
  /** The failure is no passing accident: this was the second attempt, or a simulated one. */
  readonly isRepeatable?: boolean;
  /** The disks were watched, and had plenty of space throughout. */
  readonly hadSpace?: boolean;
  /** Other programs of this machine can hold its ports. */
  readonly sharesPorts?: boolean;
  /** Its commands are those of the teacher's description, which may be for an earlier hand-in. */
  readonly isDescribed?: boolean | undefined;
}

/** Undefined if the fault is inside the submission. */
export function outsideCauseOf(
  failure: StagedFailure,
  circumstances: Circumstances = {},
): Withholding | undefined {
  const { program, tools = [], machineFault, sharesPorts = false } = circumstances;
  if (machineFault !== undefined) return machineFault;
  const { stage, output, takenPort } = failure;
  if (sharesPorts && takenPort !== undefined)
    return machineFailed(message('port-in-use', { port: takenPort }));

  // Later problems quote the responses of a program that did start, so only what can be verified counts.
  const hasStarted = stage === 'api' || stage === 'no-answer';
  const complaints = complaintsIn(output, stage);
  const standing = complaints
    .filter(({ kind }) => !hasStarted || ['sandbox', 'python', 'npm'].includes(kind))
    .find((complaint) => stands(complaint, output, circumstances));
  if (standing !== undefined) return withholdingFor(standing);
  const ended = outsideEnding(failure);
  if (ended !== undefined) return ended;
  if (circumstances.isDescribed === true && !hasStarted && missesFile(failure)) return unfitDescription;

  if (program === undefined) return undefined;
  if (exceedsStated(output, complaints, { program, tools })) return undefined;
  const doubt = complaints
    .map((complaint) => doubtAbout(complaint, program))
    .find((one) => one !== undefined);
  if (hasStarted) return doubt;
  const hidden = complaints.find((complaint) => isHiddenModule(complaint, output, program));
  if (hidden !== undefined) return machineFailed(`No module named '${hidden.words}'`);
  const unmet = unmetDeclaration(program, complaints, stage === 'build');
  // A script whose interpreter is missing is reported as if it were missing itself.
  if (unmet?.startsWith('/') === true) return notInstalled(unmet);
  const version = packageDoubt(output, program);
  if (version !== undefined) return version;
  if (isCertainMistake(failure, program)) return undefined;
  if (unmet !== undefined) return notInstalled(unmet);
  if (doubt !== undefined) return doubt;
  // A start uses only what has been checked by now. A build also uses toolchains and servers, which have not.
  return stage === 'build' && !explainsBuild(failure, program) ? unexplainedBuild : undefined;
}

/** What the kernel sends when a quota runs out. A limit of the sandbox is an ending of its own. */
const limitSignals: readonly string[] = ['SIGXCPU', 'SIGXFSZ'];

function outsideEnding({ ending, output }: StagedFailure): Withholding | undefined {
  if (ending.kind === 'signal' && limitSignals.includes(ending.signal))
    return machineFailed(message('killed-by', { signal: ending.signal }), 'limit');
  // A run records the nodes that were killed, but not a build.
  const signal = outsideSignalOf(ending);
  if (signal !== undefined) return disturbedBy(message('loss.killed', { signal }));
  if (ending.kind !== 'no-interpreter') return undefined;
  return machineFailed(message('interpreter-failed', { interpreter: 'Python', error: errorLineIn(output) }));
}

/** For an error of Ordeal's own. It quotes the system, whose words can be trusted. */
export function causeOfError(error: Phrase): Withholding {
  const complaint = complaintsIn(quotationsIn(error)).find(({ kind }) => kind === 'disk' || kind === 'limit');
  return machineFailed(error, complaint === undefined ? 'machine' : withholdingFor(complaint).cause.kind);
}

function stands(
  complaint: Complaint,
  output: string,
  { program, isRepeatable = false, hadSpace = false }: Circumstances,
): boolean {
  const { kind, words } = complaint;
  if (program === undefined) return kind !== 'header';
  if (kind === 'member' || kind === 'ruby' || kind === 'java') return false;
  if (['header', 'tool', 'python', 'npm'].includes(kind)) return isUnmet(complaint, output, program);
  if (!isRepeatable) return true;
  if (kind === 'disk' && hadSpace) return false;
  // Words that the program has in its own code, and prints every time, are not the system's.
  return kind === 'library' || !program.spells(words);
}

function withholdingFor({ kind, words }: Complaint): Withholding {
  switch (kind) {
    case 'sandbox':
      return sandboxFailed(words);
    case 'disk':
    case 'limit':
    case 'machine':
    case 'network':
      return machineFailed(words, kind);
    case 'member':
      return absentMember(words);
    case 'java':
    case 'ruby':
      return absentModule(words);
    case 'library':
    case 'header':
    case 'tool':
    case 'python':
    case 'npm':
      return notInstalled(words);
  }
}
