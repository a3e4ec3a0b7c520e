package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.command.time.AggregateRefresh;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.printer.dump.DumpState;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.Staleness;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** The state of sequences and continuous aggregates as a transaction sees it. */
public record SnapshotState(Transaction transaction) implements DumpState {
  @Override
  public SequencePlace place(SequenceDefinition sequence) {
    return transaction.sequencePlace(sequence.id());
  }

  @Override
  public @Nullable String finalBefore(TableDefinition view) {
    TableDefinition stale = AggregateRefresh.staleTable(view, transaction.catalog());
    Long time = Staleness.finalBefore(transaction.read(stale));
    return time == null
        ? null
        : ValueText.standard(
            stale.columns().get(StaleTable.FINAL_BEFORE).type(), time, ZoneOffset.UTC);
  }
}
