package io.phenixdb.planner.catalog.system;

/** The comments that extensions have from the start. They are PostgreSQL's, so that dumps agree. */
public final class ExtensionComments {
  private ExtensionComments() {}

  /** The comment of a built-in extension; empty for another name. */
  public static String of(String extension) {
    return switch (extension) {
      case "vector" -> "vector data type and ivfflat and hnsw access methods";
      case "citext" -> "data type for case-insensitive character strings";
      case "hstore" -> "data type for storing sets of (key, value) pairs";
      case "ltree" -> "data type for hierarchical tree-like structures";
      case "pg_trgm" -> "text similarity measurement and index searching based on trigrams";
      case "pgcrypto" -> "cryptographic functions";
      case "uuid-ossp" -> "generate universally unique identifiers (UUIDs)";
      case "unaccent" -> "text search dictionary that removes accents";
      case "btree_gin" -> "support for indexing common datatypes in GIN";
      case "btree_gist" -> "support for indexing common datatypes in GiST";
      case "pg_stat_statements" ->
          "track planning and execution statistics of all SQL statements executed";
      case "timescaledb" -> "hypertables and their policies, as tables with a TIERING clause";
      default -> "";
    };
  }
}
