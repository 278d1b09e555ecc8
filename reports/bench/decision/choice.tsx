/** The result of the controls: the best configurations for some requirements, or what to relax. Also runs in the browser. */
import type { JSX } from 'preact';
import { availabilityText, downtimeText } from '../../data/availability.ts';
import { milliseconds } from '../../data/format.ts';
import { AvailabilityChart } from './availabilityChart.tsx';
import type { Profile } from './profile.ts';
import { ranked, type PricedProfile } from './ranking.ts';
import { downOf, type Requirements } from './requirements.ts';
import { describeRelaxations } from './relaxations.ts';
import { describeStaleness, describeTradeOffs } from './tradeOffs.ts';

/** What the page carries for its script. Subjects with a violation or with errors have no profile. */
export interface DecisionData {
  readonly profiles: readonly Profile[];
  readonly initial: Requirements;
}

const shownMax = 3;

export function Choice(props: {
  readonly profiles: readonly Profile[];
  readonly requirements: Requirements;
}): JSX.Element {
  const { profiles, requirements } = props;
  const found = ranked(profiles, requirements, shownMax);
  const [best, runnerUp] = found;
  const notes = best
    ? describeTradeOffs(best, runnerUp, requirements)
    : describeRelaxations(profiles, requirements);
  return (
    <>
      <div class="columns">
        <div class="result" aria-live="polite">
          <p class="sentence">
            {best ? (
              <>
                <b>{best.name}</b> is the best choice, with a mean latency of {milliseconds(best.meanMs)}.
              </>
            ) : (
              'No configuration is known to meet these requirements.'
            )}
          </p>
          <ul>
            {[...notes, ...(best && !runnerUp ? ['No other meets all these requirements.'] : [])].map(
              (note) => (
                <li key={note}>{note}</li>
              ),
            )}
          </ul>
        </div>
        <AvailabilityChart profiles={profiles} requirements={requirements} best={best?.name} />
      </div>
      {best && <Shortlist found={found} requirements={requirements} />}
    </>
  );
}

function Shortlist(props: {
  readonly found: readonly PricedProfile[];
  readonly requirements: Requirements;
}): JSX.Element {
  const { found, requirements } = props;
  const ifKnown =
    (text: (down: number) => string) =>
    (profile: Profile): string | null => {
      const down = downOf(profile, requirements);
      return down === null ? null : text(down);
    };
  const all: readonly (readonly [string, (profile: PricedProfile) => string | number | null])[] = [
    ['mean', ({ meanMs }) => milliseconds(meanMs)],
    ['read mean', ({ readMs }) => milliseconds(readMs)],
    ['write mean', ({ writeMs }) => milliseconds(writeMs)],
    ['consistency', ({ staleness }) => describeStaleness(staleness)],
    ['node failures', ({ failures }) => failures],
    ['lost disks', ({ tolerance }) => tolerance?.lostDisks ?? null],
    ['availability', ifKnown(availabilityText)],
    ['down a year', ifKnown(downtimeText)],
  ];
  const columns = all.filter(([, of]) => found.some((profile) => of(profile) !== null));
  return (
    <div class="scroll" tabindex={0}>
      <table class="figures">
        <thead>
          <tr>
            <td />
            {columns.map(([name]) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {found.map((profile) => (
            <tr key={profile.name}>
              <th scope="row">{profile.name}</th>
              {columns.map(([name, of]) => (
                <td key={name}>{of(profile) ?? '–'}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
