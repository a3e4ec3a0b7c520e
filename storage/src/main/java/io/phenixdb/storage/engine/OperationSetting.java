package io.phenixdb.storage.engine;

import java.math.BigDecimal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** A setting of {@link OperationOptions} by its user-facing name. */
public enum OperationSetting {
  ACCESS_EVENTS(When.AT_OPENING, "Whether it is recorded what transactions read."),
  ADAPTIVE_PLACEMENT(
      When.AT_ONCE,
      "Whether rows that are read often are put together, so that they stay in memory."),
  AUDIT(
      When.AT_OPENING, "Whether definitions, settings, backups and checks go to the audit trail."),
  BLOCK_CACHE_BYTES(
      When.AT_ONCE, "The most that blocks of tables take in memory; 0 means what others leave."),
  CHANGE_FEED(When.AT_OPENING, "Whether changed rows go to the change feed."),
  CHECKPOINT_LOG_BYTES(When.AT_ONCE, "Bytes of the log after which a checkpoint is made."),
  COMPACTION_BYTES_PER_SECOND(
      When.AT_ONCE, "The most that compaction reads and writes a second; 0 means no limit."),
  ENCRYPTION_KEY(When.AT_OPENING, "Where the master keys are that the database is encrypted with."),
  GPU(
      When.AT_OPENING,
      "Whether an NVIDIA card, if there is one, takes large exact searches and builds of indexes."),
  JOURNAL_KEEP_DAYS(
      When.AT_ONCE, "Days after which the change feed and the accesses are forgotten."),
  JOURNAL_MAX_BYTES(When.AT_ONCE, "Size beyond which the oldest days of the journal are deleted."),
  LEARN_FROM_READS(
      When.AT_OPENING,
      "Whether graphs that say so learn the probabilities of their edges from what is read."),
  LOG_ARCHIVE(
      When.AT_OPENING,
      "Folder that log files are moved to instead of being deleted; empty for none."),
  REMOTE_CACHE_BYTES(
      When.AT_ONCE,
      "The most that the disk keeps of what was read from object stores; 0 means nothing."),
  REMOTE_PRICE_PER_GIB(When.AT_ONCE, "What a GiB in an object store costs a month, for sys.tiers."),
  S3_ENDPOINT(
      When.AT_ONCE,
      "Address of a service that speaks S3's protocol; empty for what the environment says."),
  S3_PATH_STYLE(
      When.AT_ONCE, "Whether buckets are named in the path of addresses: on, off, or auto."),
  S3_REGION(When.AT_ONCE, "Region of the buckets; empty for what the environment says."),
  S3_TIMEOUT_SECONDS(When.AT_ONCE, "Seconds that one request to an object store may take.");

  /** When a new value is in force. */
  private enum When {
    AT_ONCE,
    AT_OPENING
  }

  private final When when;
  private final String description;

  OperationSetting(When when, String description) {
    this.when = when;
    this.description = description;
  }

  /**
   * The setting of a name.
   *
   * @throws IllegalArgumentException naming those that exist
   */
  public static OperationSetting named(String name) {
    for (OperationSetting setting : values()) {
      if (setting.label().equals(name)) {
        return setting;
      }
    }
    throw new IllegalArgumentException(
        "there is no setting \""
            + name
            + "\"; the settings are "
            + Arrays.stream(values())
                .map(OperationSetting::label)
                .collect(Collectors.joining(", ")));
  }

  /** Its name in files and statements. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** What it is, in one sentence. */
  public String description() {
    return description;
  }

  /** Whether the main database applies it for its whole server, so that no other inherits it. */
  public boolean isOfServer() {
    return this == AUDIT || this == ENCRYPTION_KEY;
  }

  /** Whether an open database follows a change; else the next opening does. */
  public boolean atOnce() {
    return when == When.AT_ONCE;
  }

  /** Its value in options, as {@link #set} takes it. */
  public String get(OperationOptions options) {
    return switch (this) {
      case ACCESS_EVENTS -> word(options.journal().accesses());
      case ADAPTIVE_PLACEMENT -> word(options.adaptivePlacement());
      case AUDIT -> word(options.journal().audit());
      case BLOCK_CACHE_BYTES -> Long.toString(options.blockCacheBytes());
      case CHANGE_FEED -> word(options.journal().changes());
      case CHECKPOINT_LOG_BYTES -> Long.toString(options.checkpointLogBytes());
      case COMPACTION_BYTES_PER_SECOND -> Long.toString(options.compactionBytesPerSecond());
      case ENCRYPTION_KEY -> options.encryptionKey();
      case GPU -> word(options.gpu());
      case JOURNAL_KEEP_DAYS -> Integer.toString(options.journal().keepDays());
      case JOURNAL_MAX_BYTES -> Long.toString(options.journal().maxBytes());
      case LEARN_FROM_READS -> word(options.learning());
      case LOG_ARCHIVE -> {
        Path archive = options.logArchive();
        yield archive == null ? "" : archive.toString();
      }
      case REMOTE_CACHE_BYTES -> Long.toString(options.remote().cacheBytes());
      case REMOTE_PRICE_PER_GIB -> options.remote().pricePerGib().toPlainString();
      case S3_ENDPOINT -> options.remote().endpoint();
      case S3_PATH_STYLE -> options.remote().pathStyle().name().toLowerCase(Locale.ROOT);
      case S3_REGION -> options.remote().region();
      case S3_TIMEOUT_SECONDS -> Integer.toString(options.remote().timeoutSeconds());
    };
  }

