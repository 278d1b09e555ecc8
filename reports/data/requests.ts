/** Describes the requests of a test function: `POST /acquire {"owner":"a"} → 409`. */
import { fieldsOf } from '../../harness/base/json.ts';
import type { Op, Operation } from '../../harness/contract/event.ts';
import { functionEvents } from '../../harness/contract/functionEvents.ts';
import { visible } from './text.ts';

export function isRequest({ f, value }: Op): boolean {
  if (f !== functionEvents.request) return false;
  const { method, path } = fieldsOf(value);
  return typeof method === 'string' && typeof path === 'string';
}

/** Each body is cut after `bodyLengthMax` characters, or left out if that is 0. */
export function describeExchange({ invocation, completion }: Operation, bodyLengthMax: number): string {
  const textOf = (op: Op, heads: readonly string[]): string => {
    const fields = fieldsOf(op.value) as Readonly<Record<string, string | number | undefined>>;
    const body =
      bodyLengthMax === 0
        ? ''
        : String(fields['body'] ?? '')
            .replaceAll(/\s*\n\s*/g, ' ')
            .trim();
    const head = heads.map((name) => visible(String(fields[name]), 120)).join(' ');
    return body === '' ? head : `${head} ${visible(body, bodyLengthMax)}`;
  };
  const request = textOf(invocation, ['method', 'path']);
  return completion?.type === 'ok' ? `${request} → ${textOf(completion, ['status'])}` : request;
}
