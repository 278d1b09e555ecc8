/**
 * Databases, whose clients are parts of the harness (harness/targets/database): an action travels as it is, and the client
 * translates it.
 */
import { membersOf } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';

export const operationsProfile: ApiProfile = {
  name: 'operations',
  isTranslated: true,
  operations: Object.fromEntries(
    Object.entries(membersOf)
      .filter(([kind]) => kind !== 'leader')
      .map(([kind, names]) => {
        const body = Object.fromEntries(names.map((name) => [name, `{${name}}`]));
        return [kind, { method: 'POST', path: `/${kind}`, body, result: 'result' }];
      }),
  ),
  leader: { method: 'GET', path: '/leader' },
  ready: { method: 'GET', path: '/ready' },
};
