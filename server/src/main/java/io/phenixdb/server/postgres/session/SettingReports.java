package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.executor.value.codec.IntervalStyle;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.server.postgres.message.ServerOutput;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports settings to the client: all of them when a session begins, then those that have changed.
 * Confined to the session.
 */
final class SettingReports {
  /** Names as PostgreSQL spells them, with ours. */
  private static final Map<String, String> CHANGING =
      Map.of(
          "application_name",
          SettingDefinition.APPLICATION_NAME,
          "default_transaction_read_only",
          SettingDefinition.DEFAULT_TRANSACTION_READ_ONLY,
          "session_authorization",
          SettingDefinition.SESSION_AUTHORIZATION,
          "TimeZone",
          SettingDefinition.TIME_ZONE,
          "DateStyle",
          SettingDefinition.DATE_STYLE,
          "IntervalStyle",
          SettingDefinition.INTERVAL_STYLE,
          "client_encoding",
          SettingDefinition.CLIENT_ENCODING);

  private final Session session;
  private final Map<String, String> told = new LinkedHashMap<>();

  private String encoding = "UTF8";
  private DateStyle dateStyle = DateStyle.DEFAULT;
  private String dateStyleSetting = dateStyle.toString();
  private @Nullable TextOutput datetimes;
  private final Watch reports = new Watch();
  private final Watch encodings = new Watch();
  private final Watch styles = new Watch();

  /** Tells whether settings may have changed since it was last asked. */
  private final class Watch {
    private long seen = -1;

    boolean hasNews() {
      long before = seen;
      seen = session.settingsVersion();
      return seen < 0 || seen != before;
    }
  }

  SettingReports(Session session) {
    this.session = session;
  }

  /** Tells all of them. */
  void begin(ServerOutput out, boolean superuser) {
    tell(out, "server_version", session.option("server_version"));
    tell(out, "server_encoding", "UTF8");

    tell(out, "integer_datetimes", "on");
    tell(out, "standard_conforming_strings", "on");
    tell(out, "in_hot_standby", session.option(SettingDefinition.TRANSACTION_READ_ONLY));
    tell(out, "is_superuser", superuser ? "on" : "off");

    tellChanges(out);
  }

  private static void tell(ServerOutput out, String name, String value) {
    out.begin('S').string(name).string(value).end();
  }

  /** Tells what has changed since the last time. */
  void tellChanges(ServerOutput out) {
    if (!reports.hasNews()) {
      return;
    }
    followEncoding(out);
    CHANGING.forEach((name, ours) -> {
      String value = session.option(ours);
      if (!value.equals(told.put(name, value))) {
        tell(out, name, value);
      }
    });
  }

  /** Takes up the session's client_encoding. */
  void followEncoding(ServerOutput out) {
    String name =
        encodings.hasNews() ? session.option(SettingDefinition.CLIENT_ENCODING) : encoding;
    if (!name.equals(encoding)) {
      encoding = name;
      out.encodeIn(PostgresEncoding.valueOf(name).charset());
    }
  }

  /** How dates and times are shown. */
  TextOutput datetimes() {
    if (styles.hasNews() || datetimes == null) {
      datetimes = readStyles();
    }
    return datetimes;
  }

  private TextOutput readStyles() {
    String setting = session.option(SettingDefinition.DATE_STYLE);
    if (!setting.equals(dateStyleSetting)) {
      dateStyle = DateStyle.DEFAULT.with(setting);
      dateStyleSetting = setting;
    }
    return new TextOutput(
        session.zone(),
        dateStyle,
        IntervalStyle.of(session.option(SettingDefinition.INTERVAL_STYLE)),
        session.option(SettingDefinition.BYTEA_OUTPUT).equals(SettingDefinition.ESCAPE));
  }
}
