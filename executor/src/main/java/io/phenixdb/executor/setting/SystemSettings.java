package io.phenixdb.executor.setting;

import static io.phenixdb.storage.engine.EngineSettings.OF_DATABASE;

import io.phenixdb.executor.setting.SystemSetting.Context;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.OperationSetting;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that hold for all sessions of a database, and what ALTER SYSTEM and ALTER DATABASE
 * do to them. The database registers its own settings and the session defaults, and a server
 * registers those of its clients with the main database. Thread-safe.
 *
 * <p>The main database stores the values of ALTER SYSTEM for all databases, and each database those
 * of ALTER DATABASE, which take precedence. The names need not be known now. All changes on a
 * server hold the monitor of the main database's settings.
 */
public final class SystemSettings {
  private final EngineSettings engine;

  /** Makes the open sessions take up the default of a setting. */
  private final Consumer<String> announce;

  private final Map<String, SystemSetting> settings = new ConcurrentSkipListMap<>();

  /** By the name of their setting. */
  private final Map<String, Supplier<@Nullable String>> warnings = new ConcurrentHashMap<>();

  /** Those of the main database, which may be these. */
  private final SystemSettings server;

  /** In the main database's settings, those of the other open databases. */
  private final Set<SystemSettings> others = new HashSet<>();

  /** The names of the settings that can have another value in each database. */
  private volatile Set<String> perDatabase = Set.of();

  /** Settings over the values that an engine keeps. */
  public SystemSettings(EngineSettings engine) {
    this(engine, _ -> {}, null);
  }

