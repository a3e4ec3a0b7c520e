package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.effects.CommitParts;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.log.effects.RowBoundaries;
import io.phenixdb.storage.log.effects.SharedPlace;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import org.jspecify.annotations.Nullable;

/**
 * Makes commits of log records: parts are gathered until their COMMIT follows; parts without one
 * are what a crash cut off, and count for nothing. It tracks its own copy of the catalog, so that
 * decoding can run ahead of applying. Confined to one thread.
 */
final class LogDecoder implements CommitLog.LogConsumer {
  private final Target target;
  private final CommitParts parts;
  private final EarlyRows early;
  private CatalogVersion catalog;
  private SharedPlace begun = SharedPlace.NONE;
  private SharedPlace place = SharedPlace.NONE;
  private long bytes;

  /** Receives what the log holds, in order. */
  interface Target {
    void commit(CommitEffects effects);

    void sequence(SequenceAdvance advance);

    /** An ALIGN record; only a node of a cluster needs it. */
    default void alignment(LogPosition position, RowBoundaries rows) {}
  }

  /**
   * A decoder.
   *
   * @param catalog the catalog just before the first record
   * @param files where the rows of large commits go, or null
   */
  LogDecoder(CatalogVersion catalog, @Nullable ScratchFiles files, Target target) {
    this.catalog = catalog;
    this.parts = new CommitParts(files);
    this.early = EarlyRows.keptIn(files);
    this.target = target;
  }

  /** How far it goes in the log that the database shares with others, if it does. */
  SharedPlace place() {
    return place;
  }

  /** The rows whose commit has not come yet. */
  EarlyRows early() {
    return early;
  }

  /** Bytes of the payloads of the records seen. */
  long bytes() {
    return bytes;
  }

  @Override
  public void accept(LogPosition position, LogRecord content) {
    bytes += content.payload().length;
    if (!parts.belongs(position, content)) {
      parts.clear();
    }
    if (early.accept(position, content)) {
      parts.clear();
      place = begun;
      return;
    }
    switch (content.type()) {
      case PART -> parts.add(position, content);
      case COMMIT -> {
        parts.add(position, content);
        CommitEffects effects = parts.effects(catalog, early);
        early.release(position, content);
        parts.clear();
        for (CatalogChange change : effects.catalogChanges()) {
          catalog = catalog.apply(change, effects.catalogVersion());
        }
        target.commit(effects);
      }
      case SEQUENCE -> target.sequence(EffectsCodec.decodeSequence(content));
      case PLACE -> begun = SharedPlace.of(content);
      case ALIGN -> target.alignment(position, RowBoundaries.of(content));
      case PREPARE -> {} // Recovery has cut the log before any commit that is incomplete.
      case ABORT, INTENT, DECISION, CEILING ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "the log holds a record of type "
                  + content.type()
                  + ", which this release does not know; open it with a newer release");
    }
    if (content.type().endsGroup()) {
      place = begun;
    }
  }
}
