/** How an operation of a database says that nothing happened and never will. After any other error nobody knows. */

/** It could not be tried: the node is no primary, lacks replicas, or was not reached. */
export class NotApplied extends Error {
  override name = 'NotApplied';
  readonly applied = false;
  /** The address of the node to ask instead. */
  readonly leader: string | undefined;

  constructor(why: string, leader?: string) {
    super(why);
    this.leader = leader;
  }
}

/** It was tried, and what holds in the database forbids it: the expected value was not there, the lock is taken. */
export class Rejected extends Error {
  override name = 'Rejected';
  readonly applied = false;
  readonly decided = true;
}
