/** API profile for quorum-replicated registers. A request's level selects the quorum size. */
import type { ApiProfile } from '../../contract/apiProfile.ts';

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
