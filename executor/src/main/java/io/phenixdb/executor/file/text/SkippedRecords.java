package io.phenixdb.executor.file.text;

import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;

/** Counts skipped records, and keeps the errors of the first ones. Confined to one thread. */
public final class SkippedRecords {
  private static final int SHOWN = 5;

  private final List<String> first = new ArrayList<>();
  private long count;

  /** Notes a record. */
  public void add(DatabaseException reason) {
    count++;
    if (first.size() < SHOWN) {
      first.add(String.valueOf(reason.getMessage()));
    }
  }

  /** Sentences for the user: how many there were, and what was wrong with the first ones. */
  public List<String> warnings() {
    if (count == 0) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    warnings.add(
        count
            + (count == 1 ? " record was" : " records were")
            + " passed over"
            + (count > SHOWN ? "; the first " + SHOWN + ":" : ":"));
    warnings.addAll(first);
    return warnings;
  }
}
