/** The messages that are on their way. Each has a number, by which it can be dropped, held and released. */
import type { NodeId } from '../base/ids.ts';
import type { MessageRecord } from '../contract/messageRecord.ts';
import type { Scheduler } from './scheduler.ts';

export interface Flight {
  /** Counts the messages of a run, from 1. */
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly content: unknown;
  readonly travelUs: number;
  readonly arrivalUs: number;
  readonly heldSinceUs: number | null;
  readonly onFate: (fate: MessageRecord['fate']) => void;
}

export class Flights {
  private readonly scheduler: Scheduler;
  /** A flight is replaced when it changes, which cancels its scheduled arrival. */
  private readonly byId = new Map<number, Flight>();
  private lastId = 0;

  constructor(scheduler: Scheduler) {
    this.scheduler = scheduler;
  }

  /** In order of departure. */
  get all(): readonly Flight[] {
    return [...this.byId.values()];
  }

  get(id: number): Flight | undefined {
    return this.byId.get(id);
  }

  /** The share of its way that a message has travelled. */
  progressOf({ travelUs, arrivalUs, heldSinceUs }: Flight): number {
    return 1 - (arrivalUs - (heldSinceUs ?? this.scheduler.nowUs)) / travelUs;
  }

  depart(
    message: Pick<Flight, 'from' | 'to' | 'content'>,
    arrivalUs: number,
    onFate: Flight['onFate'],
  ): void {
    const travelUs = arrivalUs - this.scheduler.nowUs;
    this.schedule({ id: ++this.lastId, travelUs, arrivalUs, heldSinceUs: null, onFate, ...message });
  }

  drop(flight: Flight): void {
    this.byId.delete(flight.id);
    flight.onFate('dropped');
  }

  hold(flight: Flight): void {
    this.byId.set(flight.id, { ...flight, heldSinceUs: this.scheduler.nowUs });
    flight.onFate('held');
  }

  /** The message goes on from where it was held. */
  release(flight: Flight): void {
    const { nowUs } = this.scheduler;
    const arrivalUs = flight.arrivalUs + nowUs - (flight.heldSinceUs ?? nowUs);
    this.schedule({ ...flight, arrivalUs, heldSinceUs: null });
  }

  private schedule(flight: Flight): void {
    this.byId.set(flight.id, flight);
    this.scheduler.at(flight.arrivalUs, this.land, flight);
  }

  private readonly land = (flight: Flight): void => {
    if (this.byId.get(flight.id) !== flight) return;
    this.byId.delete(flight.id);
    flight.onFate('arrived');
  };
}
