/** The worker process of a campaign with a reference model. */
import { referenceSubject, serveCampaign } from './serve.ts';

serveCampaign(referenceSubject);
