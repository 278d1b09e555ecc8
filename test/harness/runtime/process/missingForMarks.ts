/** What a test needs if its daemon overwrites its environment. Without that, the daemon would outlive the test. */
import { isLinux, readProc } from '../../../../harness/runtime/platform.ts';
import { missingProgram } from '../../../programs.ts';

export function missingForMarks(): readonly string[] {
  if (!isLinux) return ['Linux'];
  const isUnlimited = /^Max file locks +\w+ +unlimited/m.test(readProc(process.pid, 'limits') ?? '');
  return isUnlimited ? missingProgram('prlimit') : ['no hard limit on file locks (ulimit -Hx)'];
}
