/** The fields by which other people's systems and drivers report how an operation ended. */

/** A field's name as the patterns below expect it: in lower-case letters only. */
export function plainName(field: string): string {
  return field.toLowerCase().replace(/[^a-z]/g, '');
}

/** Fields that say whether the condition of an update held. */
export const conditionField =
  /^(?:swapped|exchanged|applied|succeeded|acquired|granted|released|sold|transferred)$/;
/** Fields that say whether a set has an element. */
export const memberField = /^(?:contains|found|exists|present|(?:is)?member)$/;
/** Fields that say how a request ended. A failure there may be a refusal, or an error of any kind. */
export const statusField =
  /^(?:ok|success(?:ful)?|status|(?:status)?code|outcome|result|type|ack(?:ed|nowledged)?|accepted|written|stored|saved|enqueued|committed)$/;
export const errorField = /^(?:err|exception|fail|timedout)/;
