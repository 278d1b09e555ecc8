/**
 * API profile for databases whose clients run inside the harness (harness/targets/database). Actions are passed
 * through unchanged, and the client translates them.
 */
import { actionFields } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';

export const operationsProfile: ApiProfile = {
  name: 'operations',
  isTranslated: true,
  operations: Object.fromEntries(
    Object.entries(actionFields)
      .filter(([kind]) => kind !== 'leader')
      .map(([kind, names]) => {
        const body = Object.fromEntries(names.map((name) => [name, `{${name}}`]));
        return [kind, { method: 'POST', path: `/${kind}`, body, result: 'result' }];
      }),
  ),
  leader: { method: 'GET', path: '/leader' },
  ready: { method: 'GET', path: '/ready' },
};
