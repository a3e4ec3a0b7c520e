package io.phenixdb.parser.access;

/** A clause of CREATE ROLE that has a value. */
public enum RoleClause {
  /** A string literal or NULL. */
  PASSWORD,
  /** An integer literal. */
  CONNECTION_LIMIT,
  /** A string literal. */
  VALID_UNTIL,
  /** The roles that it becomes a member of. */
  IN_ROLE,
  /** Its members. */
  ROLE,
  /** Its members with the admin option. */
  ADMIN;

  /** Returns the words that announce it. */
  public String words() {
    return name().replace('_', ' ');
  }
}
