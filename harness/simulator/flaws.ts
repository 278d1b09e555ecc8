/** Deliberate host bugs, which tests inject and checkers must detect. */

/** A deliberate violation of one of the host laws. */
export type HostFlaw =
  /** Law 1: an event is handled in the middle of another step. */
  | 'reentrant'
  /** Law 2: outputs are sent before their records are durable. */
  | 'early-output'
  /** Law 3: a timer that was reset also fires at its old time. */
  | 'timers-pile-up'
  /** Law 3: timers outlive their incarnation. */
  | 'timers-survive'
  /** Law 4: every message is sent again a little later. */
  | 'resends'
  /** Law 5: a crash loses synced records. */
  | 'lossy-disk'
  /** Law 5: a corrupt record is skipped and later ones are kept, so the recovered journal is not a prefix. */
  | 'reads-past-damage'
  /** Law 5: requests stay open after the node goes down. */
  | 'requests-linger';
