package io.phenixdb.executor.session.group;

import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Collection;

/**
 * Has the newest master key take over in all databases that have the master keys of one. Confined
 * to one thread.
 */
final class KeyRotation {
  private final StorageEngine own;
  private final String location;
  private boolean rotated;

  /** A rotation for the database of a session. */
  KeyRotation(StorageEngine own) {
    this.own = own;
    this.location = DatabaseOpenings.masterKeys(own);
  }

  /**
   * Rotates the session's database last. After a failure or a crash, it therefore still shows the
   * old key, and the statement can be repeated.
   */
  void run(StorageEngine main, Collection<OtherDatabase> others) {
    if (!location.isEmpty()) {
      for (OtherDatabase other : others) {
        try {
          other.unlessDropped(this::rotate);
        } catch (DatabaseException e) {
          throw new DatabaseException(
              e.state(),
              "database %s still needs the old master key: %s"
                  .formatted(other.name(), e.getMessage()),
              e);
        }
      }
      rotate(main);
    }
    // With nothing to do, the session's own engine raises the reason.
    if (!rotated || own.hasOlderMasterKey()) {
      own.rotateEncryptionKey();
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private void rotate(StorageEngine engine) {
    if (engine != own
        && DatabaseOpenings.masterKeys(engine).equals(location)
        && engine.hasOlderMasterKey()) {
      engine.rotateEncryptionKey();
      rotated = true;
    }
  }
}
