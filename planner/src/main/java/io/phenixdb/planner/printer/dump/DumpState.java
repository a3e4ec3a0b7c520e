package io.phenixdb.planner.printer.dump;

import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.SequencePlace;
import org.jspecify.annotations.Nullable;

/** What a dump needs of a database beside its catalog and its rows. */
public interface DumpState {
  /** The value that a sequence gave last or, before it gave any, its first one. */
  SequencePlace place(SequenceDefinition sequence);

  /** The time before which the buckets of a continuous aggregate are final, as text; or null. */
  @Nullable String finalBefore(TableDefinition view);
}