  SystemSettings(
      EngineSettings engine, Consumer<String> announce, @Nullable SystemSettings server) {
    this.engine = engine;
    this.announce = announce;
    this.server = server == null ? this : server;
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isMain() {
    return server == this;
  }

  /**
   * Follows ALTER SYSTEM in any database from now on. Called when the settings that every database
   * has are added.
   */
  public void joinServer() {
    Set<String> names = new HashSet<>(settings.keySet());
    Arrays.stream(OperationSetting.values())
        .filter(OperationSetting::isOfServer)
        .forEach(setting -> names.remove(setting.label()));
    perDatabase = Set.copyOf(names);
    synchronized (server) {
      if (!isMain()) {
        server.others.add(this);
        Map<String, String> kept = engine.kept();
        // A value may have changed while the database opened.
        settings.values().stream()
            .filter(each -> !valueOf(each, kept).equals(each.current().get()))
            .forEach(each -> follow(each.name()));
      }
    }
  }

  /** Ends {@link #joinServer}. */
  public void leaveServer() {
    synchronized (server) {
      server.others.remove(this);
    }
  }

  /** What ALTER SYSTEM has set for all databases, by names. */
  public Map<String, String> ofServer() {
    Map<String, String> values = new TreeMap<>(server.engine.stored());
    values.keySet().removeIf(name -> name.startsWith(OF_DATABASE));
    return values;
  }

  /**
   * Turns the values of a main database of release 0.5.0 into values of ALTER DATABASE, because
   * they did not reach the other databases.
   */
  public synchronized void keepFromOtherDatabases() {
    store(values ->
        perDatabase.stream()
            .filter(values::containsKey)
            .forEach(name -> values.put(OF_DATABASE + name, values.remove(name))));
  }

  /**
   * Adds a setting and puts in force what was kept for it, unless it was given in a way that goes
   * first.
   *
   * @throws DatabaseException 22023 when what was kept is no good, as after an edit by hand
   */
  public void add(SystemSetting setting) {
    synchronized (server) {
      String kept = engine.kept().get(setting.name());
      if (kept != null && setting.changesAtOnce() && !setting.given().source().goesFirst()) {
        setting.change().accept(setting.canonical().apply(kept));
      }
      settings.put(setting.name(), setting);
    }
  }

  /**
   * Adds a setting that the system may refuse.
   *
   * @param warning tells after a change why it has no effect, or null
   */
  public void add(SystemSetting setting, Supplier<@Nullable String> warning) {
    warnings.put(setting.name(), warning);
    add(setting);
  }

  /** Takes settings away, as a server does that stops; what was kept for them stays. */
  public synchronized void remove(Collection<SystemSetting> gone) {
    gone.forEach(setting -> settings.remove(setting.name(), setting));
  }

  /** All of them by name. */
  public List<SystemSetting> all() {
    Map<String, SystemSetting> all = new TreeMap<>(server.settings);
    all.putAll(settings);
    return List.copyOf(all.values());
  }

  /** The setting of a name, or null. */
  public @Nullable SystemSetting find(String name) {
    String own = SettingDefinition.nameOf(name);
    return settings.getOrDefault(own, server.settings.get(own));
  }

  /** What ALTER SYSTEM and ALTER DATABASE have set for this database, by names. */
  public Map<String, String> kept() {
    return engine.kept();
  }

  /** Where the value in force comes from. */
  public SettingSource source(SystemSetting setting) {
    String kept = engine.kept().get(setting.name());
    String current = setting.current().get();
    return current.equals(kept) && !current.equals(setting.given().value())
        ? SettingSource.ALTER_SYSTEM
        : setting.given().source();
  }

  /** Whether another value will be in force once the database is opened again. */
  public boolean isPending(SystemSetting setting) {
    return setting.context() == Context.RESTART
        && !engine
            .kept()
            .getOrDefault(setting.name(), setting.given().value())
            .equals(setting.current().get());
  }

  /** Whether ALTER DATABASE can change a setting. */
  public boolean isPerDatabase(String name) {
    return perDatabase.contains(SettingDefinition.nameOf(name));
  }

  /**
   * Keeps a value for all databases and puts it in force, where that is possible now. This database
   * loses a value of its own, and the others keep theirs.
   *
   * @return what the user should know besides
   * @throws DatabaseException 42704 when there is no such setting, 55P02 when ALTER SYSTEM cannot
   *     change it, 22023 when the value is no good; nothing is changed then
   */
  public List<String> set(String name, String value) {
    synchronized (server) {
      return changeForAll(Set.of(SettingDefinition.nameOf(name)), server.canonical(name, value));
    }
  }

  /**
   * Forgets what {@link #set} has kept for a setting, or for all; what was given holds again.
   *
   * @return what the user should know besides
   * @throws DatabaseException 42704 when there is no such setting
   */
  public List<String> reset(@Nullable String name) {
    synchronized (server) {
      Set<String> kept = engine.kept().keySet();
      if (name != null && find(name) == null && !kept.contains(SettingDefinition.nameOf(name))) {
        throw unknown(name);
      }
      return changeForAll(name == null ? kept : Set.of(SettingDefinition.nameOf(name)), null);
    }
  }

  private List<String> changeForAll(Set<String> names, @Nullable String value) {
    server.store(values -> names.forEach(name -> values.compute(name, (_, _) -> value)));
    store(values -> names.forEach(name -> values.keySet().removeAll(ownKeys(name))));
    Set<String> notices = new LinkedHashSet<>();
    for (SystemSettings database :
        Stream.concat(Stream.of(server), server.others.stream()).toList()) {
      for (String name : names) {
        if (database.ownKeys(name).stream().noneMatch(database.engine.stored()::containsKey)) {
          notices.addAll(database.follow(name));
          database.announce.accept(name);
        }
      }
    }
    return List.copyOf(notices);
  }

  /**
   * Changes a setting for this database alone, or resets it with null. Open sessions keep their
   * defaults.
   */
  public List<String> setForDatabase(String name, @Nullable String value) {
    String own = SettingDefinition.nameOf(name);
    synchronized (server) {
      String canonical = value == null ? null : canonical(name, value);
      store(values -> {
        values.keySet().removeAll(ownKeys(own));
        values.compute(OF_DATABASE + own, (_, _) -> canonical);
      });
      return follow(own);
    }
  }

  /**
   * The names under which this database may store a value of its own. The plain name is that of a
   * restored main database, or of release 0.5.0.
   */
  private List<String> ownKeys(String name) {
    return isMain() ? List.of(OF_DATABASE + name) : List.of(OF_DATABASE + name, name);
  }

  private String canonical(String name, String value) {
    SystemSetting setting = find(name);
    if (setting == null) {
      throw unknown(name);
    }
    boolean isZone = setting.name().equals(SettingDefinition.TIME_ZONE);
    return setting.canonical().apply(isZone ? TimeZones.fromPostgres(value) : value);
  }

  private void store(Consumer<Map<String, String>> edit) {
    Map<String, String> values = new TreeMap<>(engine.stored());
    edit.accept(values);
    if (!values.equals(engine.stored())) {
      engine.keep(values);
    }
  }

  private static String valueOf(SystemSetting setting, Map<String, String> kept) {
    return kept.getOrDefault(setting.name(), setting.given().value());
  }

  /** Puts in force what is kept or given for a setting, if this database has that itself. */
  private List<String> follow(String name) {
    return settings.get(name) instanceof SystemSetting setting
        ? follow(setting, valueOf(setting, engine.kept()))
        : List.of();
  }

  private List<String> follow(SystemSetting setting, String value) {
    if (!setting.changesAtOnce()) {
      return isPending(setting)
          ? List.of(
              setting.name() + " will be " + shown(value) + " when the database is opened again")
          : List.of();
    }
    setting.change().accept(value);
    if (warnings.getOrDefault(setting.name(), () -> null).get() instanceof String warning) {
      return List.of(warning);
    }
    SystemSetting.Given given = setting.given();
    return given.source().goesFirst() && !value.equals(given.value())
        ? List.of(
            "when the server starts again, "
                + setting.name()
                + " will be "
                + given.value()
                + " as its "
                + given.source().label()
                + " says")
        : List.of();
  }

  private static String shown(String value) {
    return value.isEmpty() ? "unset" : value;
  }

  private static DatabaseException unknown(String name) {
    if (SettingDefinition.exists(name)) {
      return new DatabaseException(
          SqlState.CANNOT_CHANGE_SETTING,
          name
              + " belongs to a session and has no value for all of them; SET it where it is needed");
    }
    return new DatabaseException(
        SqlState.UNDEFINED_OBJECT,
        "there is no setting '"
            + name
            + "' here; sys.settings lists those that exist, those of a server while one runs");
  }
}
