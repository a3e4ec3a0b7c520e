package io.phenixdb.storage.engine;

/** PostgreSQL's strengths of a row lock, from the weakest to the strongest. */
public enum RowLockMode {
  /** Blocks deletes, changes of keys and {@link #UPDATE}. */
  KEY_SHARE,
  /** Blocks all writers. */
  SHARE,
  /** Blocks all but {@link #KEY_SHARE}. */
  NO_KEY_UPDATE,
  /** Blocks all. */
  UPDATE;

  /** Whether several transactions can have it. */
  public LockStrength strength() {
    return compareTo(SHARE) <= 0 ? LockStrength.SHARED : LockStrength.EXCLUSIVE;
  }
}
