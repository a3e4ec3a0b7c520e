package io.phenixdb.planner.catalog.context;

import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.stream.Stream;

/**
 * The ordinary table in which consolidation keeps a score for each row of another. It is recognized
 * by its columns and the name of its foreign key. Stateless.
 */
public final class ScoreTable {
  /** The name of the foreign key to the scored table. */
  public static final String CONSTRAINT = "score_subject";

  private ScoreTable() {}

  /** Whether a table holds scores. */
  public static boolean is(TableDefinition table) {
    return table.foreignKeys().stream().anyMatch(key -> key.name().equals(CONSTRAINT))
        && Stream.of("score", "duplicate_group", "scored_at")
            .allMatch(column -> table.columnOrdinal(column) >= 0);
  }

  /** The procedure that fills the score table of a name. */
  public static QualifiedName pass(QualifiedName scores) {
    return new QualifiedName(scores.schema(), scores.name() + "_refresh");
  }
}
