/**
 * Decides when a thread pauses at a place that its program offers (native/calls/pauseRequests.ts). Locks and channels make no
 * system call, so the simulator could not switch threads there by itself.
 *
 * Each place of each process has its own random stream. So removing one pause leaves the draws of all others as they were.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { idOfPause, type ThreadPauses } from '../contract/threadPauses.ts';
import { neverAgain, type PauseAnswer, type PauseRequests } from './machine.ts';
import { mayHoldUp, type SlowDiskSetup } from './slowDisk.ts';

export interface PausePointsSetup extends ThreadPauses, Pick<SlowDiskSetup, 'prng' | 'run' | 'simulation'> {}

interface Process {
  readonly node: NodeId;
  readonly life: number;
  /** False while it starts or ends, which have time limits, and while its state is sampled. */
  readonly mayPause: () => boolean;
}

interface Place {
  readonly name: string;
  readonly prng: Prng;
  readonly isChosen: boolean;
  /** The visits at which it could pause, and the others. Both include those that are still to be skipped. */
  visits: number;
  idleVisits: number;
}

/** A process pauses at this share of its places, so that a thread's rival usually runs on time. */
const placesShare = 0.3;
/** The others pause too, until all processes together have asked this often. Only rare places last beyond the start. */
const rareRequestsMax = 12;
const pausingShare = 0.6;
/** The rival often comes only with the next heartbeat, or the next election. */
const lengthsMs = { shortest: 5, longest: 1000 };
/** Gaps between pauses grow with the visits, so rare places pause most. At a place that a scenario lists, they stop growing here. */
const listedGapMax = 6;
/** The program is untrusted, and may ask in a busy loop. */
const limits = { visits: 10_000, places: 1000, pauses: 2000, files: 10, textLength: 200 };

export class PausePoints {
  private readonly setup: PausePointsSetup;
  private readonly omitted = new Set<string>();
  /** By the name of the place. */
  private readonly requests = new Map<string, number>();
  private pausesLeft = limits.pauses;

  constructor(setup: PausePointsSetup) {
    this.setup = setup;
  }

  get caveats(): readonly Phrase[] {
    return [...this.omitted].map((file) => message('file-without-pauses', { file }));
  }

  requestsOf(process: Process): PauseRequests {
    const places = new Map<string, Place>();
    return {
      visit: (given, at) => {
        const name = printable(given);
        if (!places.has(name) && places.size < limits.places) places.set(name, this.newPlace(process, name));
        const place = places.get(name);
        return place !== undefined && this.admits(place) ? this.visit(process, place, at) : neverAgain;
      },
      omit: (file) => {
        if (this.omitted.size < limits.files) this.omitted.add(printable(file));
      },
    };
  }

  private newPlace({ node, life }: Process, name: string): Place {
    const prng = this.setup.prng.fork(`${node}/${life}/${name}`);
    const isChosen = this.setup.places?.includes(name) ?? prng.chance(placesShare);
    return { name, prng, isChosen, visits: 0, idleVisits: 0 };
  }

  /** Counts a request, and returns false if the place is done with pauses. */
  private admits({ name, isChosen, visits, idleVisits }: Place): boolean {
    const requests = 1 + (this.requests.get(name) ?? 0);
    this.requests.set(name, requests);
    const isRare = this.setup.places === undefined && requests <= rareRequestsMax;
    return (isChosen || isRare) && visits + idleVisits < limits.visits && this.pausesLeft > 0;
  }

  private visit({ node, life, mayPause }: Process, place: Place, at: string): PauseAnswer {
    const { places, only, simulation } = this.setup;
    const { name, prng } = place;
    if (!mayPause() || !mayHoldUp(this.setup)) {
      const skipped = Math.floor(place.idleVisits / 4);
      place.idleVisits += 1 + skipped;
      return [0, skipped];
    }
    const visit = place.visits + 1;
    const skipped = prng.int(0, places === undefined ? visit : Math.min(visit, listedGapMax));
    place.visits = visit + skipped;
    const pause = { node, at: printable(at), ms: drawLengthMs(prng), place: name, life, visit };
    if (!prng.chance(pausingShare) || only?.includes(idOfPause(pause)) === false) return [0, skipped];
    this.pausesLeft--;
    // The node is in the middle of a step, so the report waits for its own event.
    simulation.scheduler.after(0, () => simulation.report({ kind: 'thread-pause', pause }));
    return [pause.ms, skipped];
  }
}

/** On a logarithmic scale, with more weight on long ones. The median is about 200 ms. */
function drawLengthMs(prng: Prng): number {
  const { shortest, longest } = lengthsMs;
  return Math.round(shortest * (longest / shortest) ** Math.sqrt(prng.next()));
}

/** Keeps the end, which has a file's name and line. */
function printable(text: string): string {
  return text.slice(-limits.textLength).replaceAll(/\p{C}/gu, '?');
}
