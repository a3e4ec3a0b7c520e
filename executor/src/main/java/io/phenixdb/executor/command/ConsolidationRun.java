package io.phenixdb.executor.command;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.catalog.context.ScoreTable;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.engine.StorageEngine;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Calls the procedures that {@code enable_consolidation} has defined, which decide themselves
 * whether their scores are due. Users can change such a procedure, so it runs as its owner.
 * Thread-safe.
 *
 * @param sessions begins a session of a user
 */
public record ConsolidationRun(StorageEngine engine, Function<String, Session> sessions) {
  /** How often the procedures are called. */
  public static final Duration PAUSE = Duration.ofMinutes(1);

  /** Renews the scores that are due. A failure is reported for its table and stops no other. */
  public void run() {
    Catalog catalog = engine.catalog();
    for (TableDefinition table : catalog.tables().values()) {
      if (ScoreTable.is(table) && !engine.defersToLeader()) {
        QualifiedName pass = ScoreTable.pass(table.name());
        List<FunctionDefinition> found = catalog.overloads(pass);
        String owner = owner(catalog, SecuredObject.Kind.TABLE, table.id());
        if (found.size() == 1
            && owner(catalog, SecuredObject.Kind.FUNCTION, found.getFirst().id()).equals(owner)) {
          var unused = engine.upkeep().run(table, "consolidation", () -> call(pass, owner));
        }
      }
    }
  }

  private static String owner(Catalog catalog, SecuredObject.Kind kind, long id) {
    return catalog.access().on(SecuredObject.of(kind, id)).owner();
  }

  private long call(QualifiedName pass, String owner) {
    try (Session session = sessions.apply(owner);
        PreparedStatement call = session.prepareOnce("CALL " + ObjectText.name(pass) + "(TRUE)")) {
      call.execute(List.of(), 0, 0).close();
    }
    return 0;
  }
}
