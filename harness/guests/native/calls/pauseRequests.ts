/**
 * The requests by which a program offers places to pause (../../pausePoints.ts). They use an option of `prctl` that Linux lacks, so a
 * real process never pauses. A stored scenario refers to places by name, so choose names that outlast edits. In C:
 *
 *     int32_t answer[2] = {0, -1};
 *     prctl(0x4f52444c, 1, "apply: lock 1\nnode.c:42", answer);
 *     if (answer[0] > 0) usleep(1000 * answer[0]);
 */
import { neverAgain } from '../../machine.ts';
import { ints } from '../bytes.ts';
import { errno } from '../errors.ts';
import { answer, int, pointer, text, type Caller } from './call.ts';

/**
 * The call's second argument.
 * - `detect` succeeds, which tells a program that it is simulated.
 * - `visit` takes a place's name and `FILE:LINE`, on two lines, and the address of two integers. It stores there the milliseconds to
 *   sleep, and how many visits may pass without a request, or -1 for all.
 * - `omit` takes a file's name, and warns that the file has no pause points.
 */
const requests = { detect: 0, visit: 1, omit: 2 } as const;

/** The result of `detect`. Copies of the Raft lab that courses have handed out switch their pauses off below 2. */
const detected = 4;

export function pauseRequest(caller: Caller): number {
  const { pauses } = caller.kernel.machine;
  switch (int(caller, 1)) {
    case requests.detect:
      return detected;
    case requests.visit: {
      const [place = '', at = place] = text(caller, 2).split('\n');
      return answer(caller, pointer(caller, 3), ints(...(pauses?.visit(place, at) ?? neverAgain)));
    }
    case requests.omit:
      pauses?.omit(text(caller, 2));
      return 0;
    default:
      return -errno.EINVAL;
  }
}
