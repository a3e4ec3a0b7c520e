package io.phenixdb.executor.system;

import io.phenixdb.executor.command.embedding.FillStatus;
import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.function.Supplier;

/** The rows of {@code sys.embeddings}: the lag of vector columns behind their texts. */
record EmbeddingRows(Supplier<List<FillStatus>> statuses) {
  void embeddings(Reading reading, RowSink sink) {
    for (FillStatus status : statuses.get()) {
      TableDefinition table = reading.catalog().table(status.tableId());
      if (table != null) {
        sink.add(
            table.name().schema(),
            table.name().name(),
            status.column(),
            status.waiting(),
            status.filled(),
            status.failures(),
            status.retryMillis() == 0
                ? null
                : EngineRows.localMicros(status.retryMillis(), reading),
            status.problem());
      }
    }
  }
}
