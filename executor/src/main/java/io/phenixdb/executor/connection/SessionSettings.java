package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.setting.ByteSizes;
import io.phenixdb.executor.setting.SessionDefaults;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.catalog.statistics.Perturbation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one session: its own values from SET, or else the defaults. Confined to the
 * session.
 */
final class SessionSettings {
  private final SessionDefaults defaults;

  /** The application settings that the session's token fixes. */
  private final Map<String, String> pinned;

  private final TreeMap<String, String> own = new TreeMap<>();

  /** The changed defaults as the session found them, and as ALTER SYSTEM has set them since. */
  private final Map<String, String> inherited;

  /** The announcements of defaults that the session has taken up. */
  private Map<String, Long> followed;

  private ZoneId zone = ZoneId.systemDefault();
  private DateOrder dateOrder = DateStyle.DEFAULT.order();
  private long statementTimeoutMillis;
  private long lockTimeoutMillis;
  private long idleTransactionLimitMillis;
  private long transactionLimitMillis;
  private long slowStatementMillis;
  private long workMemoryBytes;
  private int threads;
  private OptimizerSettings optimizer = OptimizerSettings.DEFAULT;
  private long temporaryFileLimitBytes;

  SessionSettings(SessionDefaults defaults, Map<String, String> pinned) {
    this.pinned = pinned;
    own.putAll(pinned);
    this.defaults = defaults;
    followed = defaults.announcements();
    inherited = new HashMap<>(defaults.changed());
    readAll();
  }

  /** The value as SHOW prints it. */
  String get(SettingDefinition setting) {
    String value = own.get(setting.name());
    return value == null ? defaultOf(setting) : value;
  }

  /** The value that holds where the session has none of its own. */
  String defaultOf(SettingDefinition setting) {
    String value = inherited.get(setting.name());
    return value == null ? defaults.standard(setting) : value;
  }

  /** A copy of all that the session has SET. */
  Map<String, String> own() {
    return new TreeMap<>(own);
  }

  /** The value that the session has SET, or null. */
  @Nullable String own(String name) {
    return own.get(name);
  }

  /**
   * Changes a setting, or resets it.
   *
   * @param canonicalValue null for the default
   */
  void set(SettingDefinition setting, @Nullable String canonicalValue) {
    if (pinned.get(setting.name()) instanceof String value) {
      if (canonicalValue != null && !canonicalValue.equals(value)) {
        throw new DatabaseException(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "permission denied: the token fixes the value of " + setting.name());
      }
    } else if (canonicalValue == null) {
      own.remove(setting.name());
    } else {
      own.put(setting.name(), canonicalValue);
    }
    read(setting);
  }

  /** Takes up what has changed for all sessions; whether anything has. */
  boolean follow() {
    Map<String, Long> announced = defaults.announcements();
    if (announced == followed) {
      return false;
    }
    announced.forEach((name, count) -> {
      if (!count.equals(followed.get(name))) {
        inherited.compute(name, (_, _) -> defaults.changed().get(name));
      }
    });
    followed = announced;
    readAll();
    return true;
  }

  private void readAll() {
    SettingDefinition.all().values().forEach(this::read);
  }

  private void read(SettingDefinition setting) {
    switch (setting.name()) {
      case SettingDefinition.TIME_ZONE -> zone = ZoneId.of(get(setting));
      case SettingDefinition.DATE_STYLE -> dateOrder = DateStyle.DEFAULT.with(get(setting)).order();
      case SettingDefinition.STATEMENT_TIMEOUT ->
          statementTimeoutMillis = Long.parseLong(get(setting));
      case SettingDefinition.LOCK_TIMEOUT -> lockTimeoutMillis = Long.parseLong(get(setting));
      case SettingDefinition.TRANSACTION_TIMEOUT ->
          transactionLimitMillis = Long.parseLong(get(setting));
      case SettingDefinition.IDLE_TRANSACTION_TIMEOUT ->
          idleTransactionLimitMillis = Long.parseLong(get(setting));
      case SettingDefinition.LOG_MIN_DURATION -> slowStatementMillis = Long.parseLong(get(setting));
      case SettingDefinition.WORK_MEM -> workMemoryBytes = ByteSizes.parse(get(setting));
      case SettingDefinition.MAX_PARALLEL_WORKERS -> threads = Integer.parseInt(get(setting));
      case SettingDefinition.ENABLE_REWRITES,
          SettingDefinition.VERIFICATION,
          SettingDefinition.VERIFICATION_SEED ->
          optimizer =
              new OptimizerSettings(
                  isOn(SettingDefinition.ENABLE_REWRITES),
                  isOn(SettingDefinition.VERIFICATION),
                  new Perturbation(
                      Long.parseLong(
                          get(SettingDefinition.of(SettingDefinition.VERIFICATION_SEED)))));
      case SettingDefinition.TEMP_FILE_LIMIT ->
          temporaryFileLimitBytes = ByteSizes.parse(get(setting));
      default -> {}
    }
  }

  private boolean isOn(String name) {
    return get(SettingDefinition.of(name)).equals("on");
  }

  OptimizerSettings optimizer() {
    return optimizer;
  }

  DateOrder dateOrder() {
    return dateOrder;
  }

  ZoneId zone() {
    return zone;
  }

  /** What one operator may hold: the setting, or a quarter of what all statements may. */
  long workMemoryBytes(long databaseBytes) {
    return Math.max(
        StatementResources.MIN_WORK_MEMORY_BYTES,
        workMemoryBytes == 0 ? databaseBytes / 4 : workMemoryBytes);
  }

  /** Threads that may work for a statement: the setting, or as many as there are. */
  int parallelism(int poolThreads) {
    return Math.max(1, threads == 0 ? poolThreads : Math.min(threads, poolThreads));
  }

  long temporaryFileLimitBytes() {
    return temporaryFileLimitBytes;
  }

  /** Negative means that no statement is slow. */
  long slowStatementMillis() {
    return slowStatementMillis;
  }

  /** How long an open transaction may be idle; 0 means any time. */
  long idleTransactionLimitMillis() {
    return idleTransactionLimitMillis;
  }

  long transactionLimitMillis() {
    return transactionLimitMillis;
  }

  /** 0 means no limit. */
  long statementTimeoutMillis() {
    return statementTimeoutMillis;
  }

  /** How long a statement waits for a locked row; 0 means no limit. */
  long lockTimeoutMillis() {
    return lockTimeoutMillis;
  }

  /** How dates and times are read. */
  DatetimeInput datetimeInput(Clock clock, boolean standardSign) {
    return new DatetimeInput(zone(), dateOrder(), clock, standardSign);
  }
}
