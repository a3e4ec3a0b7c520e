package io.phenixdb.executor.session.group;

import io.phenixdb.executor.session.Database;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens those databases of a starting server that it cannot leave closed: the one that has the
 * roles, and those that were open at a crash, were restored, or come from release 0.5.0.
 *
 * @param others a view of the databases beside the main one
 * @param afterOpening keeps the number of open databases in bounds
 */
record ServerStart(
    Database main,
    Map<String, OtherDatabase> others,
    DatabaseOpenings openings,
    RoleHome roles,
    Runnable afterOpening) {
  private static final Logger LOGGER = LoggerFactory.getLogger(ServerStart.class);

  void run() {
    if (roles.borrowerAtStart() instanceof String borrower) {
      recoverRoles(borrower);
    }
    boolean writes = main.engine().mayWrite();
    boolean released = !others.isEmpty() && ReleasedRoles.areCopiedBeside(main.engine());
    if (released && writes) {
      main.settings().keepFromOtherDatabases();
    }
    for (OtherDatabase other : others.values()) {
      if (other.ifOpen() == null && (released || (writes && other.note() == null))) {
        tryOpen(other, released ? engine -> merge(other.name(), engine) : _ -> {});
      }
    }
  }

  private void recoverRoles(String borrower) {
    try {
      OtherDatabase other = others.get(borrower);
      if (other == null) {
        throw DatabaseGroup.unknown(borrower);
      }
      other.openedAs(openings.open(borrower, roles::continueIn));
    } catch (DatabaseException e) {
      throw new DatabaseException(
          e.state(),
          "the server stopped during a change of roles in database %s, which cannot be opened: %s; repair that, or delete %s to continue without the change"
              .formatted(borrower, e.getMessage(), DatabaseDirectory.ROLES),
          e);
    }
    roles.bringHomeUnless(() -> false);
  }

  private void merge(String database, StorageEngine engine) {
    roles.replace(
        ReleasedRoles.narrowed(
            roles.current().source(), database, engine.storedCatalog().access()));
    roles.bringHomeUnless(() -> false);
  }

  /** A database that cannot be opened keeps no other from being served. */
  private void tryOpen(OtherDatabase other, Consumer<StorageEngine> first) {
    try {
      other.openedAs(openings.open(other.name(), first));
      afterOpening.run();
    } catch (DatabaseException e) {
      LOGGER.warn("database {} cannot be opened: {}", other.name(), e.getMessage());
    }
  }
}
