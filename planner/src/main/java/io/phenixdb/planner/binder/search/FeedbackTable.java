package io.phenixdb.planner.binder.search;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ordinary table that holds the stated feedback on the rows of another, its subject. Each row
 * is one statement of feedback, and is never updated, so concurrent feedback cannot conflict. A row
 * with a question says how well the subject row answers it. Only the first such row of a subject
 * row and a question has the question's vector and words.
 *
 * <p>The table is recognized by its columns and the name of its foreign key, which survive renaming
 * and dumps.
 *
 * @param keys its columns that hold the primary key of the subject, in the order of that key
 * @param tenant the name of the subject's tenant column if this table has a copy of it, by which a
 *     search finds one tenant's questions; else null
 */
public record FeedbackTable(TableDefinition table, List<String> keys, @Nullable String tenant) {
  /** The names that a copy of a subject's column cannot have, here or beside its scores. */
  public static final Set<String> OWN_COLUMNS =
      Set.of(
          "amount given_at given_by question words embedding score duplicate_group scored_at"
              .split(" "));

  /** The name of the foreign key to the subject. */
  public static final String CONSTRAINT = "feedback_subject";

  /** The feedback table of a table, or null. */
  public static @Nullable FeedbackTable of(TableDefinition subject, Catalog catalog) {
    KeyDefinition primary = subject.primaryKey();
    for (TableDefinition child : catalog.childrenOf(subject.id())) {
      for (ForeignKeyDefinition key : child.foreignKeysTo(subject.id()).toList()) {
        if (primary != null
            && key.name().equals(CONSTRAINT)
            && Stream.of("amount", "given_at", "given_by", "question", "words")
                .allMatch(column -> child.columnOrdinal(column) >= 0)
            && key.referencedColumns().equals(primary.columns())) {
          ColumnDefinition tenant = tenantOf(subject, catalog);
          return new FeedbackTable(
              child,
              key.columns().stream().map(each -> child.columns().get(each).name()).toList(),
              tenant == null || child.columnOrdinal(tenant.name()) < 0 ? null : tenant.name());
        }
      }
    }
    return null;
  }

  /** The tenant column of a subject, unless its name is taken; else null. */
  public static @Nullable ColumnDefinition tenantOf(TableDefinition subject, Catalog catalog) {
    ColumnDefinition tenant = catalog.tenantColumn(subject.id());
    return tenant == null || OWN_COLUMNS.contains(tenant.name()) ? null : tenant;
  }

  /** The column for the vectors of questions; null if the subject had no vectors. */
  public @Nullable ColumnDefinition embedding() {
    int ordinal = table.columnOrdinal("embedding");
    return ordinal < 0 ? null : table.columns().get(ordinal);
  }
}
