package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.QualifiedName;

/** The comments that mark the indexes which {@code auto_tune} has created. */
public final class TunerMarks {
  /** The index is being measured. */
  public static final String ON_TRIAL = "auto_tune: on trial";

  /** The index has passed its trial. */
  public static final String KEPT = "auto_tune: kept";

  private TunerMarks() {}

  /** Whether a comment is one of the marks. */
  public static boolean isMark(Comment comment) {
    return comment.kind() == Comment.Kind.INDEX
        && (comment.text().equals(ON_TRIAL) || comment.text().equals(KEPT));
  }

  /** Whether an index of a table has one of the marks. */
  public static boolean isMarked(Catalog catalog, long tableId, QualifiedName index) {
    return catalog.commentsOf(tableId).stream()
        .anyMatch(comment -> isMark(comment) && comment.name().equals(index.name()));
  }
}
