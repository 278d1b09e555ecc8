/** A copy of a simulated node's data folder, on its way to a run folder. It is plain JSON. */

export const omissionReasons = ['not-regular', 'too-large', 'too-many', 'unreadable'] as const;
export type OmissionReason = (typeof omissionReasons)[number];

/** A `path` is relative to the data folder, with a slash before each name. That of the folder itself is empty. */
export type DataEntry = { readonly path: string } & (
  | { readonly kind: 'folder' }
  /** Zeros follow the content, up to `size`. */
  | { readonly kind: 'file'; readonly size: number; readonly base64: string }
  | { readonly kind: 'omitted'; readonly reason: OmissionReason }
);

/** A folder comes before its entries. */
export type DataCopy = readonly DataEntry[];

/** For one node. */
export interface DataLimits {
  /** Files and folders. */
  readonly entries: number;
  /** The sum of the files' sizes. */
  readonly size: number;
  /** The same without the zeros at the end of each file. Databases allocate their logs in advance. */
  readonly bytes: number;
}
