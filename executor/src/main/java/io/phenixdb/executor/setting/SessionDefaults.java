package io.phenixdb.executor.setting;

import io.phenixdb.storage.engine.Durability;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The default settings of sessions. Thread-safe. */
public final class SessionDefaults {
  private final Map<String, String> opened;
  private volatile Map<String, String> changed = Map.of();

  /** Defaults of a database that acknowledges commits as it was opened to. */
  public SessionDefaults(Durability durability, boolean exactSearch) {
    this.opened =
        Map.of(
            SettingDefinition.SYNCHRONOUS_COMMIT,
            durability.name().toLowerCase(Locale.ROOT),
            SettingDefinition.EXACT_SEARCH,
            exactSearch ? "on" : "off");
  }

  /** What ALTER SYSTEM has changed; another map after each change. */
  public Map<String, String> changed() {
    return changed;
  }

  /** The value of a setting. */
  public String get(SettingDefinition setting) {
    String value = changed.get(setting.name());
    return value == null ? standard(setting) : value;
  }

  /** The value that it has unless somebody changes it. */
  String standard(SettingDefinition setting) {
    return opened.getOrDefault(setting.name(), setting.defaultValue());
  }

  /** Changes it for all sessions, from the next statement of each on. */
  synchronized void set(SettingDefinition setting, String canonicalValue) {
    Map<String, String> values = new HashMap<>(changed);
    if (canonicalValue.equals(standard(setting))) {
      values.remove(setting.name());
    } else {
      values.put(setting.name(), canonicalValue);
    }
    changed = Map.copyOf(values);
  }
}
