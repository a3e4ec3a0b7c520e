package io.phenixdb.executor.session;

/** Whose sessions begin without a user. */
public enum LoginRule {
  /** Always, for a caller that opened the files in this process. */
  EMBEDDED,
  /** While the database has no roles: clients of a server on the same machine. */
  SERVER,
  /** Never: clients of a server that listens to the network. */
  NETWORK
}
