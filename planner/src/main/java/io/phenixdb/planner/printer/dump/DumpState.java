package io.phenixdb.planner.printer.dump;

import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.SequencePlace;
import org.jspecify.annotations.Nullable;

/** The database state that a dump needs beside the catalog and the rows. */
public interface DumpState {
  /** The value that a sequence gave last or, before it gave any, its first one. */
  SequencePlace place(SequenceDefinition sequence);

  /** The time before which the buckets of a continuous aggregate are final, as text; or null. */
  @Nullable String finalBefore(TableDefinition view);
}
