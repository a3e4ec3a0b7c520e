package io.phenixdb.executor.command;

import io.phenixdb.planner.catalog.context.ScoreTable;
import io.phenixdb.planner.catalog.embedding.LaterEmbedding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.EncryptionState;

/** Tells whether a database has background work that no statement causes. Stateless. */
public final class TimedWork {
  private TimedWork() {}

  /** Whether the database should be open now and then, even if nobody connects to it. */
  public static boolean isIn(StorageEngine engine) {
    Catalog catalog = engine.catalog();
    JournalOptions journal = engine.settings().current().journal();
    return journal.changes()
        || journal.accesses()
        || (engine.encryption() instanceof EncryptionState state && !state.complete())
        || !engine.twoPhaseCommit().list().isEmpty() // Its metrics raise the alert.
        || !catalog.tierPolicies().isEmpty()
        || !catalog.tiers().isEmpty()
        || catalog.tables().values().stream().anyMatch(table -> isIn(table, catalog));
  }

  private static boolean isIn(TableDefinition table, Catalog catalog) {
    return table.tiering() != null
        || table.continuous() != null
        || (table.versioning() != null && !table.versioning().ages().isEmpty())
        || ScoreTable.is(table)
        || catalog.isLearnedFrom(table.id())
        || table.columns().stream().anyMatch(column -> LaterEmbedding.textOf(column) != null);
  }
}
