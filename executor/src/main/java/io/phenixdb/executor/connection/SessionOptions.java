package io.phenixdb.executor.connection;

import io.phenixdb.executor.setting.IsolationNames;
import io.phenixdb.executor.setting.SearchPath;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.value.DateStyle;
import io.phenixdb.executor.value.IntervalStyle;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What SET, RESET and SHOW do in a session, whichever part of it a setting belongs to. Confined to
 * the session.
 */
final class SessionOptions {
  private final EmbeddedSession session;
  private final SessionServices services;
  private final SessionSettings settings;
  private final TransactionScope transactions;
  private final StatementPreparer preparer;
  private boolean ownDurability;
  private boolean posixOffsets;

  SessionOptions(
      EmbeddedSession session,
      SessionServices services,
      SessionSettings settings,
      TransactionScope transactions,
      StatementPreparer preparer) {
    this.session = session;
    this.services = services;
    this.settings = settings;
    this.transactions = transactions;
    this.preparer = preparer;
  }

  /** Begins with what holds for all sessions. How transactions begin is taken over just once. */
  void begin() {
    for (String name :
        List.of(
            SettingDefinition.DEFAULT_TRANSACTION_ISOLATION,
            SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY)) {
      if (services.defaults().changed().containsKey(name)) {
        apply(SettingDefinition.of(name), null);
      }
    }
    takeUp();
  }

  /** Takes up what has changed for all sessions since the last statement. */
  void follow() {
    if (settings.follow()) {
      takeUp();
    }
  }

  private void takeUp() {
    if (!ownDurability) {
      setDurability(defaultOf(SettingDefinition.of(SettingDefinition.SYNCHRONOUS_COMMIT)));
    }
    session.showSettings();
  }

