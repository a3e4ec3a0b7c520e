package io.phenixdb.executor.monitor.cost;

import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;

/** A price or another number from 0 up that {@code ALTER SYSTEM} sets. Thread-safe. */
final class NumberSetting {
  private static final BigDecimal LARGEST = new BigDecimal("1e12");
  private static final int MAX_SCALE = 18;

  private volatile String text;

  /** Adds it to the settings. */
  NumberSetting(SystemSettings settings, String name, String standard, String description) {
    this.text = standard;
    settings.add(
        new SystemSetting(
            name,
            description,
            new SystemSetting.Given(text, text, SettingSource.DEFAULT),
            () -> text,
            SystemSetting.Context.SYSTEM,
            given -> canonical(name, given),
            value -> text = value));
  }

  double value() {
    return Double.parseDouble(text);
  }

  private static String canonical(String name, String given) {
    try {
      BigDecimal number = new BigDecimal(given.strip());
      if (number.signum() >= 0
          && number.compareTo(LARGEST) <= 0
          && Math.abs(number.scale()) <= MAX_SCALE) {
        return number.toPlainString();
      }
    } catch (NumberFormatException e) {
      // The same error as for a number out of range.
    }
    throw new DatabaseException(
        SqlState.INVALID_ARGUMENT,
        "setting " + name + " cannot be '" + given + "'; allowed: a number from 0 to 1e12");
  }
}
