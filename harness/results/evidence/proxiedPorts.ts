/**
 * Without network namespaces, a node knows its peers by the ports of proxies, and a test function by their own. So an assertion that
 * fails proves nothing if addresses or ports were sent, returned or compared.
 */
import type { Checker } from '../../checkers/checker.ts';
import { message } from '../../contract/messages/index.ts';
import { unknownVerdict } from '../../contract/verdict.ts';
import type { Scene } from './scene.ts';

/** The warning by which a run records that its nodes have such ports. */
export const proxiedPortsCode = 'function.without-namespaces';

/** A manifest's own ports follow a host. Ordeal's are in the range of runtime/process/freePort.ts. */
function hasAddressOrPort(text: string): boolean {
  if (/(?:localhost|127(?:\.\d+){3}):\d/.test(text)) return true;
  const numbers = text.matchAll(/(?<![\d.])\d{5}(?![\d.])/g).map(([digits]) => Number(digits));
  return numbers.some((number) => number >= 10_240 && number <= 65_535);
}

export function doubtingAddresses(checkers: readonly Checker[], { run, history }: Scene): readonly Checker[] {
  const isProxied = run?.warnings?.some((one) => typeof one !== 'string' && one.code === proxiedPortsCode);
  if (isProxied !== true) return checkers;
  const hasAddresses = Iterator.from(history.ops()).some(({ value }) =>
    hasAddressOrPort(JSON.stringify(value) ?? ''),
  );
  if (!hasAddresses) return checkers;
  return checkers.map((checker) => ({
    ...checker,
    check(checked, budget) {
      const verdict = checker.check(checked, budget);
      return verdict.valid === false ? unknownVerdict(message(proxiedPortsCode)) : verdict;
    },
  }));
}
