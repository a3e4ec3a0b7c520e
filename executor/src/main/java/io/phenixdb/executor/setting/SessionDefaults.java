package io.phenixdb.executor.setting;

import io.phenixdb.storage.engine.Durability;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The default settings of sessions. Thread-safe. */
public final class SessionDefaults {

  private final Map<String, String> opened;
  private volatile Map<String, String> changed = Map.of();
  private volatile Map<String, Long> announcements = Map.of();

  /** Defaults of a database that acknowledges commits as it was opened to. */
  public SessionDefaults(Durability durability, boolean exactSearch) {
    this.opened =
        Map.of(
            SettingDefinition.SYNCHRONOUS_COMMIT,
            durability.name().toLowerCase(Locale.ROOT),
            SettingDefinition.EXACT_SEARCH,
            exactSearch ? "nested" : "off",
            SettingDefinition.VERIFICATION,
            property("phenix.verification", SettingDefinition.VERIFICATION),
            SettingDefinition.VERIFICATION_SEED,
            property("phenix.verification.seed", SettingDefinition.VERIFICATION_SEED));
  }

  /** The default that a system property gives a setting, so that all tests can have it. */
  private static String property(String property, String name) {
    SettingDefinition setting = SettingDefinition.of(name);
    return setting.canonical().apply(System.getProperty(property, setting.defaultValue()));
  }

  /** What ALTER SYSTEM and ALTER DATABASE have changed. */
  public Map<String, String> changed() {
    return changed;
  }

  /** How often each default was changed for the open sessions too; another map after each time. */
  public Map<String, Long> announcements() {
    return announcements;
  }

  synchronized void announce(String name) {
    Map<String, Long> counts = new HashMap<>(announcements);
    counts.merge(name, 1L, Long::sum);
    announcements = Map.copyOf(counts);
  }

  /** The value of a setting in a new session. */
  String get(SettingDefinition setting) {
    String value = changed.get(setting.name());
    return value == null ? standard(setting) : value;
  }

  /** The default value. */
  public String standard(SettingDefinition setting) {
    return opened.getOrDefault(setting.name(), setting.defaultValue());
  }

  /** Changes a default; null restores the built-in one. */
  synchronized void set(SettingDefinition setting, @Nullable String canonicalValue) {
    Map<String, String> values = new HashMap<>(changed);
    values.compute(setting.name(), (_, _) -> canonicalValue);
    changed = Map.copyOf(values);
  }
}
