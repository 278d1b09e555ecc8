/** Finds a user's own code in a stack trace. */
import { unescape } from 'node:querystring';
import { projectFile } from '../../build/projectFile.ts';

/** The innermost frame in the user's own files, as ` (at FILE:LINE)`. Empty if there is none. */
export function userPlaceIn(stack: string): string {
  const frame = userFrameIn(stack);
  return frame === undefined ? '' : ` (at ${frame})`;
}

/** The same, as `PATH:LINE`. */
export function userFrameIn(stack: string): string | undefined {
  const frames = stack.matchAll(/^ +at (?:.*? \(|async )?((?:file:\/\/)?\/.*:\d+):\d+\)?$/gm);
  const ours = ['harness', 'nodes', 'workloads', 'dist'].map((name) => projectFile(`${name}/`));
  const isUsers = (place: string): boolean =>
    !['/node_modules/', ...ours].some((part) => place.includes(part));
  const places = [...frames].map(([, found = '']) =>
    found.startsWith('file:') ? unescape(found.slice('file://'.length)) : found,
  );
  return places.find(isUsers);
}
