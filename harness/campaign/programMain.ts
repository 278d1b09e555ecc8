/** The worker process of a campaign with a user's program. */
import { programSubject } from './programSubject.ts';
import { serveCampaign } from './serve.ts';

serveCampaign(programSubject);
