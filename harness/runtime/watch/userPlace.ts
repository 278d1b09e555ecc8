/** Finds a user's own code in a stack trace. */
import { unescape } from 'node:querystring';
import { projectFile } from '../../build/projectFile.ts';

/** Where packages and our compiled code are. The second stands in for a cache that is not writable (build/cache.js). */
const builtFolders = ['/node_modules/', '/ordeal-compiled-'];

/** Lines and columns count from 1. */
export interface UserFrame {
  readonly path: string;
  readonly line: number;
  readonly column: number;
}

/** The innermost frame in the user's own files, as ` (at FILE:LINE)`. Empty if there is none. */
export function userPlaceIn(stack: string): string {
  const [frame] = userFramesIn(stack);
  return frame === undefined ? '' : ` (at ${frame.path}:${frame.line})`;
}

/** All such frames, innermost first. */
export function userFramesIn(stack: string): readonly UserFrame[] {
  const frames = stack.matchAll(/^ +at (?:.*? \(|async )?((?:file:\/\/)?\/.*:\d+:\d+)\)?$/gm);
  const ours = ['harness', 'nodes', 'workloads', 'dist'].map((name) => projectFile(`${name}/`));
  const isUsers = (place: string): boolean =>
    ![...builtFolders, ...ours].some((part) => place.includes(part));
  const places = [...frames].map(([, found = '']) =>
    found.startsWith('file:') ? unescape(found.slice('file://'.length)) : found,
  );
  return places.filter(isUsers).map(frameAt);
}

/** `place` is `PATH:LINE:COLUMN`. */
export function frameAt(place: string): UserFrame {
  const parts = place.split(':');
  return { path: parts.slice(0, -2).join(':'), line: Number(parts.at(-2)), column: Number(parts.at(-1)) };
}
