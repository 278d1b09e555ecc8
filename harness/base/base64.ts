/** Cuts a long text in base64 short, since it would hide the fields of a message that a person can read. */
export function withShortBase64<Value>(value: Value): Value | string {
  const isEncoded = typeof value === 'string' && value.length > 64 && /^[A-Za-z\d+/]+=*$/.test(value);
  return isEncoded ? `${value.slice(0, 8)}…` : value;
}
