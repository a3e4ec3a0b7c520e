package io.phenixdb.executor.connection;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.setting.IsolationNames;
import io.phenixdb.executor.setting.ReportedSetting;
import io.phenixdb.executor.setting.SearchPath;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.Timeouts;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.planner.catalog.context.ExactSearch;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements SET, RESET and SHOW for all settings of a session. Confined to the session. */
final class SessionOptions {
  private static final System.Logger LOG = System.getLogger(SessionOptions.class.getName());

  /** The settings that describe one session or transaction, and that a role cannot have. */
  private static final Set<String> NOT_OF_ROLES =
      Set.of(
          SettingDefinition.SESSION_AUTHORIZATION,
          SettingDefinition.AUTOCOMMIT,
          SettingDefinition.TRANSACTION_ISOLATION,
          SettingDefinition.TRANSACTION_READ_ONLY,
          SettingDefinition.CATALOG_NAMES,
          SettingDefinition.REPLICATION_ROLE);

  private final TransactionModes modes;
  private final SessionRole role;
  private final SessionSchemas schemas;

  /** Is told whether nothing but a setting of an application has changed. */
  private final Consumer<Boolean> onChange;

  private final SessionServices services;
  private final SessionSettings settings;
  private final TransactionScope transactions;
  private final StatementPreparer preparer;

  /** What ALTER ROLE had set for the user when the session began. RESET returns to these. */
  private final Map<String, String> ofRole = new LinkedHashMap<>();

  private boolean ownDurability;

  SessionOptions(
      SessionServices services,
      SessionSettings settings,
      StatementPreparer preparer,
      TransactionModes modes,
      SessionRole role,
      SessionSchemas schemas,
      Consumer<Boolean> onChange) {
    this.modes = modes;
    this.role = role;
    this.schemas = schemas;
    this.onChange = onChange;
    this.services = services;
    this.settings = settings;
    this.transactions = modes.transactions();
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
    ofRole.putAll(
        services
            .engine()
            .catalog()
            .access()
            .optionsOf(role.user())
            .settingsIn(services.databaseName()));
    ofRole.keySet().removeAll(modes.gate().token().identity().limits().settings().keySet());
    ofRole.keySet().forEach(this::setAsOfRole);
  }

  /** A value that no longer fits, such as a dropped role, must not keep the user out. */
  private void setAsOfRole(String name) {
    String value = requireNonNull(ofRole.get(name));
    try {
      if (name.equals(SettingDefinition.SEARCH_PATH)) {
        modes.gate().locked(() -> schemas.setPath(SearchPath.parse(value)));
      } else {
        change(name, value);
      }
    } catch (DatabaseException invalid) {
      LOG.log(
          System.Logger.Level.WARNING,
          "the setting {0} of role {1} is ignored: {2}",
          name,
          role.user(),
          invalid.getMessage());
    }
  }

  /** Whether the user's role has a value for a setting. */
  boolean isOfRole(String name) {
    return ofRole.containsKey(name);
  }

