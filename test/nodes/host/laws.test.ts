/** The real host under the host laws. */
import { describeHostLaws } from './laws.ts';
import { realCluster } from './realCluster.ts';

describeHostLaws('the real host', realCluster);
