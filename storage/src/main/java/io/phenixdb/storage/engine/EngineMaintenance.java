package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.engine.spi.IndexBuildWait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checkpoints, checks, backups, branches, encryption and index upkeep. Thread-safe. */
public interface EngineMaintenance {
  /** Runs background tasks of single tables and knows which of them fail. */
  TableUpkeep upkeep();

  /**
   * Learns edge probabilities from the reads so far, for graphs that enable it. A background thread
   * calls it too.
   *
   * @return how many edges were strengthened
   */
  long learnFromReads();

  /** Counts the uses of learned edges. */
  EdgeLearning learning();

  /**
   * Freezes committed delta rows into segments and writes a checkpoint, so that reopening reads
   * little of the log.
   */
  void checkpoint();

  /**
   * Removes the deleted rows and dropped columns of some tables from the segments, key files, graph
   * files, learned counts, log and change feed of this node, while others read and write.
   *
   * @param consumed by table id, the position in the change feed up to which all of its named
   *     consumers have read; no entry for a table without any
   * @param check throws when the caller is cancelled
   * @return the places that still hold such rows, each as a noun phrase
   */
  List<String> erase(List<TableDefinition> tables, Map<Long, Long> consumed, Runnable check);

  /** Verifies every checksum, every key index and every derived index against its table. */
  CheckReport check();

  /**
   * Backs the database up while it is used: all commits acknowledged before the call are in it. A
   * folder that holds a backup of this database gets one more state, and only what it lacks.
   *
   * @param location a folder or an object store: absent, empty, or a backup of this database
   * @throws io.phenixdb.storage.error.DatabaseException 55000 when the folder holds something else,
   *     55006 when another backup writes to it, 22023 when it lies in the database directory, 0A000
   *     for a database in memory, XX001 when a file to be copied is damaged, 53100, 58030
   */
  BackupReport backup(String location, BackupProgress progress);

  /** The same to a folder. */
  default BackupReport backup(Path folder, BackupProgress progress) {
    return backup(folder.toString(), progress);
  }

  /** What makes branches of the database; 0A000 in a cluster. */
  BranchSource branches();

  /** How the database is encrypted; null when it is not. */
  @Nullable EncryptionState encryption();

  /**
   * Encrypts the next file that the database has from before it was encrypted. A background thread
   * does it too, which is not to run at the same time.
   *
   * @return whether there may be more
   */
  boolean encryptNext();

  /**
   * Has the newest master key take over; takes a moment, whatever the size of the database.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 55000 when the database is not encrypted or
   *     the newest master key is in use already; as for an opening when the keys cannot be read
   */
  void rotateEncryptionKey();

  /** Whether the database is encrypted, and a newer master key than its own exists. */
  boolean hasOlderMasterKey();

  /**
   * Hurries the background until a vector index has arranged as many vectors as it holds now, so
   * that searches no longer rank them one by one. Commits continue meanwhile. Returns earlier when
   * the work will not be done: the index is dropped, the database closes, or background work fails
   * or is turned off.
   */
  void awaitArranged(long indexId, IndexBuildWait wait);
}
