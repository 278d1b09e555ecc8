/** The worker process of a campaign with a user's program or test function. */
import { selectsProgram } from './campaign.ts';
import { functionSubject, programSubject } from './programSubject.ts';
import { serveCampaign } from './serve.ts';

serveCampaign((options, folder) =>
  selectsProgram(options) ? programSubject(options, folder) : functionSubject(options),
);
