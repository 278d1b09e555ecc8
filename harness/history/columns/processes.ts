/** Encodes process numbers to fit a 32-bit column. Imported histories may use larger numbers. */
import type { Process } from '../../contract/event.ts';
import { Numbers } from './numbers.ts';

/** The code of the nemesis. */
export const nemesisProcess = -1;

/** Smaller numbers are their own codes. Larger ones are assigned codes from here, in order of first appearance. */
const firstLargeCode = 1 << 30;

export class Processes {
  /**
   * Whether the history identifies its clients. If not, each operation has its own process, and sessions are unknown.
   */
  areKnown = true;
  private readonly large = new Numbers();

  codeOf(process: Process): number {
    if (process === 'nemesis') return nemesisProcess;
    return process < firstLargeCode ? process : firstLargeCode + this.large.ordinalOf(process);
  }

  processOf(code: number): Process {
    if (code === nemesisProcess) return 'nemesis';
    return code < firstLargeCode ? code : this.large.get(code - firstLargeCode);
  }
}
