/**
 * The SQLite functions that a statement may call. All nodes apply the same statements and must get the same rows,
 * with time and size bounded in advance. The two lists cover every function, which a test checks against SQLite.
 */

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** Deterministic functions whose result is not much longer than their arguments. */
export const allowedFunctions: ReadonlySet<string> = new Set(
  words(`
    abs avg char coalesce concat concat_ws count group_concat hex if ifnull iif instr length likelihood likely lower
    ltrim max min nullif octet_length quote round rtrim sign string_agg substr substring sum total trim typeof unhex
    unicode unistr unlikely upper
    acos acosh asin asinh atan atan2 atanh ceil ceiling cos cosh degrees exp floor ln log log10 log2 mod pi pow power
    radians sin sinh sqrt tan tanh trunc median percentile percentile_cont percentile_disc
    json_array_length json_error_position json_extract json_type json_valid -> ->>`),
);

const forbiddenGroups: readonly { readonly why: string; readonly functions: string }[] = [
  {
    why: 'is random, so replicas would diverge; pass the value as a parameter',
    functions: 'random randomblob',
  },
  {
    why: "may read the node's clock, so replicas would diverge; pass the time as a parameter",
    functions: `date time datetime julianday unixepoch strftime timediff current_date current_time current_timestamp`,
  },
  {
    why: 'depends on connection state, which a restart loses; use RETURNING',
    functions: 'last_insert_rowid changes total_changes',
  },
  {
    why: "inspects or changes this node's SQLite build",
    functions: `sqlite_version sqlite_source_id sqlite_compileoption_get sqlite_compileoption_used sqlite_log load_extension
      fts3_tokenizer subtype`,
  },
  {
    why: 'can produce arbitrarily large values',
    functions: 'zeroblob replace printf format unistr_quote',
  },
  {
    why: 'produces JSON of a length that cannot be bounded; assemble it in the client',
    functions: `json json_array json_array_insert json_group_array json_group_object json_insert json_object json_patch
      json_pretty json_quote json_remove json_replace json_set`,
  },
  {
    why: 'can take exponential time with some patterns; use instr or substr',
    functions: 'like glob regexp',
  },
  {
    why: 'belongs to full-text search, which is not supported',
    functions: `match matchinfo offsets optimize snippet bm25 highlight fts5 fts5_get_locale fts5_insttoken fts5_locale
      fts5_source_id`,
  },
  {
    why: 'belongs to spatial indexes, which are not supported',
    functions: `rtreecheck rtreedepth rtreenode geopoly_area geopoly_bbox geopoly_blob geopoly_ccw geopoly_contains_point
      geopoly_debug geopoly_group_bbox geopoly_json geopoly_overlap geopoly_regular geopoly_svg geopoly_within
      geopoly_xform`,
  },
  {
    why: 'returns bytes in a format specific to this SQLite version',
    functions: `jsonb jsonb_array jsonb_array_insert jsonb_extract jsonb_group_array jsonb_group_object jsonb_insert
      jsonb_object jsonb_patch jsonb_remove jsonb_replace jsonb_set`,
  },
  {
    why: 'is a window function, whose cost cannot be bounded in advance',
    functions: `cume_dist dense_rank first_value lag last_value lead nth_value ntile percent_rank rank row_number`,
  },
  {
    why: 'is a table-valued function, whose cost cannot be bounded in advance',
    functions: 'json_each json_tree jsonb_each jsonb_tree generate_series',
  },
];

/** The reason why each forbidden function is rejected, by name. */
export const forbiddenFunctions: ReadonlyMap<string, string> = new Map(
  forbiddenGroups.flatMap(({ why, functions }) => words(functions).map((name) => [name, why] as const)),
);
