package io.phenixdb.executor.session.group;

import io.phenixdb.planner.cache.PlanCache;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.AccessList;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TwoPhaseCommit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the files of a new database, whole or not at all. One creation runs at a time.
 *
 * @param owner the role that owns its default schema, or null
 */
record DatabaseCreation(DatabaseOpenings openings, String name, @Nullable String owner) {
  /** Opens an empty database. */
  DatabaseOpenings.Open empty() {
    return create(() -> openings.create(name, DatabaseFiles::open, null));
  }

  /**
   * Opens a database that shares the segments and index files of another.
   *
   * @param plans those of the template's branches
   * @param check called now and then; what it raises ends the work
   */
  DatabaseOpenings.Open branch(StorageEngine template, PlanCache plans, Runnable check) {
    BranchSource source = template.branches();
    return create(() -> {
      if (openings.folders() instanceof DatabaseFolders folders) {
        source.writeTo(folders.of(name), check);
      }
      return openings.create(name, source::open, plans);
    });
  }

  private DatabaseOpenings.Open create(Supplier<DatabaseOpenings.Open> files) {
    DatabaseFolders folders = openings.folders();
    if (folders != null) {
      folders.beginCreation(name);
    }
    DatabaseOpenings.Open created = null;
    try {
      created = files.get();
      prepare(created.database().engine(), owner);
      if (folders != null) {
        created.database().engine().sync();
        folders.endCreation(name);
      }
      return created;
    } catch (RuntimeException | Error failure) {
      if (created != null) {
        var _ = openings.close(created, false);
      }
      if (folders != null) {
        folders.clear();
      }
      throw failure;
    }
  }

  private static void prepare(StorageEngine engine, @Nullable String owner) {
    // A branch has the commits of its template. No transaction manager would end the others here.
    TwoPhaseCommit prepared = engine.twoPhaseCommit();
    prepared.list().forEach(each -> prepared.finish(each.name(), false, _ -> {}));
    List<CatalogChange> changes = new ArrayList<>();
    // A copy of a template's token would survive the revocation of the original.
    engine
        .catalog()
        .access()
        .tokens()
        .forEach(token -> changes.add(new CatalogChange.DropToken(token.name())));
    // As in PostgreSQL, the privileges on the template itself are not copied.
    for (Privilege privilege : SecuredObject.Kind.DATABASE.privileges()) {
      SecuredObject object = SecuredObject.database(privilege);
      AccessList list = engine.catalog().access().on(object);
      list.grants().forEach(grant -> changes.add(new CatalogChange.RevokePrivilege(grant)));
      if (list.restricted() || !list.grants().isEmpty()) {
        changes.add(
            new CatalogChange.GrantPrivilege(
                new PrivilegeGrant(
                    AccessControl.PUBLIC, privilege, object, false, AccessControl.NO_USER)));
      }
    }
    if (owner != null) {
      changes.add(
          new CatalogChange.SetOwner(
              new ObjectOwner(SecuredObject.schema(Catalog.DEFAULT_SCHEMA), owner)));
    }
    CatalogCommit.run(engine, changes);
  }
}
