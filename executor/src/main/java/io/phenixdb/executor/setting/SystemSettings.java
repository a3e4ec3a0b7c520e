package io.phenixdb.executor.setting;

import io.phenixdb.executor.setting.SystemSetting.Context;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings that hold for all sessions of a database, and what ALTER SYSTEM does to them. The
 * database registers its own settings and the session defaults, and a server registers those of its
 * clients. Values are kept with the database, under names that need not be known now. Thread-safe.
 */
public final class SystemSettings {
  private final EngineSettings engine;

  /** Makes the open sessions take up the default of a setting. */
  private final Consumer<String> announce;

  private final Map<String, SystemSetting> settings = new ConcurrentSkipListMap<>();

  /** By the name of their setting. Guarded by this. */
  private final Map<String, Supplier<@Nullable String>> warnings = new HashMap<>();

  /** Settings over the values that an engine keeps. */
  public SystemSettings(EngineSettings engine) {
    this(engine, _ -> {});
  }

  SystemSettings(EngineSettings engine, Consumer<String> announce) {
    this.engine = engine;
    this.announce = announce;
  }

  /**
   * Adds a setting and puts in force what was kept for it, unless it was given in a way that goes
   * first.
   *
   * @throws DatabaseException 22023 when what was kept is no good, as after an edit by hand
   */
  public synchronized void add(SystemSetting setting) {
    String kept = engine.kept().get(setting.name());
    if (kept != null && setting.changesAtOnce() && !setting.given().source().goesFirst()) {
      setting.change().accept(setting.canonical().apply(kept));
    }
    settings.put(setting.name(), setting);
  }

  /**
   * Adds a setting that the system may refuse.
   *
   * @param warning tells after a change why it has no effect, or null
   */
  public synchronized void add(SystemSetting setting, Supplier<@Nullable String> warning) {
    warnings.put(setting.name(), warning);
    add(setting);
  }

  /** Takes settings away, as a server does that stops; what was kept for them stays. */
  public synchronized void remove(Collection<SystemSetting> gone) {
    gone.forEach(setting -> settings.remove(setting.name(), setting));
  }

  /** All of them by name. */
  public List<SystemSetting> all() {
    return List.copyOf(settings.values());
  }

  /** The setting of a name, or null. */
  public @Nullable SystemSetting find(String name) {
    return settings.get(SettingDefinition.nameOf(name));
  }

  /** What ALTER SYSTEM has kept, by names. */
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

  /**
   * Keeps a value and puts it in force, where that is possible now.
   *
   * @return what the user should know besides
   * @throws DatabaseException 42704 when there is no such setting, 55P02 when ALTER SYSTEM cannot
   *     change it, 22023 when the value is no good; nothing is changed then
   */
  public synchronized List<String> set(String name, String value) {
    List<String> notices = keep(name, value);
    announce.accept(SettingDefinition.nameOf(name));
    return notices;
  }

  /**
   * Changes the default of a session setting, or resets it with null. Open sessions keep theirs.
   */
  public synchronized List<String> setForNewSessions(String name, @Nullable String value) {
    return value == null ? forget(name) : keep(name, value);
  }

  private List<String> keep(String name, String value) {
    SystemSetting setting = find(name);
    if (setting == null) {
      throw unknown(name);
    }
    String canonical =
        setting
            .canonical()
            .apply(
                setting.name().equals(SettingDefinition.TIME_ZONE)
                    ? TimeZones.fromPostgres(value)
                    : value);
    Map<String, String> kept = new TreeMap<>(engine.kept());
    kept.put(setting.name(), canonical);
    engine.keep(kept);
    return follow(setting, canonical);
  }

  /**
   * Forgets what was kept for a setting, or for all; what was given holds again.
   *
   * @return what the user should know besides
   * @throws DatabaseException 42704 when there is no such setting
   */
  public synchronized List<String> reset(@Nullable String name) {
    Set<String> names =
        name == null ? Set.copyOf(engine.kept().keySet()) : Set.of(SettingDefinition.nameOf(name));
    List<String> notices = forget(name);
    names.forEach(announce);
    return notices;
  }

  private List<String> forget(@Nullable String name) {
    Map<String, String> kept = new TreeMap<>(engine.kept());
    List<String> gone =
        name == null ? List.copyOf(kept.keySet()) : List.of(SettingDefinition.nameOf(name));
    if (name != null && find(name) == null && !kept.containsKey(gone.getFirst())) {
      throw unknown(name);
    }
    List<String> notices = new ArrayList<>();
    if (kept.keySet().removeAll(gone)) {
      engine.keep(kept);
    }
    for (String each : gone) {
      SystemSetting setting = settings.get(each);
      if (setting != null) {
        notices.addAll(follow(setting, setting.given().value()));
      }
    }
    return notices;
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
