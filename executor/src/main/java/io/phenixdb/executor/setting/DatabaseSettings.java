package io.phenixdb.executor.setting;

import io.phenixdb.executor.setting.SystemSetting.Context;
import io.phenixdb.executor.setting.SystemSetting.Given;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.OperationSetting;
import org.jspecify.annotations.Nullable;

/** The system settings that every database has: its engine's and the defaults of its sessions. */
public final class DatabaseSettings {
  private DatabaseSettings() {}

  /**
   * Makes them; what was kept for them is in force then.
   *
   * @param server those of the main database; null for that one
   */
  public static SystemSettings of(
      EngineSettings engine, SessionDefaults sessions, @Nullable SystemSettings server) {
    SystemSettings settings = new SystemSettings(engine, sessions::announce, server);
    for (OperationSetting setting : OperationSetting.values()) {
      // Without an audit trail of its own, a database shows the server's setting.
      if (server == null
          || setting != OperationSetting.AUDIT
          || engine.current().journal().audit()) {
        settings.add(ofEngine(setting, engine));
      }
    }
    for (SettingDefinition setting : SettingDefinition.all().values()) {
      if (setting.hasSystemValue()) {
        settings.add(ofSessions(setting, sessions, engine));
      }
    }
    return settings;
  }

  private static SystemSetting ofEngine(OperationSetting setting, EngineSettings engine) {
    String standard = setting.get(OperationOptions.defaults());
    String value = setting.get(engine.given());
    SettingSource source =
        engine.written().contains(setting)
            ? SettingSource.CONFIGURATION_FILE
            : value.equals(standard) ? SettingSource.DEFAULT : SettingSource.PROGRAM;
    return new SystemSetting(
        setting.label(),
        setting.description(),
        new Given(standard, value, source),
        () -> setting.get(engine.current()),
        setting.atOnce() ? Context.SYSTEM : Context.RESTART,
        given -> engine.checked(setting, given),
        given -> engine.change(setting, given));
  }

  private static SystemSetting ofSessions(
      SettingDefinition setting, SessionDefaults sessions, EngineSettings engine) {
    String standard = sessions.standard(setting);
    return new SystemSetting(
        setting.name(),
        setting.description(),
        new Given(standard, standard, SettingSource.DEFAULT),
        () -> sessions.get(setting),
        Context.SESSION,
        setting.canonical(),
        value ->
            sessions.set(
                setting,
                value.equals(standard) && !engine.kept().containsKey(setting.name())
                    ? null
                    : value));
  }
}
