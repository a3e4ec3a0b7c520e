package io.phenixdb.torture.cluster;

import java.util.Locale;

/** A fault that is injected into one or more nodes of a cluster. */
enum Fault {
  KILLED,
  STOPPED,
  FROZEN,
  /** For longer than a minute. */
  FROZEN_LONG,
  /** It neither hears the others nor is heard. */
  CUT_OFF,
  /** It can send, but not receive. */
  DEAF,
  /** It can receive, but not send. */
  MUTE,
  /** It and one other node do not hear each other; the third hears both. */
  CUT_FROM_ONE,
  /** Its clock jumps by up to a day, forwards or back, and stays so through the next faults. */
  CLOCK_SKEW,
  /** Its files cannot grow. */
  FULL_DISK,
  /** Its files cannot be written at all. */
  FULL_COPY_ON_WRITE_DISK,
  SLOW_DISK,
  /** It is killed, and comes back when the others have discarded the log that it needs. */
  DOWN_LONG,
  /** The same, but it runs and is cut off. */
  CUT_OFF_LONG,
  /** It and another one. */
  SEVERAL_KILLED,
  /** All nodes are killed at the same moment. */
  ALL_KILLED,
  /** No node hears another one. */
  ALL_CUT_OFF,
  /** All nodes lose power, and the last write to the Raft log of each is torn. */
  POWER_CUT,
  /**
   * The others stand still until its lease is over and a read has to be confirmed; then it is cut
   * off, with no commit in between.
   */
  DEPOSED,
  /**
   * The replies to it are lost, and its connections are reset before it would step down as the
   * leader.
   */
  REPLIES_LOST;

  /** Whether a majority is healthy and connected, so that commits must continue. */
  boolean leavesMajority() {
    return this != SEVERAL_KILLED && this != ALL_KILLED && this != ALL_CUT_OFF && this != POWER_CUT;
  }

  /** Whether only the leader can have it. */
  boolean needsLeader() {
    return this == DEPOSED || this == REPLIES_LOST;
  }

  /** Whether it ends after some seconds, whatever the other nodes do. */
  boolean isBrief() {
    return switch (this) {
      case FROZEN_LONG,
          DOWN_LONG,
          CUT_OFF_LONG,
          SEVERAL_KILLED,
          ALL_KILLED,
          POWER_CUT,
          DEPOSED,
          REPLIES_LOST ->
          false;
      default -> true;
    };
  }

  /** As reports name it. */
  String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
