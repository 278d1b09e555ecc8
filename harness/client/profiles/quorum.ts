/** API profile for quorum-replicated registers. A request's level selects the quorum size. */
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { OptionValues } from '../../contract/system.ts';

const read = { method: 'GET', path: '/client_read/{key}?level={option.level}', result: 'value' } as const;

export const quorumProfile: ApiProfile = {
  name: 'quorum',
  operations: {
    read,
    write: {
      method: 'POST',
      path: '/client_write',
      body: { key: '{key}', value: '{value}', level: '{option.level}' },
    },
    count: read,
    stock: read,
  },
};

/** A request's level replaces both of the node's, so requests carry none if those are set separately. */
export function requestOptions(options: OptionValues): OptionValues {
  const { level: _, ...others } = options;
  return 'readLevel' in options || 'writeLevel' in options ? others : options;
}
