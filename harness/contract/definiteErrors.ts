/**
 * Errors which guarantee that an operation did not and will not take effect. After any other error the outcome is unknown.
 * Only the fields count, not the class, so a plain error with `applied: false` works too.
 */

/** The operation was not attempted: the node is unreachable, is not the primary, or has too few replicas. */
export class NotApplied extends Error {
  override name = 'NotApplied';
  readonly applied = false;
  /** The name or address of the node to try instead. */
  readonly leader: string | undefined;

  constructor(why: string, leader?: string) {
    super(why);
    this.leader = leader;
  }
}

/** The operation ran and its precondition failed, as when a cas does not match or a lock is held. */
export class Rejected extends Error {
  override name = 'Rejected';
  readonly applied = false;
  readonly decided = true;
}
