package io.phenixdb.storage.catalog;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A setting of the shards or of a cluster's balancer, changed by {@code ALTER DATABASE SET}. The
 * catalog holds the values.
 */
public enum ShardSetting {
  /** 1 (on) if the balancer runs, else 0 (off). */
  SHARD_BALANCING(1, 0, 1),
  /** The most replicas that reads may give a group. */
  MAX_COPIES(10, 3, 10),
  /** The reads a second that one replica should serve. */
  SHARD_COPY_READS(20_000, 1, Integer.MAX_VALUE),
  /** The size above which a group is split. */
  SHARD_SPLIT_MIB(65_536, 1, Integer.MAX_VALUE),
  /** The row versions written a second above which a group is split. */
  SHARD_SPLIT_WRITES(50_000, 1, Integer.MAX_VALUE),
  /** How long a replica may be out of service before another node gets one in its place. */
  SHARD_REPLACE_SECONDS(300, 1, Integer.MAX_VALUE),
  /** How long the voting nodes must have stayed the same before resharding; 0 turns it off. */
  SHARD_RESHARD_SECONDS(60, 0, Integer.MAX_VALUE),
  /**
   * The number of voting nodes at the last {@code ADD SHARDS}, merge or resharding, which set it.
   */
  SHARD_PLANNED_NODES(1, 1, Integer.MAX_VALUE),
  /** The number of groups that store the shards; 0 leaves it to the database. */
  SHARD_GROUPS(0, 0, ShardMap.MAX_SHARDS),
  /** The requests a second with which a node attracts the leader of a group; 0 turns that off. */
  SHARD_FOLLOW_REQUESTS(100, 0, Integer.MAX_VALUE);

  private final int standard;
  private final int min;
  private final int max;

  ShardSetting(int standard, int min, int max) {
    this.standard = standard;
    this.min = min;
    this.max = max;
  }

  /** The setting of a name; 42704 if there is none. */
  public static ShardSetting named(String name) {
    return Stream.of(values())
        .filter(each -> each.label().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new DatabaseException(
                SqlState.UNDEFINED_OBJECT,
                "the database has no setting "
                    + name
                    + "; see sys.shard_settings, or use ALTER SYSTEM SET"));
  }

  /** Its name in SQL. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Its value among those that were set, by their labels; else its default. */
  public int in(Map<String, String> settings) {
    return settings.get(label()) instanceof String text ? parse(text) : standard;
  }

  /** A value as users write it. */
  public String text(int value) {
    if (this == SHARD_BALANCING) {
      return value == 0 ? "off" : "on";
    }
    return Integer.toString(value);
  }

  /** The value of a text; 22023 if it is invalid. */
  public int parse(String text) {
    if (this == SHARD_BALANCING) {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "on", "true" -> 1;
        case "off", "false" -> 0;
        default -> throw invalid(text, "on or off");
      };
    }
    long value = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    if (value < min || value > max) {
      throw invalid(text, "an integer from " + min + " to " + max);
    }
    return (int) value;
  }

  private DatabaseException invalid(String text, String wanted) {
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT, label() + " must be " + wanted + ", not " + text);
  }
}
