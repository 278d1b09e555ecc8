/** Entry point of a replica from `defineReplicas`, as a real process. */
import { launchReplica } from './launch.js';

await launchReplica();
