/**
 * API profile for storage nodes whose leader accepts `POST /escribir {"<key>": <value>}`. They have no standard read
 * route, so this one follows the same naming: the response holds the value, and 404 means that the key is missing.
 * For a program without it, logReads.ts reads the node's log file.
 */
import type { ApiProfile } from '../../contract/apiProfile.ts';

export const escribirProfile: ApiProfile = {
  name: 'escribir',
  operations: {
    read: { method: 'GET', path: '/leer/{key}', result: 'valor' },
    write: { method: 'POST', path: '/escribir', body: { '{key}': '{value}' } },
  },
};
