package io.phenixdb.executor.command;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.rewrite.tiering.TierRules;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.List;
import java.util.function.Supplier;

/**
 * Applies tier policies: each asks for its rows by a query in a session of its own, and has the
 * engine move them. Thread-safe.
 */
public final class TierPolicyRun {
  private static final String TASK = "tier policy ";

  private final StorageEngine engine;
  private final Supplier<Session> sessions;

  /**
   * A run over a database.
   *
   * @param sessions begins sessions that may read every row
   */
  public TierPolicyRun(StorageEngine engine, Supplier<Session> sessions) {
    this.engine = engine;
    this.sessions = sessions;
  }

  /** Moves the rows that are due by now; returns how many. */
  public long run() {
    Catalog catalog = engine.catalog();
    engine
        .upkeep()
        .forget((tableId, task) ->
            task.startsWith(TASK)
                && catalog.tierPolicies().stream()
                    .noneMatch(policy -> policy.tableId() == tableId && task(policy).equals(task)));
    if (catalog.tierPolicies().isEmpty()) {
      return 0;
    }
    var unused = engine.heat(); // has reads that nobody has looked at yet noted with their time
    long moved = 0;
    try (Session session = sessions.get()) {
      for (TierPolicy policy : catalog.tierPolicies()) {
        TableDefinition table = catalog.table(policy.tableId());
        if (table != null) {
          moved += engine.upkeep().run(table, task(policy), () -> run(session, table, policy));
        }
      }
    }
    return moved;
  }

  private static String task(TierPolicy policy) {
    return TASK + policy.name();
  }

  private long run(Session session, TableDefinition table, TierPolicy policy) {
    RowIdSet due = due(session, new TierRules(table, List.of(policy), "t"), policy);
    return due.size() == 0
        ? 0
        : engine.moveTo(table, due, policy.target(), TierRules.words(policy), rows -> {});
  }

  private static RowIdSet due(Session session, TierRules rules, TierPolicy policy) {
    RowIdSet rowIds = new RowIdSet();
    try (PreparedStatement statement = session.prepareOnce(rules.rowsMovedBy(policy));
        Result result = statement.execute(List.of(), 0, 0)) {
      for (Batch batch = result.next(); batch != null; batch = result.next()) {
        LongColumn column = (LongColumn) batch.column(0);
        for (int row = 0; row < batch.size(); row++) {
          rowIds.add(column.get(row));
        }
      }
    }
    return rowIds;
  }
}
