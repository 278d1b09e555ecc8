/** Schema fragments for the messages of follower reads. */
import { count } from '../kernel/schemas.ts';

/** The fields of a `Ticket`. */
export const ticket = { incarnation: count, ticket: count };
