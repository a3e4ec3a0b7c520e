package io.phenixdb.executor.system;

import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSetting.Context;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.setting.Timeouts;
import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.TimeZones;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Rows about settings: those of the session that asks, of the database and of its server. */
final class SettingRows {
  private final SystemSettings system;

  SettingRows(SystemSettings system) {
    this.system = system;
  }

  void settings(Reading reading, RowSink sink) {
    Map<String, String> kept = system.kept();
    TreeSet<String> names = new TreeSet<>(SettingDefinition.all().keySet());
    system.all().forEach(setting -> names.add(setting.name()));
    names.addAll(kept.keySet());
    for (String name : names) {
      SystemSetting ofSystem = system.find(name);
      if (SettingDefinition.exists(name)) {
        ofSession(SettingDefinition.of(name), ofSystem, reading, sink);
      } else if (ofSystem != null) {
        sink.add(
            name,
            ofSystem.given().standard(),
            ofSystem.description(),
            ofSystem.current().get(),
            system.source(ofSystem).label(),
            kept.get(name),
            ofSystem.context().name().toLowerCase(Locale.ROOT),
            system.isPending(ofSystem));
      } else {
        sink.add(
            name, null, "Of a server; none runs here.", null, null, kept.get(name), null, false);
      }
    }
  }

  private void ofSession(
      SettingDefinition setting, @Nullable SystemSetting ofSystem, Reading reading, RowSink sink) {
    String shown = reading.execution().setting(setting.name());
    // SHOW gives these in another form than the one in which defaults are kept.
    String value =
        Timeouts.includes(setting.name())
            ? setting.canonical().apply(shown)
            : setting.name().equals(SettingDefinition.TIME_ZONE)
                ? setting.canonical().apply(TimeZones.fromPostgres(shown))
                : shown;
    String shared = ofSystem == null ? setting.defaultValue() : ofSystem.current().get();
    SettingSource source =
        !value.equals(shared)
            ? SettingSource.SESSION
            : ofSystem == null ? SettingSource.DEFAULT : system.source(ofSystem);
    sink.add(
        setting.name(),
        setting.defaultValue(),
        setting.description(),
        value,
        source.label(),
        system.kept().get(setting.name()),
        Context.SESSION.name().toLowerCase(Locale.ROOT),
        false);
  }
}
