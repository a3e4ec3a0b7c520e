package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.AdvisoryFile;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.OperationSetting;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The settings of whichever database is open at the time of each call. */
record ForwardingSettings(Supplier<EngineSettings> target) implements EngineSettings {
  @Override
  public OperationOptions current() {
    return target.get().current();
  }

  @Override
  public OperationOptions given() {
    return target.get().given();
  }

  @Override
  public Set<OperationSetting> written() {
    return target.get().written();
  }

  @Override
  public Map<String, String> kept() {
    return target.get().kept();
  }

  @Override
  public Map<String, String> stored() {
    return target.get().stored();
  }

  @Override
  public void keep(Map<String, String> values) {
    target.get().keep(values);
  }

  @Override
  public byte[] read(AdvisoryFile file) {
    return target.get().read(file);
  }

  @Override
  public void write(AdvisoryFile file, byte[] content) {
    target.get().write(file, content);
  }

  @Override
  public void change(OperationSetting setting, String value) {
    target.get().change(setting, value);
  }

  @Override
  public String checked(OperationSetting setting, String value) {
    return target.get().checked(setting, value);
  }

  @Override
  public boolean approximateJoins() {
    return target.get().approximateJoins();
  }
}
