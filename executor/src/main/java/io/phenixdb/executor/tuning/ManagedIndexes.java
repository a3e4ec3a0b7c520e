package io.phenixdb.executor.tuning;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates and drops the tuner's indexes. A comment marks such an index, so the mark survives
 * restarts, renaming, dumps and replication, and a user adopts an index by changing its comment.
 *
 * @param sessions begins sessions that may do everything
 */
record ManagedIndexes(Supplier<Session> sessions) {
  static final String ON_TRIAL = "auto_tune: on trial";
  static final String KEPT = "auto_tune: kept";

  /** An index that has one of the marks. */
  record Marked(long tableId, QualifiedName name, boolean onTrial) {
    String dropSql() {
      return "DROP INDEX " + ObjectText.name(name);
    }
  }

  static List<Marked> of(Catalog catalog) {
    List<Marked> marked = new ArrayList<>();
    for (Comment comment : catalog.comments()) {
      boolean onTrial = comment.text().equals(ON_TRIAL);
      if (comment.kind() == Comment.Kind.INDEX
          && (onTrial || comment.text().equals(KEPT))
          && catalog.table(comment.ownerId()) instanceof TableDefinition table) {
        QualifiedName name = new QualifiedName(table.name().schema(), comment.name());
        marked.add(new Marked(table.id(), name, onTrial));
      }
    }
    return marked;
  }

  static QualifiedName nameOf(IndexSelection.Proposal proposal) {
    return new QualifiedName(proposal.index().table().name().schema(), proposal.name());
  }

  void create(IndexSelection.Proposal proposal) {
    commit(proposal.sql(), commentSql(nameOf(proposal), ON_TRIAL));
  }

  void keep(Marked index) {
    commit(commentSql(index.name(), KEPT));
  }

  void drop(Marked index) {
    commit(index.dropSql());
  }

  private static String commentSql(QualifiedName index, String text) {
    return "COMMENT ON INDEX " + ObjectText.name(index) + " IS " + ObjectText.literal(text);
  }

  private void commit(String... statements) {
    try (Session session = sessions.get()) {
      session.setOption(SettingDefinition.LOCK_TIMEOUT, "100");
      session.setOption(SettingDefinition.STATEMENT_TIMEOUT, "0");
      session.setAutoCommit(false);
      for (String sql : statements) {
        try (PreparedStatement statement = session.prepareOnce(sql)) {
          statement.execute(List.of(), 0, 0).close();
        }
      }
      session.commit();
    }
  }
}
