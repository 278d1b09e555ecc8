/** Preloaded by the npm scripts that are written in TypeScript: `--import tsx`, with a clear error if tsx is missing. */
import { exitIfNotInstalled } from './installed.js';

const { register } = await import('tsx/esm/api').catch(exitIfNotInstalled);
register();
