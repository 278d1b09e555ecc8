/** The entry of the process that executes one run (engine/worker.ts starts it). */
import { launchWorker } from './launch.js';

await launchWorker();
