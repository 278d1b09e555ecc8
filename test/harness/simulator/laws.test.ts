/** The simulated host obeys the host laws, checked by the same tests as the real host. */
import { describeHostLaws } from '../../nodes/host/laws.ts';
import { simulatedLawWorld } from './lawWorld.ts';

describeHostLaws('the simulated host', simulatedLawWorld(null));
