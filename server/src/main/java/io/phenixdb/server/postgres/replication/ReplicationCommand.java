package io.phenixdb.server.postgres.replication;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A command of PostgreSQL's replication protocol. */
public sealed interface ReplicationCommand {
  /** IDENTIFY_SYSTEM. */
  record IdentifySystem() implements ReplicationCommand {}

  /** What becomes of the snapshot of a new slot. */
  enum Snapshot {
    EXPORT,
    USE,
    NOTHING
  }

  /** CREATE_REPLICATION_SLOT. */
  record CreateSlot(String name, boolean temporary, String plugin, Snapshot snapshot)
      implements ReplicationCommand {}

  /** DROP_REPLICATION_SLOT. */
  record DropSlot(String name, boolean waits) implements ReplicationCommand {}

  /**
   * START_REPLICATION.
   *
   * @param position 0 for that of the slot
   */
  record Start(String slot, long position, Set<String> publications)
      implements ReplicationCommand {}

  /** The command in a text, or null if the text is SQL. */
  static @Nullable ReplicationCommand of(String text) {
    return CommandParser.parse(text);
  }
}
