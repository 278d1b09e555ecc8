/** Adds to the steps of a simulated test the bodies of its requests and responses. */
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import type { TimedOperation } from '../data/view.ts';
import { visibleJson } from '../data/text.ts';
import { isSameValue } from '../messages/payload.ts';

export type Traffic = Pick<SimTrace, 'requests'>;

/** What the bodies of a request and its response held besides the key and the value, such as a vector clock. */
export interface Bodies {
  readonly sent?: string | undefined;
  readonly received?: string | undefined;
}

const bodyLengthMax = 140;
const isSuccess = /^(status "(ok|success)"|(ok|success) true)$/i;

export function bodiesOf(
  { operation: { invocation, completion } }: TimedOperation,
  { requests = [] }: Traffic,
): Bodies {
  const endNs = completion?.timeNs ?? Infinity;
  // After a redirect, the last one counts.
  const request = requests.findLast(
    ({ process, sentNs, endNs: respondedNs }) =>
      process === invocation.process && sentNs >= invocation.timeNs && respondedNs <= endNs,
  );
  const told = (name: string, value: Json): boolean =>
    value === invocation.key ||
    (/^(val|amount)/i.test(name) &&
      [invocation.value, completion?.value].some((each = null) => isSameValue(value, each))) ||
    (completion?.type === 'ok' && isSuccess.test(`${name} ${JSON.stringify(value)}`));
  const rest = (body: Json | undefined): string | undefined => {
    const fields = Object.entries(fieldsOf(body)).filter(([name, value]) => !told(name, value));
    return fields.length === 0 ? undefined : visibleJson(Object.fromEntries(fields), bodyLengthMax);
  };
  return { sent: rest(request?.body), received: rest(request?.response) };
}