  /**
   * Checks that the sessions of a role can begin with a setting, and with a value unless that is
   * null.
   */
  void requireInitial(String name, @Nullable String value) {
    if (NOT_OF_ROLES.contains(name)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "a role cannot have a value for " + name + "; use SET");
    }
    if (!name.equals(SettingDefinition.ROLE)) {
      SettingDefinition setting = own(name);
      var _ = value == null ? null : canonical(setting, value);
    }
  }

  /** Takes up what has changed for all sessions since the last statement. */
  void follow() {
    if (settings.follow()) {
      takeUp();
    }
  }

  private void styleDates(String style) {
    preparer.setStyledDates(DateStyle.DEFAULT.with(style).format() != DateStyle.Format.ISO);
  }

  private void chooseExactSearch() {
    preparer.setExactSearch(
        get(SettingDefinition.ENABLE_INDEXSCAN).equals("off")
            ? ExactSearch.ON
            : ExactSearch.valueOf(get(SettingDefinition.EXACT_SEARCH).toUpperCase(Locale.ROOT)));
  }

  private void takeUp() {
    preparer.setOptimizer(settings.optimizer());
    styleDates(get(SettingDefinition.DATE_STYLE));
    chooseExactSearch();
    if (!ownDurability) {
      setDurability(settings.defaultOf(SettingDefinition.of(SettingDefinition.SYNCHRONOUS_COMMIT)));
    }
    onChange.accept(false);
  }

  /** The value of a setting as SHOW prints it; 42704 if it has none. */
  String get(String name) {
    if (find(name) instanceof String value) {
      return value;
    }
    throw SettingDefinition.unknown(name);
  }

  /** The same, but null for an unknown name or an application's setting without a value. */
  @Nullable String find(String name) {
    String known = SettingDefinition.nameOf(name);
    if (SettingDefinition.all().get(known) instanceof SettingDefinition setting) {
      return get(setting);
    } else if (settings.own(known) instanceof String ofApplication) {
      return ofApplication;
    } else if (!(services.systemSetting(known) instanceof SystemSetting ofSystem)) {
      return null;
    } else if (known.equals("port")
        && modes.gate().status().socket() instanceof ClientSocket socket) {
      return Integer.toString(socket.server().getPort());
    } else {
      return ofSystem.current().get();
    }
  }

  private String get(SettingDefinition setting) {
    if (ReportedSetting.named(setting.name()) instanceof ReportedSetting reported) {
      return new ServerFacts(services, modes.gate().status().socket(), mayReadAllSettings())
          .value(reported);
    }
    return switch (setting.name()) {
      case SettingDefinition.SEARCH_PATH ->
          schemas.pathText(
              get(SettingDefinition.CATALOG_NAMES).equals(SettingDefinition.POSTGRESQL_NAMES));
      case SettingDefinition.SESSION_AUTHORIZATION -> role.shown(role.user());
      case SettingDefinition.AUTOCOMMIT -> onOff(transactions.autoCommit());
      case SettingDefinition.TRANSACTION_ISOLATION -> IsolationNames.text(transactions.isolation());
      case SettingDefinition.DEFAULT_TRANSACTION_ISOLATION ->
          IsolationNames.text(transactions.defaultIsolation());
      case SettingDefinition.TRANSACTION_READ_ONLY ->
          onOff(transactions.readOnly() || !services.engine().mayWrite());
      case SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY -> onOff(transactions.defaultReadOnly());
      case SettingDefinition.SYNCHRONOUS_COMMIT -> synchronousCommit();
      case SettingDefinition.TIME_ZONE -> TimeZones.toPostgres(settings.zone());
      default ->
          Timeouts.includes(setting.name())
              ? Timeouts.withUnit(Long.parseLong(settings.get(setting)))
              : settings.get(setting);
    };
  }

  private void set(String name, String value) {
    SettingDefinition setting = own(name);
    apply(setting, canonical(setting, value));
  }

  private String canonical(SettingDefinition setting, String value) {
    String complete =
        switch (setting.name()) {
          case SettingDefinition.TIME_ZONE -> TimeZones.fromPostgres(value);
          // A format alone keeps the field order, and an order alone keeps the format.
          case SettingDefinition.DATE_STYLE ->
              DateStyle.DEFAULT.with(settings.get(setting)).with(value).toString();
          default -> value;
        };
    return setting.canonical().apply(complete);
  }

  void reset(String name) {
    if (isOfRole(name)) {
      setAsOfRole(name);
    } else {
      apply(own(name), null);
    }
  }

  /** The setting whose value may outlast the transaction when a setting is changed. */
  static String storedAs(String name) {
    return switch (name) {
      case SettingDefinition.TRANSACTION_ISOLATION ->
          SettingDefinition.DEFAULT_TRANSACTION_ISOLATION;
      case SettingDefinition.TRANSACTION_READ_ONLY ->
          SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY;
      default -> name;
    };
  }

  /** Returns what restores a setting's current value. That checks nothing, so it cannot fail. */
  Runnable restorer(String name) {
    return switch (name) {
      case SettingDefinition.ROLE -> role.restorer();
      case SettingDefinition.SEARCH_PATH -> schemas.restorer();
      case SettingDefinition.AUTOCOMMIT,
          SettingDefinition.DEFAULT_TRANSACTION_ISOLATION,
          SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY ->
          transactions.restorerOfDefault(name);
      case SettingDefinition.ENABLE_EXTERNAL_ACCESS, SettingDefinition.ENABLE_SIDE_EFFECTS ->
          () -> {}; // They stay off.

      default -> {
        SettingDefinition setting = own(name);
        String value =
            name.equals(SettingDefinition.SYNCHRONOUS_COMMIT) && ownDurability
                ? synchronousCommit()
                : settings.own(setting.name());
        yield () -> store(setting, value);
      }
    };
  }

  /** The value in force of a setting or of the role; empty for one without. */
  String valueOf(String name) {
    if (name.equals(SettingDefinition.ROLE)) {
      return role.current();
    }
    return SettingDefinition.isOfApplication(name) ? Objects.toString(find(name), "") : get(name);
  }

  /** The settings that another session needs to behave as this one does between transactions. */
  Map<String, String> chosen() {
    Map<String, String> chosen = settings.own();
    chosen.put(SettingDefinition.SEARCH_PATH, schemas.pathText(false));
    for (String name :
        List.of(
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

  List<SessionControl.Prepared> namedStatements() {
    return preparer.namedStatements().describe();
  }

  /** Whether PREPARE has named a statement. */
  boolean hasNamedStatements() {
    return !preparer.namedStatements().isEmpty();
  }

  /** Changes a setting or the role; null for the default. */
  void change(String name, @Nullable String value) {
    if (name.equals(SettingDefinition.ROLE)) {
      role.set(value == null || value.equals("none") ? null : value);
    } else if (value == null) {
      reset(name);
    } else {
      set(name, value);
    }
  }

  /** The settings that RESET ALL changes. */
  List<String> resettable() {
    List<String> names = new ArrayList<>(settings.own().keySet());
    names.removeIf(name -> !SettingDefinition.isOfApplication(name));
    for (SettingDefinition setting : SettingDefinition.all().values()) {
      boolean stays =
          switch (setting.name()) {
            case SettingDefinition.AUTOCOMMIT,
                SettingDefinition.TRANSACTION_ISOLATION,
                SettingDefinition.TRANSACTION_READ_ONLY,
                SettingDefinition.SESSION_AUTHORIZATION,
                SettingDefinition.ENABLE_EXTERNAL_ACCESS,
                SettingDefinition.ENABLE_SIDE_EFFECTS ->
                true;
            default -> false;
          };
      if (!stays
          && (isOfRole(setting.name())
              || !get(setting.name()).equals(settings.defaultOf(setting)))) {
        names.add(setting.name());
      }
    }
    return names;
  }

  private boolean mayReadAllSettings() {
    return !modes.gate().token().identity().limits().isNarrowed()
        && services
            .engine()
            .catalog()
            .access()
            .actsAs(role.rightsOf(role.current()), PredefinedRole.READ_ALL_SETTINGS);
  }

  /** A setting that no session has of its own, or null. */
  private @Nullable SystemSetting systemOnly(String name) {
    return SettingDefinition.exists(name) || settings.own(name) != null
        ? null
        : services.systemSetting(name);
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
   * Checks a value and puts it in force.
   *
   * @param canonical null for the default
   */
  private void apply(SettingDefinition setting, @Nullable String canonical) {
    String value = canonical == null ? settings.defaultOf(setting) : canonical;
    boolean on = value.equals("on");
    switch (setting.name()) {
      case SettingDefinition.SEARCH_PATH -> setSearchPath(SearchPath.parse(value));
      case SettingDefinition.AUTOCOMMIT -> modes.setAutoCommit(on);
      case SettingDefinition.TRANSACTION_ISOLATION ->
          modes.setIsolation(IsolationNames.parse(value), false);
      case SettingDefinition.DEFAULT_TRANSACTION_ISOLATION ->
          modes.setIsolation(IsolationNames.parse(value), true);
      case SettingDefinition.TRANSACTION_READ_ONLY -> {
        boolean ofSession = !transactions.isOpen();
        if (ofSession) {
          transactions.requireCanBecomeReadOnly(on);
        }
        modes.setReadOnly(on, ofSession);
      }
      case SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY -> modes.setReadOnly(on, true);
      default ->
          modes
              .gate()
              .locked(() -> {
                requireAllowed(setting, value);
                store(setting, canonical);
              });
    }
  }

  private void requireAllowed(SettingDefinition setting, String value) {
    switch (setting.name()) {
      case SettingDefinition.REPLICATION_ROLE -> {
        if (value.equals(SettingDefinition.REPLICA)
            && (!role.isSuperuser() || modes.gate().token().identity().limits().isNarrowed())) {
          throw new DatabaseException(
              SqlState.INSUFFICIENT_PRIVILEGE, "only a superuser may leave foreign keys unchecked");
        }
      }
      case SettingDefinition.ENABLE_EXTERNAL_ACCESS, SettingDefinition.ENABLE_SIDE_EFFECTS -> {
        if (value.equals("on") && get(setting).equals("off")) {
          throw new DatabaseException(
              SqlState.CANNOT_CHANGE_SETTING,
              setting.name() + " stays off until the session ends; connect again");
        }
      }
      case SettingDefinition.SESSION_AUTHORIZATION -> role.requireMayAuthorize(value);
      case SettingDefinition.REQUIRE_LEADER -> {
        if (value.equals("on")) {
          modes.gate().leader().requireLeading();
        }
      }
      default -> {}
    }
  }

  /** Stores a value, or null for the default, and passes it to the part that acts on it. */
  private void store(SettingDefinition setting, @Nullable String canonical) {
    String value = canonical == null ? settings.defaultOf(setting) : canonical;
    if (setting.name().equals(SettingDefinition.SYNCHRONOUS_COMMIT)) {
      ownDurability = canonical != null;
      setDurability(value);
      return;
    }
    settings.set(setting, canonical);
    boolean on = value.equals("on");
    switch (setting.name()) {
      case SettingDefinition.REPLICATION_ROLE ->
          transactions.starter().setForeignKeys(!value.equals(SettingDefinition.REPLICA));
      case SettingDefinition.ENABLE_EXTERNAL_ACCESS -> {
        if (!on) {
          preparer.endExternalAccess();
        }
      }
      case SettingDefinition.READ_CONSISTENCY ->
          transactions.starter().setLatest(value.equals(SettingDefinition.LINEARIZABLE));
      case SettingDefinition.MAX_STALENESS ->
          transactions.starter().setStaleMillis(Long.parseLong(value));
      case SettingDefinition.REQUIRE_LEADER -> modes.gate().leader().set(on);
      case SettingDefinition.SESSION_AUTHORIZATION -> role.authorize(value);
      case SettingDefinition.ENABLE_REWRITES,
          SettingDefinition.VERIFICATION,
          SettingDefinition.VERIFICATION_SEED ->
          preparer.setOptimizer(settings.optimizer());
      case SettingDefinition.EXACT_SEARCH, SettingDefinition.ENABLE_INDEXSCAN ->
          chooseExactSearch();
      case SettingDefinition.ROW_SECURITY -> preparer.setRowSecurity(on);
      case SettingDefinition.DATE_STYLE -> styleDates(value);

      default -> {}
    }
    onChange.accept(SettingDefinition.isOfApplication(setting.name()));
  }

  /** The path may name a schema that is created later. */
  private void setSearchPath(SearchPath path) {
    modes.gate().locked(() -> schemas.setPath(path));
  }

  private void setDurability(String value) {
    Durability wanted =
        value.equals("default") ? null : Durability.valueOf(value.toUpperCase(Locale.ROOT));
    transactions.starter().setDurability(wanted, services.durability());
  }

  private String synchronousCommit() {
    Durability wanted = transactions.starter().durability();
    return (wanted == null ? services.durability() : wanted).name().toLowerCase(Locale.ROOT);
  }

  private static String onOff(boolean value) {
    return value ? "on" : "off";
  }
}
