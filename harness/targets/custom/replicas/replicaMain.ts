/** The real process of a replica. Its argument is the test file. */
import { importUserModule } from '../../../runtime/userModule.ts';
import type { ReplicasTest } from './defineReplicas.ts';
import { realPlatform } from './platform.ts';
import { serveReplica } from './serve.ts';

void importUserModule(process.argv[2] ?? '').then((test) => serveReplica(test as ReplicasTest, realPlatform));
