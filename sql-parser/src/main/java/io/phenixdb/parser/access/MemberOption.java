package io.phenixdb.parser.access;

/** An option of a membership in a role. */
public enum MemberOption {
  /** The member may make others members. */
  ADMIN,
  /** The member has the role's privileges. */
  INHERIT,
  /** The member may switch to the role. */
  SET
}
