package io.phenixdb.executor.connection;

import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.storage.engine.StorageEngine;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Changes of settings that end with the transaction. Confined to the session. */
final class LocalSettings {
  private final EmbeddedSession session;
  private final TransactionEffects effects;
  private final StorageEngine engine;

  LocalSettings(EmbeddedSession session, TransactionEffects effects, StorageEngine engine) {
    this.session = session;
    this.effects = effects;
    this.engine = engine;
  }

  /** Makes a change of a setting that is undone when the transaction ends. */
  <T> T change(String setting, Supplier<T> change) {
    return session.locked(() -> {
      Runnable restorer = session.options().restorer(setting);
      T result = change.get();
      effects.add(new TransactionEffects.LocalSetting(SettingDefinition.nameOf(setting), restorer));
      return result;
    });
  }

  /** Lets the current value of a setting outlast the transaction. */
  void keep(String setting) {
    effects.keep(SettingDefinition.nameOf(setting));
  }

  /** What {@code set_config} does. */
  String setConfig(String name, @Nullable String value, boolean local) {
    String setting = SettingDefinition.nameOf(name);
    SessionOptions options = session.options();
    return session.locked(() -> {
      Runnable restorer = local ? options.restorer(setting) : null;
      options.change(setting, value);
      if (restorer == null) {
        effects.keep(setting);
      } else {
        effects.add(new TransactionEffects.LocalSetting(setting, restorer));
      }
      engine
          .journal()
          .audit("SETTING", session.user(), SecretMasking.ofSetting("SET", setting, value));
      return options.valueOf(setting);
    });
  }
}