  /**
   * Options with another value.
   *
   * @param directory what a relative path starts from
   * @throws IllegalArgumentException when it is none
   * @throws io.phenixdb.storage.error.DatabaseException 22023 when it is out of bounds
   */
  public OperationOptions set(OperationOptions options, String text, Path directory) {
    Value value = new Value(label(), text, directory);
    return switch (this) {
      case ACCESS_EVENTS -> options.withJournal(options.journal().withAccesses(value.flag()));
      case ADAPTIVE_PLACEMENT -> options.withAdaptivePlacement(value.flag());
      case AUDIT -> options.withJournal(options.journal().withAudit(value.flag()));
      case BLOCK_CACHE_BYTES -> options.withBlockCacheBytes(value.number());
      case CHANGE_FEED -> options.withJournal(options.journal().withChanges(value.flag()));
      case CHECKPOINT_LOG_BYTES -> options.withCheckpointLogBytes(value.number());
      case COMPACTION_BYTES_PER_SECOND -> options.withCompactionBytesPerSecond(value.number());
      case ENCRYPTION_KEY -> options.withEncryptionKey(value.keyStore());
      case GPU -> options.withGpu(value.flag());
      case JOURNAL_KEEP_DAYS ->
          options.withJournal(
              options.journal().withKeepDays((int) Math.min(Integer.MAX_VALUE, value.number())));
      case JOURNAL_MAX_BYTES -> options.withJournal(options.journal().withMaxBytes(value.number()));
      case LEARN_FROM_READS -> options.withLearning(value.flag());
      case LOG_ARCHIVE -> options.withLogArchive(value.text().isEmpty() ? null : value.folder());
      case REMOTE_CACHE_BYTES ->
          options.withRemote(options.remote().withCacheBytes(value.number()));
      case REMOTE_PRICE_PER_GIB ->
          options.withRemote(options.remote().withPricePerGib(value.decimal()));
      case S3_ENDPOINT -> options.withRemote(options.remote().withEndpoint(value.address()));
      case S3_PATH_STYLE -> options.withRemote(options.remote().withPathStyle(value.pathStyle()));
      case S3_REGION -> options.withRemote(options.remote().withRegion(value.text()));
      case S3_TIMEOUT_SECONDS ->
          options.withRemote(
              options
                  .remote()
                  .withTimeoutSeconds((int) Math.min(Integer.MAX_VALUE, value.number())));
    };
  }

  private static String word(boolean on) {
    return on ? "on" : "off";
  }

  /** A value as it was written. */
  private record Value(String name, String text, Path directory) {
    boolean flag() {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "on", "true" -> true;
        case "off", "false" -> false;
        default -> throw new IllegalArgumentException(name + " is \"" + text + "\", not on or off");
      };
    }

    long number() {
      try {
        return Long.parseLong(text);
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException(name + " is \"" + text + "\", not a whole number", e);
      }
    }

    BigDecimal decimal() {
      try {
        return new BigDecimal(text);
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException(name + " is \"" + text + "\", not a number", e);
      }
    }

    /** An address of HTTP, or nothing. */
    String address() {
      if (!text.isEmpty() && !text.matches("https?://[^/?#@\\s]+/?")) {
        throw new IllegalArgumentException(
            name + " is \"" + text + "\"; write an address such as https://storage.example.org");
      }
      return text;
    }

    RemoteOptions.PathStyle pathStyle() {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "auto" -> RemoteOptions.PathStyle.AUTO;
        default -> flag() ? RemoteOptions.PathStyle.ON : RemoteOptions.PathStyle.OFF;
      };
    }

    /** An address as it is, or the whole path of a file. */
    String keyStore() {
      return text.isEmpty() || text.matches("[A-Za-z][A-Za-z0-9+.-]+:.*")
          ? text
          : folder().toAbsolutePath().toString();
    }

    Path folder() {
      try {
        return directory.resolve(text).normalize();
      } catch (InvalidPathException e) {
        throw new IllegalArgumentException("\"" + text + "\" is no path: " + e.getReason(), e);
      }
    }
  }
}
