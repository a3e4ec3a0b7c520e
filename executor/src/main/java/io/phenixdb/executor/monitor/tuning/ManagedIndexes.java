package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.session.GuardedChange;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.scope.TunerMarks;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates and drops the tuner's indexes. A comment marks such an index, so the mark survives
 * restarts, renaming, dumps and replication, and a user adopts an index by changing its comment.
 *
 * @param sessions begins sessions that may do everything
 * @param onDrop is told of each index that was dropped here
 */
record ManagedIndexes(
    StorageEngine engine,
    Supplier<Session> sessions,
    Supplier<GuardedChange> changes,
    Consumer<ExistingIndex> onDrop) {
  /** The last word of their names, which keeps them apart from the names that users choose. */
  static final String SUFFIX = "auto";

  /** An index that has one of the marks. */
  record Marked(ExistingIndex index, boolean onTrial) {}

  static List<Marked> of(Catalog catalog) {
    List<Marked> marked = new ArrayList<>();
    for (Comment comment : catalog.comments()) {
      boolean onTrial = comment.text().equals(TunerMarks.ON_TRIAL);
      if (TunerMarks.isMark(comment)
          && catalog.table(comment.ownerId()) instanceof TableDefinition table) {
        ExistingIndex.of(table, catalog).stream()
            .filter(index -> index.name().name().equals(comment.name()))
            .forEach(index -> marked.add(new Marked(index, onTrial)));
      }
    }
    return marked;
  }

  /** Returns the new index; null if a user has changed it at once. */
  @Nullable ExistingIndex create(IndexSelection.Proposal proposal) {
    QualifiedName name = proposal.qualifiedName();
    commit(() -> true, proposal.sql(), commentSql(name, TunerMarks.ON_TRIAL));
    return of(engine.catalog()).stream()
        .map(Marked::index)
        .filter(index -> index.name().equals(name))
        .findAny()
        .orElse(null);
  }

  void keep(Marked marked) {
    commit(() -> isUnchanged(marked), commentSql(marked.index().name(), TunerMarks.KEPT));
  }

  void drop(Marked marked) {
    commit(() -> isUnchanged(marked), marked.index().dropSql());
    onDrop.accept(marked.index());
  }

  /** A user may have adopted or replaced the index since the tuner looked at it. */
  private boolean isUnchanged(Marked marked) {
    return of(engine.catalog()).contains(marked);
  }

  /** The time that an index has spent on writes since it was loaded. */
  long upkeepNanos(ExistingIndex index) {
    return engine.derivedIndex(index.id()).upkeepNanos();
  }

  private static String commentSql(QualifiedName index, String text) {
    return "COMMENT ON INDEX " + ObjectText.name(index) + " IS " + ObjectText.literal(text);
  }

  private void commit(BooleanSupplier stillWanted, String... statements) {
    changes.get().run(() -> commitUnguarded(stillWanted, statements));
  }

  private void commitUnguarded(BooleanSupplier stillWanted, String... statements) {
    try (Session session = sessions.get()) {
      session.setIsolation(IsolationLevel.READ_COMMITTED);
      session.setOption(SettingDefinition.LOCK_TIMEOUT, "100");
      session.setOption(SettingDefinition.STATEMENT_TIMEOUT, "0");
      session.setAutoCommit(false);
      for (String sql : statements) {
        try (PreparedStatement statement = session.prepareOnce(sql)) {
          statement.execute(List.of(), 0, 0).close();
        }
      }
      if (!stillWanted.getAsBoolean()) {
        throw new DatabaseException(SqlState.SERIALIZATION_FAILURE, "a user has changed the index");
      }
      session.commit();
    }
  }
}
