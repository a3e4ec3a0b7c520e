package io.phenixdb.storage.engine.report;

import io.phenixdb.storage.catalog.Tier;
import org.jspecify.annotations.Nullable;

/**
 * Rows that were moved, to another tier or apart by heat, for {@code sys.tier_moves}.
 *
 * @param bytes of their files, about
 * @param reason why, as a sentence
 * @param expectedSaving the share of its misses that the table was expected to save, 0 to 1; null
 *     where rows did not move for that
 * @param observedSaving the share that it has saved, negative when there are more; null as long as
 *     too little was read
 */
public record TierMove(
    long atMillis,
    long tableId,
    Tier from,
    Tier to,
    long rows,
    long bytes,
    String reason,
    @Nullable Double expectedSaving,
    @Nullable Double observedSaving) {

  /** The same with what was seen since. */
  public TierMove observed(double saving) {
    return new TierMove(atMillis, tableId, from, to, rows, bytes, reason, expectedSaving, saving);
  }
}
