/** API profile for quorum-replicated registers. A request's level selects the quorum size. */
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { OptionValues } from '../../contract/system.ts';

const read = { method: 'GET', path: '/client_read/{key}?level={option.level}', result: 'value' } as const;
const write = {
  method: 'POST',
  path: '/client_write',
  body: { key: '{key}', value: '{value}', level: '{option.level}' },
} as const;

export const quorumProfile: ApiProfile = {
  name: 'quorum',
  operations: { read, write, count: read, stock: read },
};

/** For the reference nodes. Both sizes go with both operations, because each can have a phase that reads and one that writes. */
export const sizedOperations = {
  read: { ...read, path: `${read.path}&r={option.r}&w={option.w}` },
  write: { ...write, body: { ...write.body, r: '{option.r}', w: '{option.w}' } },
} as const;

/** A request's level replaces both of the node's, so requests carry none if those are set separately. */
export function requestOptions(options: OptionValues): OptionValues {
  const { level: _, ...others } = options;
  return 'readLevel' in options || 'writeLevel' in options ? others : options;
}
