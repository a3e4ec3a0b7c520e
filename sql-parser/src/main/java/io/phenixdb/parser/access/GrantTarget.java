package io.phenixdb.parser.access;

/** The kind of objects named after ON in GRANT or REVOKE. */
public enum GrantTarget {
  /** Tables and views. */
  RELATION,
  /** Schemas. */
  SCHEMA,
  /** Sequences. */
  SEQUENCE,
  /** Property graphs. */
  GRAPH,
  /** All tables and views of schemas. */
  ALL_TABLES,
  /** All sequences of schemas. */
  ALL_SEQUENCES,
  /** Functions and procedures. */
  FUNCTION,
  /** All functions and procedures of schemas. */
  ALL_ROUTINES,
  /** All functions of schemas. */
  ALL_FUNCTIONS,
  /** All procedures of schemas. */
  ALL_PROCEDURES,
  /** Foreign servers. */
  SERVER,
  /** Types and domains. */
  TYPE,
  /** Databases. */
  DATABASE,
  /** Collations, which have an owner but no privileges. */
  COLLATION,
  /** Publications, which have an owner but no privileges. */
  PUBLICATION;

  /** The word for it in ALTER DEFAULT PRIVILEGES. */
  String plural() {
    return words() + "S";
  }

  /** The words that announce it. */
  String words() {
    return switch (this) {
      case RELATION -> "TABLE";
      case SCHEMA -> "SCHEMA";
      case SEQUENCE -> "SEQUENCE";
      case GRAPH -> "PROPERTY GRAPH";
      case ALL_TABLES, ALL_SEQUENCES, ALL_ROUTINES, ALL_FUNCTIONS, ALL_PROCEDURES ->
          name().replace('_', ' ') + " IN SCHEMA";
      case FUNCTION -> "FUNCTION";
      case SERVER -> "FOREIGN SERVER";
      case TYPE, DATABASE, COLLATION, PUBLICATION -> name();
    };
  }
}
