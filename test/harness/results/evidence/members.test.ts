import { message } from '../../../../harness/contract/messages/index.ts';
import { memberSightings } from '../../../../harness/results/evidence/members.ts';
import { described } from '../../run/described.ts';
import { event, fault } from './runs.ts';
import { config, sceneOf, table } from './scenes.ts';

const started = fault('membership');
const left = event('members-changed', { is: 'outside' });
const joined = event('members-changed');

describe('a change of members in a reference model', () => {
  table(
    (steps) => memberSightings(sceneOf(steps)),
    [
      ['may be refused', [{ seen: 0, due: 0 }], started],
      ['is counted', [{ seen: 2, due: 0 }], started, left, joined],
    ],
  );
});

describe('a change of members through hooks', () => {
  const system = { given: 'etcd', version: null, claim: { guarantees: [], because: '' } };
  const missed = (otherwise: object) => [{ seen: 0, due: 1, otherwise }];
  const noneLeft = missed({ code: 'no-fault', text: message('no-member-left'), faults: ['membership'] });
  const notRestored = missed({ code: 'no-restart', text: message('members-not-restored') });
  table(
    (steps) => memberSightings(sceneOf(steps, { run: described({ config: { ...config, system } }) })),
    [
      ['is seen once a node has left', [{ seen: 1, due: 1 }], started, left],
      ['is not seen in a start or a join', noneLeft, started, joined],
      ['has to be undone', notRestored, started, left, event('members-given-up')],
    ],
  );
});
