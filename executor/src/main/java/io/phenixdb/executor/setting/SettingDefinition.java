package io.phenixdb.executor.setting;

import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.executor.value.codec.IntervalStyle;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a setting for SET and SHOW. Immutable.
 *
 * @param name in lower case
 * @param defaultValue what RESET goes back to
 * @param description one sentence
 * @param canonical turns a value as written into the one that SHOW prints; raises 22023 when it is
 *     no good
 */
public record SettingDefinition(
    String name, String defaultValue, String description, UnaryOperator<String> canonical) {

  public static final String STATEMENT_TIMEOUT = "statement_timeout";
  public static final String LOCK_TIMEOUT = "lock_timeout";
  public static final String IDLE_TRANSACTION_TIMEOUT = "idle_in_transaction_session_timeout";
  public static final String TRANSACTION_TIMEOUT = "transaction_timeout";
  public static final String SYNCHRONOUS_COMMIT = "synchronous_commit";
  public static final String TIME_ZONE = "timezone";
  public static final String DATE_STYLE = "datestyle";
  public static final String INTERVAL_STYLE = "intervalstyle";
  public static final String BYTEA_OUTPUT = "bytea_output";

  /** The value of {@link #BYTEA_OUTPUT} that is not the default. */
  public static final String ESCAPE = "escape";

  public static final String CLIENT_ENCODING = "client_encoding";
  public static final String SEARCH_PATH = "search_path";
  public static final String CATALOG_NAMES = "catalog_names";

  /** What SET ROLE changes: SET knows it, though it is no setting. */
  public static final String ROLE = "role";

  /** The value of {@link #CATALOG_NAMES} for PostgreSQL's clients. */
  public static final String POSTGRESQL_NAMES = "postgresql";

  /** The value of {@link #REPLICATION_ROLE} without foreign keys. */
  public static final String REPLICA = "replica";

  /** The value of {@link #READ_CONSISTENCY} for which the other nodes are asked. */
  public static final String LINEARIZABLE = "linearizable";

  public static final String SESSION_AUTHORIZATION = "session_authorization";
  public static final String LOG_MIN_DURATION = "log_min_duration_statement";
  public static final String APPLICATION_NAME = "application_name";
  public static final String TRANSACTION_ISOLATION = "transaction_isolation";
  public static final String DEFAULT_TRANSACTION_ISOLATION = "default_transaction_isolation";
  public static final String TRANSACTION_DEFERRABLE = "transaction_deferrable";
  public static final String TRANSACTION_READ_ONLY = "transaction_read_only";
  public static final String DEFAULT_TRANSACTION_READ_ONLY = "default_transaction_read_only";
  public static final String AUTOCOMMIT = "autocommit";
  public static final String WORK_MEM = "work_mem";
  public static final String TEMP_FILE_LIMIT = "temp_file_limit";
  public static final String EMBED_LATER = "embed_later";
  public static final String IMPLICIT_LEARNING = "implicit_learning";
  public static final String LEARNING_CONTEXT = "learning_context";
  public static final String ROW_SECURITY = "row_security";
  public static final String CHECK_FUNCTION_BODIES = "check_function_bodies";
  public static final String ENABLE_REWRITES = "enable_rewrites";
  public static final String VERIFICATION = "verification";
  public static final String VERIFICATION_SEED = "verification_seed";
  public static final String EXACT_SEARCH = "exact_search";
  public static final String ENABLE_INDEXSCAN = "enable_indexscan";
  public static final String ENABLE_EXTERNAL_ACCESS = "enable_external_access";

  /** Whether statements may do more than read and change rows. */
  public static final String ENABLE_SIDE_EFFECTS = "enable_side_effects";

  public static final String MAX_PARALLEL_WORKERS = "max_parallel_workers";
  public static final String REQUIRE_LEADER = "require_leader";
  public static final String READ_CONSISTENCY = "read_consistency";
  public static final String FORWARD_TRANSACTIONS = "forward_transactions";
  public static final String MAX_STALENESS = "max_staleness";
  public static final String REPLICATION_ROLE = "session_replication_role";

  private static final Map<String, String> ALIASES =
      Map.of(
          "time_zone", TIME_ZONE,
          "time zone", TIME_ZONE,
          "schema", SEARCH_PATH,
          "current_schema", SEARCH_PATH,
          "names", CLIENT_ENCODING);

  private static final Set<String> WITH_SYSTEM_VALUE =
      Set.of(
          EXACT_SEARCH,
          STATEMENT_TIMEOUT,
          LOCK_TIMEOUT,
          IDLE_TRANSACTION_TIMEOUT,
          TRANSACTION_TIMEOUT,
          SYNCHRONOUS_COMMIT,
          TIME_ZONE,
          DATE_STYLE,
          LOG_MIN_DURATION,
          DEFAULT_TRANSACTION_ISOLATION,
          DEFAULT_TRANSACTION_READ_ONLY,
          WORK_MEM,
          TEMP_FILE_LIMIT,
          MAX_PARALLEL_WORKERS);

  private static final Map<String, SettingDefinition> ALL =
      definitions().collect(Collectors.toMap(SettingDefinition::name, setting -> setting));

  /** All settings by name, in no order. */
  public static Map<String, SettingDefinition> all() {
    return ALL;
  }

  /** The name that an alias stands for, or the name itself; in lower case. */
  public static String nameOf(String name) {
    String folded = name.toLowerCase(Locale.ROOT);
    return ALIASES.getOrDefault(folded, folded);
  }

  /** Whether there is a setting of this name or alias. */
  public static boolean exists(String name) {
    return ALL.containsKey(nameOf(name));
  }

  /** Whether ALTER SYSTEM gives it a value for the sessions that have none of their own. */
  public boolean hasSystemValue() {
    return WITH_SYSTEM_VALUE.contains(name);
  }

  /** Whether a name, with a dot in it, is free for applications: {@code app.user_id}. */
  public static boolean isOfApplication(String name) {
    return name.indexOf('.') > 0 && !ALL.containsKey(name);
  }

  /** A setting by its name or an alias, in any case; 42704 when there is none. */
  public static SettingDefinition of(String name) {
    String known = nameOf(name);
    SettingDefinition setting = isOfApplication(known) ? free(known, "", "") : ALL.get(known);
    if (setting == null) {
      throw unknown(name);
    }
    return setting;
  }

  /** The error 42704 for a name that has no value. */
  public static DatabaseException unknown(String name) {
    return new DatabaseException(
        SqlState.UNDEFINED_OBJECT,
        isOfApplication(nameOf(name))
            ? "the setting '" + name + "' has no value; SET " + name + " = '...' gives it one"
            : "there is no setting '" + name + "'; SHOW ALL lists those that exist");
  }

  private static Stream<SettingDefinition> definitions() {
    return Stream.of(
            ownSettings(),
            acceptedSettings(),
            IgnoredSettings.all(),
            FixedSettings.all(),
            ReportedSetting.all())
        .flatMap(settings -> settings);
  }

  private static Stream<SettingDefinition> ownSettings() {
    return Stream.of(
        new SettingDefinition(
            STATEMENT_TIMEOUT,
            "0",
            "Milliseconds after which a statement is cancelled; 0 means never.",
            value -> Long.toString(durationMillis(STATEMENT_TIMEOUT, value))),
        new SettingDefinition(
            LOCK_TIMEOUT,
            "0",
            "Milliseconds that a statement waits for a row locked by another transaction; 0 means"
                + " as long as it takes.",
            value -> Long.toString(durationMillis(LOCK_TIMEOUT, value))),
        new SettingDefinition(
            IDLE_TRANSACTION_TIMEOUT,
            "0",
            "Milliseconds that a transaction may be idle before its session is ended; 0 means any"
                + " time.",
            value -> Long.toString(durationMillis(IDLE_TRANSACTION_TIMEOUT, value))),
        new SettingDefinition(
            TRANSACTION_TIMEOUT,
            "0",
            "Milliseconds that a transaction may take before its session is ended; 0 means any time.",
            value -> Long.toString(durationMillis(TRANSACTION_TIMEOUT, value))),
        new SettingDefinition(
            LOG_MIN_DURATION,
            "1000",
            "Milliseconds from which on a statement is noted in sys.recent_statements; -1 for none.",
            value ->
                value.strip().equals("-1")
                    ? "-1"
                    : Long.toString(durationMillis(LOG_MIN_DURATION, value))),
        new SettingDefinition(
            SYNCHRONOUS_COMMIT,
            "default",
            "When a commit is acknowledged: on (on disk), group (on disk soon), off, or default"
                + " (as the database was opened).",
            SettingDefinition::synchronousCommit),
        new SettingDefinition(
            TIME_ZONE,
            ZoneId.systemDefault().getId(),
            "The zone in which timestamps with time zone are shown.",
            SettingDefinition::zone),
        new SettingDefinition(
            SEARCH_PATH,
            "main",
            "The schemas in which unqualified names are looked up; objects are created in the first.",
            v -> v),
        new SettingDefinition(
            CATALOG_NAMES,
            "standard",
            "What the catalog calls the default schema: standard (main) or postgresql (public).",
            SettingDefinition::catalogNames),
        new SettingDefinition(
            APPLICATION_NAME, "", "The client's name, shown in sys.sessions.", value -> value),
        new SettingDefinition(
            TRANSACTION_ISOLATION,
            "read committed",
            "The isolation level of the current transaction.",
            SettingDefinition::isolation),
        new SettingDefinition(
            DEFAULT_TRANSACTION_ISOLATION,
            "read committed",
            "The isolation level of new transactions.",
            SettingDefinition::isolation),
        new SettingDefinition(
            TRANSACTION_READ_ONLY,
            "off",
            "Whether the current transaction may not write.",
            bool(TRANSACTION_READ_ONLY)),
        new SettingDefinition(
            TRANSACTION_DEFERRABLE,
            "off",
            "Whether the current transaction began as DEFERRABLE. Read-only transactions never fail to serialize, so it has no effect.",
            bool(TRANSACTION_DEFERRABLE)),
        new SettingDefinition(
            DEFAULT_TRANSACTION_READ_ONLY,
            "off",
            "Whether new transactions may not write.",
            bool(DEFAULT_TRANSACTION_READ_ONLY)),
        new SettingDefinition(
            WORK_MEM,
            "0",
            "Memory that a sort, join or aggregate may take before it writes to temporary files;"
                + " 0 means a quarter of what all statements may.",
            value -> size(WORK_MEM, value, 64 << 10)),
        new SettingDefinition(
            TEMP_FILE_LIMIT,
            "256GB",
            "Disk space that the temporary files of one statement may take.",
            value -> size(TEMP_FILE_LIMIT, value, 0)),
        new SettingDefinition(
            EMBED_LATER,
            "on",
            "Whether EMBED_LATER leaves vectors to the background; off makes them at once.",
            bool(EMBED_LATER)),
        new SettingDefinition(
            IMPLICIT_LEARNING,
            "on",
            "Whether graphs with learned edges learn from the rows that the session reads.",
            bool(IMPLICIT_LEARNING)),
        free(
            LEARNING_CONTEXT,
            "",
            "The name within which reads are paired, such as a conversation."),
        new SettingDefinition(
            ENABLE_REWRITES,
            "on",
            "Whether the planner rewrites queries to run faster; off compares answers.",
            bool(ENABLE_REWRITES)),
        new SettingDefinition(
            VERIFICATION,
            "off",
            "Whether plans and batches are checked against what the planner claims of them.",
            bool(VERIFICATION)),
        new SettingDefinition(
            VERIFICATION_SEED,
            "0",
            "Any number but 0 turns verification on, and perturbs plans and their execution.",
            SettingDefinition::seed),
        new SettingDefinition(
            EXACT_SEARCH,
            "off",
            "Whether vector searches are exact; with nested, only those inside larger queries.",
            SettingDefinition::exactSearch),
        new SettingDefinition(
            ENABLE_INDEXSCAN,
            "on",
            "When off, vector searches are exact, as with pgvector. Other indexes are still used.",
            bool(ENABLE_INDEXSCAN)),
        new SettingDefinition(
            ENABLE_EXTERNAL_ACCESS,
            "on",
            "Whether statements may read and write files, backups and other stores; off stays off"
                + " until the session ends.",
            bool(ENABLE_EXTERNAL_ACCESS)),
        new SettingDefinition(
            ENABLE_SIDE_EFFECTS,
            "on",
            "Whether statements may do more than read and change rows; off refuses commands, and"
                + " functions that act on settings, sequences, locks or other sessions, until the session ends.",
            bool(ENABLE_SIDE_EFFECTS)),
        new SettingDefinition(
            MAX_PARALLEL_WORKERS,
            "0",
            "Threads that may work for one statement at a time; 0 means one a core, 1 that the"
                + " statement's own does it all.",
            SettingDefinition::threads),
        free(SESSION_AUTHORIZATION, "", "The session's user, which a superuser may change."),
        new SettingDefinition(
            REPLICATION_ROLE,
            "origin",
            "With replica foreign keys are not checked, for rows that were checked where they come"
                + " from; for superusers.",
            SettingDefinition::replicationRole),
        new SettingDefinition(
            READ_CONSISTENCY,
            "local",
            "What transactions on a node of a cluster see: local (what has reached the node) or"
                + " linearizable (every commit that was acknowledged before).",
            SettingDefinition::readConsistency),
        new SettingDefinition(
            FORWARD_TRANSACTIONS,
            "on",
            "With shards and write forwarding, whether transaction blocks run on the leader; off keeps them on the session's node.",
            bool(FORWARD_TRANSACTIONS)),
        new SettingDefinition(
            MAX_STALENESS,
            "0",
            "Milliseconds for which local reads on a node of a cluster may lack an acknowledged"
                + " commit; 0 means any time.",
            value -> Long.toString(durationMillis(MAX_STALENESS, value))),
        new SettingDefinition(
            REQUIRE_LEADER,
            "off",
            "Whether the session is refused everything once its node does not lead the cluster.",
            bool(REQUIRE_LEADER)),
        new SettingDefinition(
            AUTOCOMMIT, "on", "Whether each statement commits by itself.", bool(AUTOCOMMIT)));
  }

  /** What tools set on connecting: accepted where the only value that we have is asked for. */
  private static Stream<SettingDefinition> acceptedSettings() {
    return Stream.of(
        new SettingDefinition(
            CLIENT_ENCODING,
            "UTF8",
            "The encoding of texts on PostgreSQL's port and in scripts of the console.",
            SettingDefinition::encoding),
        accepted("server_encoding", "UTF8", "Always UTF8.", "utf8", "utf-8"),
        accepted("allow_system_table_mods", "off", "Always off.", "off", "false", "0"),
        accepted("standard_conforming_strings", "on", "Always on.", "on", "true", "1"),
        accepted(
            "default_text_search_config",
            "pg_catalog.english",
            "Always English.",
            "english",
            "pg_catalog.english"),
        accepted("plpgsql.check_asserts", "on", "Always on.", "on", "true", "1"),
        accepted("plpgsql.extra_errors", "none", "Always none.", "none"),
        accepted("integer_datetimes", "on", "Always on.", "on", "true", "1"),
        free("server_version", "15.0", "The release of PostgreSQL whose habits are followed."),
        free("server_version_num", "150000", "The same as a number."),
        free("max_index_keys", "32", "Columns that clients expect an index to have at most."),
        new SettingDefinition(
            DATE_STYLE,
            DateStyle.DEFAULT.toString(),
            "The format of dates, and the field order of ambiguous input.",
            value -> DateStyle.DEFAULT.with(value).toString()),
        new SettingDefinition(
            INTERVAL_STYLE,
            IntervalStyle.POSTGRES.settingValue(),
            "The format of intervals.",
            value -> IntervalStyle.of(value).settingValue()),
        free("extra_float_digits", "3", "Floating-point numbers are always shown exactly."),
        new SettingDefinition(
            BYTEA_OUTPUT,
            "hex",
            "The format of binary values: hex or escape.",
            SettingDefinition::byteaOutput),
        free(
            "client_min_messages",
            "notice",
            "The lowest level of notices that the client is sent."),
        new SettingDefinition(
            ROW_SECURITY,
            "on",
            "Whether policies filter rows; off makes a statement that they would filter fail.",
            bool(ROW_SECURITY)),
        new SettingDefinition(
            CHECK_FUNCTION_BODIES,
            "on",
            "Whether the triggers and keys that a BEGIN ATOMIC body needs must exist when it is created.",
            bool(CHECK_FUNCTION_BODIES)),
        accepted(
            "max_identifier_length",
            "63",
            "The length to which clients cut the names that they make up.",
            "63"),
        accepted("lc_collate", "C", "Texts are ordered by their code points.", "c"),
        accepted(
            "lc_ctype", "C.UTF-8", "Letters of all scripts have upper and lower case.", "c.utf-8"),
        accepted("lc_monetary", "C", "Always C.", "c", "posix"),
        accepted("lc_numeric", "C", "Always C.", "c", "posix"),
        accepted("lc_time", "C", "Always C.", "c", "posix"),
        free("lc_messages", "C", "Messages are always in English."),
        accepted("password_encryption", "scram-sha-256", "Always scram-sha-256.", "scram-sha-256"));
  }

  static SettingDefinition accepted(
      String name, String value, String description, String... spellings) {
    List<String> allowed = List.of(spellings);
    return new SettingDefinition(
        name,
        value,
        description,
        given -> {
          if (!allowed.contains(given.toLowerCase(Locale.ROOT))) {
            throw invalid(name, given, value);
          }
          return value;
        });
  }

  private static SettingDefinition free(String name, String value, String description) {
    return new SettingDefinition(name, value, description, given -> given);
  }

  /** The parser hands ON over as a boolean, so the spellings of booleans are taken too. */
  private static String byteaOutput(String given) {
    String value = given.toLowerCase(Locale.ROOT);
    if (!value.equals("hex") && !value.equals(ESCAPE)) {
      throw invalid(BYTEA_OUTPUT, given, "hex, escape");
    }
    return value;
  }

  private static String synchronousCommit(String given) {
    String folded = given.toLowerCase(Locale.ROOT);
    return switch (folded) {
      case "on", "true", "yes", "1" -> "on";
      case "off", "false", "no", "0" -> "off";
      case "group", "default" -> folded;
      default -> throw invalid(SYNCHRONOUS_COMMIT, given, "on, group, off, default");
    };
  }

  private static String replicationRole(String given) {
    String folded = given.toLowerCase(Locale.ROOT);
    return switch (folded) {
      case "origin", "local", REPLICA -> folded;
      default -> throw invalid(REPLICATION_ROLE, given, "origin, replica, local");
    };
  }

  private static String readConsistency(String given) {
    String folded = given.toLowerCase(Locale.ROOT);
    if (!folded.equals("local") && !folded.equals(LINEARIZABLE)) {
      throw invalid(READ_CONSISTENCY, given, "local, linearizable");
    }
    return folded;
  }

  private static String catalogNames(String given) {
    String folded = given.toLowerCase(Locale.ROOT);
    if (!folded.equals("standard") && !folded.equals(POSTGRESQL_NAMES)) {
      throw invalid(CATALOG_NAMES, given, "standard, postgresql");
    }
    return folded;
  }

  static UnaryOperator<String> bool(String name) {
    return given -> {
      if (onOrOff(given) instanceof String value) {
        return value;
      }
      throw invalid(name, given, "on, off");
    };
  }

  private static String exactSearch(String given) {
    if (given.equalsIgnoreCase("nested")) {
      return "nested";
    }
    if (onOrOff(given) instanceof String value) {
      return value;
    }
    throw invalid(EXACT_SEARCH, given, "on, off, nested");
  }

  /** A Boolean as SHOW prints it; null for any other value. */
  static @Nullable String onOrOff(String given) {
    return switch (given.toLowerCase(Locale.ROOT)) {
      case "on", "true", "yes", "1" -> "on";
      case "off", "false", "no", "0" -> "off";
      default -> null;
    };
  }

  private static String zone(String given) {
    ZoneId zone =
        given.equalsIgnoreCase("local") ? ZoneId.systemDefault() : TimeZones.ofSession(given);
    if (zone == null) {
      throw invalid(TIME_ZONE, given, "a zone such as Europe/Berlin or UTC");
    }
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  private static String encoding(String given) {
    PostgresEncoding encoding = PostgresEncoding.ofClient(given);
    if (encoding == null) {
      throw invalid(CLIENT_ENCODING, given, "an encoding such as UTF8, LATIN1 or WIN1252");
    }
    return encoding.name();
  }

  private static String isolation(String given) {
    return IsolationNames.text(IsolationNames.parse(given));
  }

  private static String seed(String given) {
    try {
      return Long.toString(Long.parseLong(given.trim()));
    } catch (NumberFormatException e) {
      throw invalid(VERIFICATION_SEED, given, "an integer");
    }
  }

  private static String threads(String given) {
    try {
      int threads = Integer.parseInt(given.trim());
      if (threads >= 0 && threads <= 1024) {
        return Integer.toString(threads);
      }
    } catch (NumberFormatException e) {
      // as for a number out of range
    }
    throw invalid(MAX_PARALLEL_WORKERS, given, "a number from 0 to 1024");
  }

  private static String size(String name, String given, long minBytes) {
    String allowed = "a size such as 64MB or 2GB, at least " + ByteSizes.format(minBytes);
    try {
      long bytes = ByteSizes.parse(given);
      if (bytes != 0 && bytes < minBytes) {
        throw invalid(name, given, allowed);
      }
      return ByteSizes.format(bytes);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw invalid(name, given, allowed);
    }
  }

  /** Milliseconds of a number with an optional unit: ms (the default), s, min, h. */
  static long durationMillis(String name, String given) {
    String text = given.trim().toLowerCase(Locale.ROOT);
    int digits = 0;
    while (digits < text.length() && Character.isDigit(text.charAt(digits))) {
      digits++;
    }
    @Nullable Long factor =
        switch (text.substring(digits).trim()) {
          case "", "ms" -> 1L;
          case "s" -> 1_000L;
          case "min" -> 60_000L;
          case "h" -> 3_600_000L;
          case "d" -> digits < 12 ? 86_400_000L : null;
          default -> null;
        };
    if (digits == 0 || digits > 12 || factor == null) {
      throw invalid(name, given, "milliseconds, or a number with ms, s, min, h or d");
    }
    return Math.multiplyExact(Long.parseLong(text.substring(0, digits)), factor);
  }

  private static DatabaseException invalid(String name, String given, String allowed) {
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT,
        "setting " + name + " cannot be '" + given + "'; allowed: " + allowed);
  }

  /**
   * Whether, under a session's settings, the leading minus of an interval applies to all its
   * fields.
   */
  public static boolean hasStandardSign(UnaryOperator<String> settings) {
    return IntervalStyle.of(settings.apply(INTERVAL_STYLE)) == IntervalStyle.SQL_STANDARD;
  }
}
