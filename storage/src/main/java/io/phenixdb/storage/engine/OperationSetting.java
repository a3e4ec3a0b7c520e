package io.phenixdb.storage.engine;

import java.math.BigDecimal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A setting of {@link OperationOptions} by its user-facing name. */
public enum OperationSetting {
  ACCESS_EVENTS(
      When.AT_OPENING,
      "Whether it is recorded what transactions read.",
      options -> word(options.journal().accesses()),
      (options, value) -> options.withJournal(options.journal().withAccesses(value.flag()))),
  ADAPTIVE_PLACEMENT(
      When.AT_ONCE,
      "Whether rows that are read often are put together, so that they stay in memory.",
      options -> word(options.adaptivePlacement()),
      (options, value) -> options.withAdaptivePlacement(value.flag())),
  AUDIT(
      When.AT_OPENING,
      "Whether definitions, settings, backups and checks go to the audit trail.",
      options -> word(options.journal().audit()),
      (options, value) -> options.withJournal(options.journal().withAudit(value.flag()))),
  BLOCK_CACHE_BYTES(
      When.AT_ONCE,
      "The most that blocks of tables take in memory; 0 means what others leave.",
      options -> Long.toString(options.blockCacheBytes()),
      (options, value) -> options.withBlockCacheBytes(value.number())),
  CHANGE_FEED(
      When.AT_OPENING,
      "Whether changed rows go to the change feed.",
      options -> word(options.journal().changes()),
      (options, value) -> options.withJournal(options.journal().withChanges(value.flag()))),
  CHECKPOINT_LOG_BYTES(
      When.AT_ONCE,
      "Bytes of the log after which a checkpoint is made.",
      options -> Long.toString(options.checkpointLogBytes()),
      (options, value) -> options.withCheckpointLogBytes(value.number())),
  COMPACTION_BYTES_PER_SECOND(
      When.AT_ONCE,
      "The most that compaction reads and writes a second; 0 means no limit.",
      options -> Long.toString(options.compactionBytesPerSecond()),
      (options, value) -> options.withCompactionBytesPerSecond(value.number())),
  ENCRYPTION_KEY(
      When.AT_OPENING,
      "Where the master keys are that the database is encrypted with.",
      OperationOptions::encryptionKey,
      (options, value) -> options.withEncryptionKey(value.keyStore())),
  GPU(
      When.AT_OPENING,
      "Whether an NVIDIA card, if there is one, takes large exact searches and builds of indexes.",
      options -> word(options.gpu()),
      (options, value) -> options.withGpu(value.flag())),
  JOURNAL_KEEP_DAYS(
      When.AT_ONCE,
      "Days after which the change feed and the accesses are forgotten.",
      options -> Integer.toString(options.journal().keepDays()),
      (options, value) ->
          options.withJournal(
              options.journal().withKeepDays((int) Math.min(Integer.MAX_VALUE, value.number())))),
  JOURNAL_MAX_BYTES(
      When.AT_ONCE,
      "Size beyond which the oldest days of the journal are deleted.",
      options -> Long.toString(options.journal().maxBytes()),
      (options, value) -> options.withJournal(options.journal().withMaxBytes(value.number()))),
  LEARN_FROM_READS(
      When.AT_OPENING,
      "Whether graphs that say so learn the probabilities of their edges from what is read.",
      options -> word(options.learning()),
      (options, value) -> options.withLearning(value.flag())),
  LOG_ARCHIVE(
      When.AT_OPENING,
      "Folder that log files are moved to instead of being deleted; empty for none.",
      options -> {
        Path archive = options.logArchive();
        return archive == null ? "" : archive.toString();
      },
      (options, value) -> options.withLogArchive(value.text().isEmpty() ? null : value.folder())),
  REMOTE_CACHE_BYTES(
      When.AT_ONCE,
      "The most that the disk keeps of what was read from object stores; 0 means nothing.",
      options -> Long.toString(options.remote().cacheBytes()),
      (options, value) -> options.withRemote(options.remote().withCacheBytes(value.number()))),
  REMOTE_PRICE_PER_GIB(
      When.AT_ONCE,
      "What a GiB in an object store costs a month, for sys.tiers.",
      options -> options.remote().pricePerGib().toPlainString(),
      (options, value) -> options.withRemote(options.remote().withPricePerGib(value.decimal()))),
  S3_ENDPOINT(
      When.AT_ONCE,
      "Address of a service that speaks S3's protocol; empty for what the environment says.",
      options -> options.remote().endpoint(),
      (options, value) -> options.withRemote(options.remote().withEndpoint(value.address()))),
  S3_PATH_STYLE(
      When.AT_ONCE,
      "Whether buckets are named in the path of addresses: on, off, or auto.",
      options -> options.remote().pathStyle().name().toLowerCase(Locale.ROOT),
      (options, value) -> options.withRemote(options.remote().withPathStyle(value.pathStyle()))),
  S3_REGION(
      When.AT_ONCE,
      "Region of the buckets; empty for what the environment says.",
      options -> options.remote().region(),
      (options, value) -> options.withRemote(options.remote().withRegion(value.text()))),
  S3_TIMEOUT_SECONDS(
      When.AT_ONCE,
      "Seconds that one request to an object store may take.",
      options -> Integer.toString(options.remote().timeoutSeconds()),
      (options, value) ->
          options.withRemote(
              options
                  .remote()
                  .withTimeoutSeconds((int) Math.min(Integer.MAX_VALUE, value.number()))));

  /** When a new value is in force. */
  private enum When {
    AT_ONCE,
    AT_OPENING
  }

  /** Puts a value into options. */
  private interface Change {
    OperationOptions apply(OperationOptions options, Value value);
  }

  private final When when;
  private final String description;
  private final Function<OperationOptions, String> reader;
  private final Change change;

  OperationSetting(
      When when, String description, Function<OperationOptions, String> reader, Change change) {
    this.when = when;
    this.description = description;
    this.reader = reader;
    this.change = change;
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
    return reader.apply(options);
  }

  /**
   * Options with another value.
   *
   * @param directory what a relative path starts from
   * @throws IllegalArgumentException when it is none
   * @throws io.phenixdb.storage.error.DatabaseException 22023 when it is out of bounds
   */
  public OperationOptions set(OperationOptions options, String value, Path directory) {
    return change.apply(options, new Value(label(), value, directory));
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
