/** Entry point of the process that executes one run, spawned by engine/worker.ts. */
import { launchWorker } from './launch.js';

await launchWorker();
