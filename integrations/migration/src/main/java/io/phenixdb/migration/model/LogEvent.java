package io.phenixdb.migration.model;

import java.time.Instant;

/** An entry of a source's change log. Positions are numbers that increase along the log. */
public sealed interface LogEvent
    permits Change, LogEvent.Begin, LogEvent.Commit, LogEvent.Idle, LogEvent.Unknown {

  /** Starts a transaction. A snapshot contains it if the snapshot's position is greater. */
  record Begin(long position) implements LogEvent {}

  /** Ends a transaction. Reading resumes at the position. */
  record Commit(long position, Instant time) implements LogEvent {}

  /** Something that may have changed rows in an unknown way, in the transaction at a position. */
  record Unknown(long position, String description) implements LogEvent {}

  /** Says, between transactions, that the log has nothing else to apply before the position. */
  record Idle(long position) implements LogEvent {}
}