  String get(String name) {
    // The PostgreSQL port asks for several settings after each statement, by their exact names.
    SettingDefinition exact = SettingDefinition.all().get(name);
    if (exact != null) {
      return get(exact);
    }
    SystemSetting ofSystem = systemOnly(name);
    if (ofSystem != null) {
      return ofSystem.current().get();
    }
    SettingDefinition setting = SettingDefinition.of(name);
    if (SettingDefinition.isOfApplication(setting.name()) && settings.own(setting) == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "the setting '" + name + "' has no value; SET " + name + " = '...' gives it one");
    }
    return get(setting);
  }

  private String get(SettingDefinition setting) {
    return switch (setting.name()) {
      case SettingDefinition.SEARCH_PATH -> session.schemas().pathText();
      case SettingDefinition.AUTOCOMMIT -> onOff(session.autoCommit());
      case SettingDefinition.TRANSACTION_ISOLATION -> IsolationNames.text(session.isolation());
      case SettingDefinition.DEFAULT_TRANSACTION_ISOLATION ->
          IsolationNames.text(transactions.defaultIsolation());
      case SettingDefinition.TRANSACTION_READ_ONLY ->
          onOff(session.readOnly() || !services.engine().mayWrite());
      case SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY -> onOff(transactions.defaultReadOnly());
      case SettingDefinition.SYNCHRONOUS_COMMIT -> synchronousCommit();
      case SettingDefinition.TIME_ZONE ->
          posixOffsets ? TimeZones.toPostgres(settings.zone()) : settings.get(setting);
      case SettingDefinition.INTERVAL_STYLE ->
          Objects.requireNonNullElse(settings.own(setting), defaultOf(setting));
      default -> settings.get(setting);
    };
  }

  void set(String name, String value) {
    SettingDefinition setting = own(name);
    String complete =
        switch (setting.name()) {
          case SettingDefinition.TIME_ZONE -> posixOffsets ? TimeZones.fromPostgres(value) : value;
          // A format alone keeps the field order, and an order alone keeps the format.
          case SettingDefinition.DATE_STYLE ->
              DateStyle.DEFAULT.with(settings.get(setting)).with(value).toString();
          default -> value;
        };
    apply(setting, setting.canonical().apply(complete));
  }

  /** Follows PostgreSQL in the offsets of the setting timezone and in the default intervalstyle. */
  void usePosixOffsets() {
    posixOffsets = true;
  }

  void reset(String name) {
    apply(own(name), null);
  }

  /** What puts a setting back to how it is now. */
  Runnable restorer(String name) {
    if (name.equals(SettingDefinition.ROLE)) {
      String role = session.role();
      return () -> session.setRole(role);
    }
    SettingDefinition setting = own(name);
    String value =
        switch (setting.name()) {
          case SettingDefinition.SYNCHRONOUS_COMMIT -> ownDurability ? get(name) : null;
          case SettingDefinition.SEARCH_PATH,
              SettingDefinition.AUTOCOMMIT,
              SettingDefinition.DEFAULT_TRANSACTION_ISOLATION,
              SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY ->
              get(name);
          default -> settings.own(setting);
        };
    return switch (setting.name()) {
      // They end with the transaction by themselves, or not before the session.
      case SettingDefinition.TRANSACTION_ISOLATION,
          SettingDefinition.TRANSACTION_READ_ONLY,
          SettingDefinition.ENABLE_EXTERNAL_ACCESS ->
          () -> {};
      default -> () -> apply(setting, value);
    };
  }

  /** The value in force of a setting or of the role; empty for one without. */
  String valueOf(String name) {
    if (name.equals(SettingDefinition.ROLE)) {
      return session.role();
    }
    boolean none =
        SettingDefinition.isOfApplication(name) && settings.own(SettingDefinition.of(name)) == null;
    return none ? "" : get(name);
  }

  /** The settings that another session needs to behave as this one does between transactions. */
  Map<String, String> chosen() {
    Map<String, String> chosen = settings.own();
    for (String name :
        List.of(
            SettingDefinition.SEARCH_PATH,
            SettingDefinition.AUTOCOMMIT,
            SettingDefinition.DEFAULT_TRANSACTION_ISOLATION,
            SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY)) {
      chosen.put(name, get(name));
    }
    if (ownDurability) {
      chosen.put(SettingDefinition.SYNCHRONOUS_COMMIT, synchronousCommit());
    }
    return chosen;
  }

  /** Sets one of the values that {@link #chosen} gave in another session. */
  void adopt(String name, String canonical) {
    apply(own(name), canonical);
  }

  /** Whether PREPARE has named a statement. */
  boolean hasNamedStatements() {
    return !preparer.namedStatements().isEmpty();
  }

  /** Changes a setting or the role; null for the default. */
  void change(String name, @Nullable String value) {
    if (name.equals(SettingDefinition.ROLE)) {
      session.setRole(value == null || value.equals("none") ? null : value);
    } else if (value == null) {
      reset(name);
    } else {
      set(name, value);
    }
  }

  /** Resets what differs from its default, but for the transaction that is open. */
  void resetAll() {
    settings.forgetThoseOfApplications();
    for (SettingDefinition setting : SettingDefinition.all().values()) {
      boolean stays =
          switch (setting.name()) {
            case SettingDefinition.AUTOCOMMIT,
                SettingDefinition.TRANSACTION_ISOLATION,
                SettingDefinition.TRANSACTION_READ_ONLY,
                SettingDefinition.ENABLE_EXTERNAL_ACCESS ->
                true;
            default -> false;
          };
      if (!stays && !get(setting.name()).equals(defaultOf(setting))) {
        apply(setting, null);
      }
    }
  }

  private String defaultOf(SettingDefinition setting) {
    if (posixOffsets && setting.name().equals(SettingDefinition.DEFAULT_TRANSACTION_ISOLATION)) {
      return "read committed";
    }
    return posixOffsets && setting.name().equals(SettingDefinition.INTERVAL_STYLE)
        ? IntervalStyle.POSTGRES.settingValue()
        : services.defaults().get(setting);
  }

  /** A setting that no session has of its own, or null. */
  private @Nullable SystemSetting systemOnly(String name) {
    return SettingDefinition.exists(name) ? null : services.settings().find(name);
  }

  private SettingDefinition own(String name) {
    if (systemOnly(name) != null) {
      throw new DatabaseException(
          SqlState.CANNOT_CHANGE_SETTING,
          name + " holds for all sessions: a superuser changes it with ALTER SYSTEM SET");
    }
    return SettingDefinition.of(name);
  }

  /**
   * Puts a value in force.
   *
   * @param canonical null for the default
   */
  private void apply(SettingDefinition setting, @Nullable String canonical) {
    String value = canonical == null ? defaultOf(setting) : canonical;
    switch (setting.name()) {
      case SettingDefinition.SEARCH_PATH -> setSearchPath(SearchPath.parse(value));
      case SettingDefinition.AUTOCOMMIT -> session.setAutoCommit(value.equals("on"));
      case SettingDefinition.REPLICATION_ROLE ->
          session.locked(() -> {
            boolean unchecked = value.equals(SettingDefinition.REPLICA);
            if (unchecked
                && (!session.roles().isSuperuser() || session.identity().limits().isNarrowed())) {
              throw new DatabaseException(
                  SqlState.INSUFFICIENT_PRIVILEGE,
                  "only a superuser may leave foreign keys unchecked");
            }
            transactions.setForeignKeys(!unchecked);
            settings.set(setting, canonical);
          });
      case SettingDefinition.ENABLE_EXTERNAL_ACCESS ->
          session.locked(() -> {
            if (value.equals("off")) {
              preparer.endExternalAccess();
            } else if (get(setting.name()).equals("off")) {
              throw new DatabaseException(
                  SqlState.CANNOT_CHANGE_SETTING,
                  setting.name() + " stays off until the session ends; connect again");
            }
            settings.set(setting, canonical);
          });
      case SettingDefinition.READ_CONSISTENCY ->
          session.locked(() -> {
            transactions.setLatest(value.equals(SettingDefinition.LINEARIZABLE));
            settings.set(setting, canonical);
          });
      case SettingDefinition.MAX_STALENESS ->
          session.locked(() -> {
            transactions.setStaleMillis(Long.parseLong(value));
            settings.set(setting, canonical);
          });
      case SettingDefinition.REQUIRE_LEADER -> {
        session.leader().set(value.equals("on"));
        session.locked(() -> settings.set(setting, canonical));
      }
      case SettingDefinition.TRANSACTION_ISOLATION ->
          session.setIsolation(IsolationNames.parse(value), false);
      case SettingDefinition.DEFAULT_TRANSACTION_ISOLATION ->
          session.setIsolation(IsolationNames.parse(value), true);
      case SettingDefinition.TRANSACTION_READ_ONLY -> session.setReadOnly(value.equals("on"));
      case SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY ->
          session.setReadOnly(value.equals("on"), true);
      case SettingDefinition.SYNCHRONOUS_COMMIT ->
          session.locked(() -> {
            ownDurability = canonical != null;
            setDurability(value);
          });
      default ->
          session.locked(() -> {
            settings.set(setting, canonical);
            if (setting.name().equals(SettingDefinition.ENABLE_REWRITES)) {
              preparer.setRewrites(value.equals("on"));
            } else if (setting.name().equals(SettingDefinition.ROW_SECURITY)) {
              preparer.setRowSecurity(value.equals("on"));
            } else if (setting.name().equals(SettingDefinition.CATALOG_NAMES)) {
              preparer.setPostgresNames(value.equals(SettingDefinition.POSTGRESQL_NAMES));
            }
            session.showSettings();
          });
    }
  }

  /** PostgreSQL's clients may name a schema that they create later. */
  private void setSearchPath(SearchPath path) {
    session.locked(() ->
        session
            .schemas()
            .setPath(
                path,
                get(SettingDefinition.CATALOG_NAMES).equals(SettingDefinition.POSTGRESQL_NAMES)));
  }

  private void setDurability(String value) {
    Durability wanted =
        value.equals("default") ? null : Durability.valueOf(value.toUpperCase(Locale.ROOT));
    transactions.setDurability(wanted, services.durability());
  }

  private String synchronousCommit() {
    Durability wanted = transactions.durability();
    return (wanted == null ? services.durability() : wanted).name().toLowerCase(Locale.ROOT);
  }

  private static String onOff(boolean value) {
    return value ? "on" : "off";
  }
}
