/** Finds a user's own code in a stack trace. */
import { projectFile } from '../../build/projectFile.ts';

/** The innermost frame in the user's own files, as ` (at FILE:LINE)`. Empty if there is none. */
export function userPlaceIn(stack: string): string {
  const frames = stack.matchAll(/^ +at (?:.*? \(|async )?(?:file:\/\/)?(\/.*:\d+):\d+\)?$/gm);
  const ours = ['harness', 'nodes', 'workloads', 'dist'].map((name) => projectFile(`${name}/`));
  const isUsers = (place: string): boolean =>
    !['/node_modules/', ...ours].some((part) => place.includes(part));
  const place = [...frames].map(([, found = '']) => found).find(isUsers);
  return place === undefined ? '' : ` (at ${place})`;
}
