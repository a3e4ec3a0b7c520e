package io.phenixdb.server.monitoring;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import picocli.CommandLine.Option;

/** How a server writes its log, as options of the command line. */
public final class ServerLog {
  private static final Logger STATEMENTS = Logger.getLogger("io.phenixdb.statements");

  @Option(names = "--log-json", description = "write the log as JSON, one object a line")
  private boolean json;

  @Option(
      names = "--log-statements",
      description =
          "write statements that fail, or take longer than log_min_duration_statement, to the log")
  private volatile boolean statements;

  /** Gives the lines of this process their form. */
  public void begin() {
    for (Handler handler : Logger.getLogger("").getHandlers()) {
      handler.setFormatter(
          json ? new JsonLogFormatter() : new OneLineFormatter(handler.getFormatter()));
    }
  }

  /**
   * Writes statements of a database from now on while that is wanted; ALTER SYSTEM changes it.
   *
   * @param source where it comes from whether it is wanted
   */
  public void follow(Database database, SettingSource source) {
    database
        .settings()
        .add(
            new SystemSetting(
                "log_statements",
                "Whether statements that fail or are slow are written to the server's log.",
                new SystemSetting.Given(word(false), word(statements), source),
                () -> word(statements),
                SystemSetting.Context.SYSTEM,
                ServerLog::checked,
                value -> statements = value.equals(word(true))));
    database.onNotedStatement(statement -> {
      if (statements) {
        write(statement);
      }
    });
  }

  private static String word(boolean on) {
    return on ? "on" : "off";
  }

  private static String checked(String given) {
    return switch (given.toLowerCase(Locale.ROOT)) {
      case "on", "true" -> word(true);
      case "off", "false" -> word(false);
      default ->
          throw new DatabaseException(
              SqlState.INVALID_ARGUMENT, "log_statements is '" + given + "', not on or off");
    };
  }

  private static void write(PastStatement statement) {
    boolean failed = statement.state() != null;
    LogRecord entry =
        new LogRecord(
            failed ? Level.WARNING : Level.INFO,
            String.format(
                Locale.ROOT,
                "%s after %.1f ms in session %d: %s",
                failed ? "[" + statement.state() + "] " + statement.message() : "slow statement",
                statement.elapsedMicros() / 1e3,
                statement.sessionId(),
                statement.sql()));
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("session", statement.sessionId());
    fields.put("user", statement.user());
    fields.put("sqlstate", statement.state());
    fields.put("micros", statement.elapsedMicros());
    fields.put("statement", statement.sql());
    entry.setParameters(new Object[] {fields});
    entry.setLoggerName(STATEMENTS.getName());
    STATEMENTS.log(entry);
  }
}
