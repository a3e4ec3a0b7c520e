package io.phenixdb.parser.ddl;

/** The kinds of named objects that DROP, COMMENT ON and SHOW CREATE speak of. */
public enum SchemaObject {
  /** A table. */
  TABLE,
  /** A view. */
  VIEW,
  /** A view that keeps its rows. */
  MATERIALIZED_VIEW,
  /** An index of any kind. */
  INDEX,
  /** A schema. */
  SCHEMA,
  /** A sequence. */
  SEQUENCE,
  /** A property graph. */
  PROPERTY_GRAPH,
  /** A type that users have defined. */
  TYPE,
  /** A domain. */
  DOMAIN,
  /** A storage tier. */
  TIER,
  /** A foreign server. */
  SERVER,
  /** A table whose rows are in another database. */
  FOREIGN_TABLE,
  /** A collation. */
  COLLATION,
  /** A constraint of a table. */
  CONSTRAINT,
  /** A trigger. */
  TRIGGER,
  /** A row policy. */
  POLICY,
  /** A column of a table. */
  COLUMN;

  /** Returns the keywords, for example {@code PROPERTY GRAPH}. */
  public String words() {
    return name().replace('_', ' ');
  }
}
