package io.phenixdb.storage.catalog;

/** Whether and how a column generates its value from a sequence of its own. */
public enum IdentityKind {
  NONE,
  ALWAYS,
  BY_DEFAULT,
  /**
   * As BY_DEFAULT, but PostgreSQL's clients see a default that calls nextval, and can change it.
   */
  SERIAL;

  /** Whether the column was declared with GENERATED. */
  public boolean isDeclared() {
    return this == ALWAYS || this == BY_DEFAULT;
  }

  /** What follows GENERATED. */
  public String words() {
    return this == ALWAYS ? "ALWAYS" : "BY DEFAULT";
  }
}
