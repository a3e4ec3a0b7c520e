package io.phenixdb.torture.tenants;

import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.torture.campaign.SessionRows;
import java.util.List;
import java.util.function.Consumer;

/** Gives every session setting other values in turn. Stateless. */
final class TenantSettings {
  private static final List<String> VALUES =
      List.of(
          "work",
          "on",
          "off",
          "1000000",
          "Asia/Tokyo",
          "America/Lima",
          "German, DMY",
          "iso_8601",
          "postgresql",
          "escape",
          "serializable",
          "replica",
          "linearizable",
          "LATIN1",
          "1MB",
          "2");
  private static final int VALUES_A_SETTING = 3;

  private TenantSettings() {}

  /**
   * Runs a check under each value, and passes it the SET statement. Refusing access is no failure.
   */
  static void vary(Session session, Consumer<String> check) {
    for (SettingDefinition setting : SettingDefinition.all().values()) {
      if (setting.name().equals(SettingDefinition.SESSION_AUTHORIZATION)) {
        continue; // It selects the tenant.
      }
      if (setting.name().equals(SettingDefinition.ENABLE_SIDE_EFFECTS)) {
        continue; // It would refuse all later settings.
      }
      for (String value :
          VALUES.stream()
              .filter(each ->
                  !(each.equals("2") && setting.name().endsWith("timeout"))
                      && accepts(setting, each))
              .limit(VALUES_A_SETTING)
              .toList()) {
        String set = "SET %s = '%s'".formatted(setting.name(), value);
        try {
          SessionRows.of(session, set);
          check.accept(set);
        } catch (DatabaseException e) {
          if (e.state() != SqlState.INSUFFICIENT_PRIVILEGE
              && e.state() != SqlState.INVALID_SCHEMA_NAME) {
            throw e;
          }
        }
      }
      if (!setting.name().equals(SettingDefinition.ENABLE_EXTERNAL_ACCESS)) {
        SessionRows.of(session, "RESET " + setting.name());
      }
    }
  }

  private static boolean accepts(SettingDefinition setting, String value) {
    try {
      return !setting.canonical().apply(value).equals(setting.defaultValue());
    } catch (DatabaseException e) {
      return false;
    }
  }
}
