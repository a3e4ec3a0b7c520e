package io.phenixdb.storage.engine;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How to open an engine.
 *
 * @param directory the database directory, or null for a database in memory
 * @param create whether an absent directory is created
 * @param durability when commits are acknowledged
 * @param groupMillis longest delay of a sync under {@link Durability#GROUP}, 1 to 10,000
 *     milliseconds
 * @param segmentRows rows at which the delta is frozen into a segment, 1,024 to 1,048,576
 * @param coldDirectory folder of the cold tier; null means {@code cold/} inside the database
 *     directory
 * @param background whether background threads run (freeze, maintenance, tier policies); tests may
 *     drive these by hand
 * @param clock source of wall-clock time
 * @param operations how the engine looks after its files
 * @param hotMemory limit of the memory of new rows
 * @param readOnly whether the database is only read: nothing is written into its directory, and a
 *     change is refused with 25006
 * @param shared the log of a database that several machines keep, closed with the engine; null for
 *     one of this machine alone
 * @param home null for the main database of a server
 */
public record StorageOptions(
    @Nullable Path directory,
    boolean create,
    Durability durability,
    int groupMillis,
    int segmentRows,
    @Nullable Path coldDirectory,
    boolean background,
    Clock clock,
    OperationOptions operations,
    HotMemory hotMemory,
    boolean readOnly,
    @Nullable SharedLog shared,
    @Nullable ServerHome home) {

  public StorageOptions {
    if (shared != null && (directory == null || readOnly)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "a database on several machines needs a directory on each, opened for writing");
    }
    if (groupMillis < 1 || groupMillis > 10_000) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "group_millis is " + groupMillis + "; it must be between 1 and 10000");
    }
    if (segmentRows < 1_024 || segmentRows > 1_048_576) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "segment_rows is " + segmentRows + "; it must be between 1024 and 1048576");
    }
    if (readOnly) {
      if (directory == null) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "a new database in memory has nothing to read; only one in a directory can be opened for"
                + " reading alone");
      }
      // All of these write.
      create = false;
      background = false;
      operations = operations.withJournal(JournalOptions.off()).withLearning(false);
    }
  }

  /** For the main database of a server. */
  public StorageOptions(
      @Nullable Path directory,
      boolean create,
      Durability durability,
      int groupMillis,
      int segmentRows,
      @Nullable Path coldDirectory,
      boolean background,
      Clock clock,
      OperationOptions operations,
      HotMemory hotMemory,
      boolean readOnly,
      @Nullable SharedLog shared) {
    this(
        directory,
        create,
        durability,
        groupMillis,
        segmentRows,
        coldDirectory,
        background,
        clock,
        operations,
        hotMemory,
        readOnly,
        shared,
        null);
  }

  /** Of this machine alone. */
  public StorageOptions(
      @Nullable Path directory,
      boolean create,
      Durability durability,
      int groupMillis,
      int segmentRows,
      @Nullable Path coldDirectory,
      boolean background,
      Clock clock,
      OperationOptions operations,
      HotMemory hotMemory,
      boolean readOnly) {
    this(
        directory,
        create,
        durability,
        groupMillis,
        segmentRows,
        coldDirectory,
        background,
        clock,
        operations,
        hotMemory,
        readOnly,
        null);
  }

  /** To read and write. */
  public StorageOptions(
      @Nullable Path directory,
      boolean create,
      Durability durability,
      int groupMillis,
      int segmentRows,
      @Nullable Path coldDirectory,
      boolean background,
      Clock clock,
      OperationOptions operations,
      HotMemory hotMemory) {
    this(
        directory,
        create,
        durability,
        groupMillis,
        segmentRows,
        coldDirectory,
        background,
        clock,
        operations,
        hotMemory,
        false);
  }

  /** With defaults for operations and the memory of new rows. */
  public StorageOptions(
      @Nullable Path directory,
      boolean create,
      Durability durability,
      int groupMillis,
      int segmentRows,
      @Nullable Path coldDirectory,
      boolean background,
      Clock clock) {
    this(
        directory,
        create,
        durability,
        groupMillis,
        segmentRows,
        coldDirectory,
        background,
        clock,
        OperationOptions.defaults(),
        HotMemory.standard());
  }

  /** The same with other options for operations. */
  public StorageOptions with(OperationOptions other) {
    return changed(copy -> copy.operations = other);
  }

  /** The same with another limit of the memory of new rows. */
  public StorageOptions with(HotMemory other) {
    return changed(copy -> copy.hotMemory = other);
  }

  /**
   * The same to read alone.
   *
   * @throws DatabaseException 22023 for a database in memory
   */
  public StorageOptions forReading() {
    return changed(copy -> {
      copy.readOnly = true;
      copy.shared = null;
    });
  }

  /** The same over a log that other machines read, too. */
  public StorageOptions sharedBy(SharedLog log) {
    return changed(copy -> copy.shared = log);
  }

  /** What ALTER SYSTEM has set in the main database, if that is another one. */
  public Map<String, String> serverSettings() {
    return home == null ? Map.of() : home.settings().get();
  }

  /** Defaults for a database in memory. */
  public static StorageOptions inMemory() {
    return new StorageOptions(
        null, true, Durability.OFF, 10, 131_072, null, true, Clock.systemUTC());
  }

  /** Defaults for a database in a directory, created when absent. */
  public static StorageOptions at(Path directory) {
    return new StorageOptions(
        directory, true, Durability.ON, 10, 131_072, null, true, Clock.systemUTC());
  }

  /** The components that a copy may change. */
  private final class Copy {
    OperationOptions operations = StorageOptions.this.operations;
    HotMemory hotMemory = StorageOptions.this.hotMemory;
    boolean readOnly = StorageOptions.this.readOnly;
    @Nullable SharedLog shared = StorageOptions.this.shared;
  }

  private StorageOptions changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new StorageOptions(
        directory,
        create,
        durability,
        groupMillis,
        segmentRows,
        coldDirectory,
        background,
        clock,
        copy.operations,
        copy.hotMemory,
        copy.readOnly,
        copy.shared,
        home);
  }
}
