package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.CatalogChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one transaction changes, ready to be applied: first the catalog, then sequences,
 * then rows.
 *
 * @param commitTimestamp from which the effects are visible
 * @param catalogVersion of the catalog after the changes
 * @param patches of one table; a commit that has any has no other effects
 */
public record CommitEffects(
    long transactionId,
    long commitTimestamp,
    long catalogVersion,
    List<CatalogChange> catalogChanges,
    List<SequenceAdvance> sequences,
    List<TableEffects> tables,
    List<ColumnPatch> patches) {

  /** Effects without column patches. */
  public CommitEffects(
      long transactionId,
      long commitTimestamp,
      long catalogVersion,
      List<CatalogChange> catalogChanges,
      List<SequenceAdvance> sequences,
      List<TableEffects> tables) {
    this(
        transactionId,
        commitTimestamp,
        catalogVersion,
        catalogChanges,
        sequences,
        tables,
        List.of());
  }

  public CommitEffects {
    catalogChanges = List.copyOf(catalogChanges);
    sequences = List.copyOf(sequences);
    tables = List.copyOf(tables);
    patches = List.copyOf(patches);
  }

  /** Whether this is more than should be in memory at once. */
  public boolean isLarge() {
    return tables.stream().anyMatch(TableEffects::isLarge);
  }

  /**
   * A sequence continues at {@code next} or beyond.
   *
   * @param exhausted whether it has no value left
   * @param origin how it came to that value; null if that is unknown
   */
  public record SequenceAdvance(
      long sequenceId, long next, boolean exhausted, @Nullable Origin origin) {
    /** How a sequence came to its next value. */
    public enum Origin {
      /** It follows the value that was taken last. */
      STEP,
      /** It was set, and no value has been taken since. */
      SET
    }

    /** A position of unknown origin. */
    public SequenceAdvance(long sequenceId, long next, boolean exhausted) {
      this(sequenceId, next, exhausted, null);
    }

    SequenceAdvance with(Origin known) {
      return new SequenceAdvance(sequenceId, next, exhausted, known);
    }
  }
}
