package io.phenixdb.storage.engine;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The options for the maintenance of an engine's files.
 *
 * @param logArchive where log files go that a checkpoint has made superfluous, or null when they
 *     are deleted; with them a later backup reaches back without a gap
 * @param checkpointLogBytes log bytes after which a checkpoint is due, 1 MiB to 64 GiB: the most
 *     that an opening has to replay, but for what comes while a checkpoint runs
 * @param compactionBytesPerSecond the most that compaction reads and writes a second, from 64 KiB
 *     on; 0 means no limit
 * @param journal what is remembered of what happens
 * @param learning whether graphs that enable it learn the probabilities of their edges from what is
 *     read
 * @param adaptivePlacement whether rows that are read often are put together
 * @param blockCacheBytes the most that decoded blocks take of the heap, from 64 KiB on; 0 means
 *     what others leave
 * @param remote how object stores in the network are used
 * @param encryptionKey where the master keys are that the database is encrypted with, a file or the
 *     address of a key store; empty for where they were when it was open last
 * @param gpu whether an NVIDIA card may take large work on vectors
 */
public record OperationOptions(
    @Nullable Path logArchive,
    long checkpointLogBytes,
    long compactionBytesPerSecond,
    JournalOptions journal,
    boolean learning,
    boolean adaptivePlacement,
    long blockCacheBytes,
    RemoteOptions remote,
    String encryptionKey,
    boolean gpu) {
  public OperationOptions {
    if (checkpointLogBytes < 1L << 20 || checkpointLogBytes > 64L << 30) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "checkpoint_log_bytes is "
              + checkpointLogBytes
              + "; it must be between 1048576 and 68719476736");
    }
    if (compactionBytesPerSecond != 0 && compactionBytesPerSecond < 1 << 16) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "compaction_bytes_per_second is "
              + compactionBytesPerSecond
              + "; it must be 0 or at least 65536");
    }
    if (blockCacheBytes != 0 && blockCacheBytes < 1 << 16) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "block_cache_bytes is " + blockCacheBytes + "; it must be 0 or at least 65536");
    }
  }

  /** With the {@link #defaults} for placement, the cache, object stores, keys and a GPU. */
  public OperationOptions(
      @Nullable Path logArchive,
      long checkpointLogBytes,
      long compactionBytesPerSecond,
      JournalOptions journal,
      boolean learning) {
    this(
        logArchive,
        checkpointLogBytes,
        compactionBytesPerSecond,
        journal,
        learning,
        true,
        0,
        RemoteOptions.defaults(),
        "",
        true);
  }

  /**
   * No archive, a checkpoint each 256 MiB, compaction at 64 MiB a second, no journal; graphs learn,
   * rows are placed by use, blocks take the memory that others leave, and a GPU may help.
   */
  public static OperationOptions defaults() {
    return new OperationOptions(null, 256L << 20, 64L << 20, JournalOptions.off(), true);
  }

  /** The same with an archive of the log, or without one. */
  public OperationOptions withLogArchive(@Nullable Path folder) {
    return changed(copy -> copy.logArchive = folder);
  }

  /** The same with another bound of the log between checkpoints. */
  public OperationOptions withCheckpointLogBytes(long bytes) {
    return changed(copy -> copy.checkpointLogBytes = bytes);
  }

  /** The same with another limit of compaction. */
  public OperationOptions withCompactionBytesPerSecond(long bytes) {
    return changed(copy -> copy.compactionBytesPerSecond = bytes);
  }

  /** The same with another journal. */
  public OperationOptions withJournal(JournalOptions other) {
    return changed(copy -> copy.journal = other);
  }

  /** The same with graphs that learn, or do not. */
  public OperationOptions withLearning(boolean on) {
    return changed(copy -> copy.learning = on);
  }

  /** The same with rows that are placed by use, or stay where they are. */
  public OperationOptions withAdaptivePlacement(boolean on) {
    return changed(copy -> copy.adaptivePlacement = on);
  }

  /** The same with another limit of decoded blocks. */
  public OperationOptions withBlockCacheBytes(long bytes) {
    return changed(copy -> copy.blockCacheBytes = bytes);
  }

  /** The same with another use of object stores. */
  public OperationOptions withRemote(RemoteOptions other) {
    return changed(copy -> copy.remote = other);
  }

  /** The same with master keys from elsewhere. */
  public OperationOptions withEncryptionKey(String location) {
    return changed(copy -> copy.encryptionKey = location);
  }

  /** The same with the help of a GPU, or without. */
  public OperationOptions withGpu(boolean on) {
    return changed(copy -> copy.gpu = on);
  }

  /** The components that a copy may change. */
  private final class Copy {
    @Nullable Path logArchive = OperationOptions.this.logArchive;
    long checkpointLogBytes = OperationOptions.this.checkpointLogBytes;
    long compactionBytesPerSecond = OperationOptions.this.compactionBytesPerSecond;
    JournalOptions journal = OperationOptions.this.journal;
    boolean learning = OperationOptions.this.learning;
    boolean adaptivePlacement = OperationOptions.this.adaptivePlacement;
    long blockCacheBytes = OperationOptions.this.blockCacheBytes;
    RemoteOptions remote = OperationOptions.this.remote;
    String encryptionKey = OperationOptions.this.encryptionKey;
    boolean gpu = OperationOptions.this.gpu;
  }

  private OperationOptions changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new OperationOptions(
        copy.logArchive,
        copy.checkpointLogBytes,
        copy.compactionBytesPerSecond,
        copy.journal,
        copy.learning,
        copy.adaptivePlacement,
        copy.blockCacheBytes,
        copy.remote,
        copy.encryptionKey,
        copy.gpu);
  }
}
