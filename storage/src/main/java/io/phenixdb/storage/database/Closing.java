package io.phenixdb.storage.database;

import io.phenixdb.storage.database.learning.EdgeLearner;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a database: saves the state that speeds up the next opening, and releases the files.
 * Stateless.
 */
final class Closing {
  private static final Logger LOGGER = LoggerFactory.getLogger(Closing.class);

  private static final long MAX_KEPT_LOG_BYTES = 1 << 20;

  private Closing() {}

  /**
   * Called while commits are still possible, so that a database open for seconds learns too. A node
   * of a cluster with shards can no longer call the others, so it drops its last reads.
   */
  static void learnFromLastReads(StorageDatabase.Parts parts) {
    EdgeLearner learner = parts.learner();
    if (learner.takesReads()) {
      try {
        if (!parts.log().isShared() || !parts.transactions().isCoordinated()) {
          learner.learn(false);
        }
      } catch (DatabaseException e) {
        LOGGER.warn("nothing is learned from the last reads: {}", e.getMessage());
      }
    }
  }

  /**
   * A server may have thousands of closed databases, and a log file can be larger than the rows.
   */
  private static void releaseLargeLog(StorageDatabase.Parts parts) {
    if (parts.options().home() != null
        && parts.log().counters().bytesWritten() > MAX_KEPT_LOG_BYTES) {
      parts.log().endFile();
      parts.checkpointer().checkpoint();
    }
  }

  /** Called when nothing is committed any more. */
  static void close(
      StorageDatabase.Parts parts, HeatWatch heatWatch, SegmentCompaction compaction) {
    try {
      if (!parts.options().readOnly()) {
        if (parts.checkpointer().close() && parts.options().background()) {
          compaction.mergeTiny();
        }
        releaseLargeLog(parts);
        heatWatch.save();
        KeyFiles keyFiles = parts.keyFiles();
        if (keyFiles != null) {
          keyFiles.save(parts.state().tables(), parts.log()::sync);
          parts.checkpointer().releaseUnused();
        }
      }
    } catch (DatabaseException e) {
      // Nothing is lost: the log holds it, and the next opening replays it.
      LOGGER.warn("no checkpoint at closing: {}", e.getMessage());
    }
    try {
      if (parts.journal() != null) {
        parts.log().sync();
        parts.journal().close();
      }
    } catch (DatabaseException e) {
      // The next opening feeds what is missing from the log.
      LOGGER.warn("the journal is not complete at closing: {}", e.getMessage());
    }
    try {
      parts.log().close();
    } finally {
      DatabaseDirectory directory = parts.directory();
      parts
          .state()
          .snapshots()
          .afterLastReader(() -> {
            parts.state().followers().close();
            if (directory != null) {
              directory.mappings().close();
            }
          });
      parts.depot().close();
      if (directory != null) {
        directory.unlock();
      }
    }
  }
}
