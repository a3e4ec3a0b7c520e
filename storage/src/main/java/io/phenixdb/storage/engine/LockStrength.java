package io.phenixdb.storage.engine;

/** The strength of a row or table lock, the weaker first. */
public enum LockStrength {
  /** Others may hold the same lock; nobody may write. */
  SHARED,
  /** Nobody else may lock or write. */
  EXCLUSIVE;

  /** The mode that has this meaning. */
  public LockMode mode() {
    return this == SHARED ? LockMode.SHARE : LockMode.ACCESS_EXCLUSIVE;
  }
}
