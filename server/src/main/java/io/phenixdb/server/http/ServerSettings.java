package io.phenixdb.server.http;

import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSetting.Context;
import io.phenixdb.executor.setting.SystemSetting.Given;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The options of a running server: ALTER SYSTEM changes them under the names that the configuration
 * file has for them, and parts of the server that follow ask for {@link #options} each time.
 * Thread-safe.
 */
final class ServerSettings implements AutoCloseable {
  private static final int MANY = 1_000_000;

  private static final List<Bounded> CHANGING =
      List.of(
          new Bounded(
              "max_request_mib",
              "Longest request in MiB.",
              new Bounds(1, 2048),
              options -> options.maxRequestBytes() >> 20,
              (options, value) -> options.withMaxRequestBytes((long) value << 20)),
          new Bounded(
              "idle_minutes",
              "Minutes after which an unused connection is closed; 0 keeps it while its client is alive.",
              new Bounds(0, MANY),
              options -> options.idleConnection().toMinutes(),
              (options, value) -> options.withIdleConnection(Duration.ofMinutes(value))),
          new Bounded(
              "drain_seconds",
              "Seconds that running statements may take to end when the server stops.",
              new Bounds(0, MANY),
              options -> options.drain().toSeconds(),
              (options, value) -> options.withDrain(Duration.ofSeconds(value))),
          ofLimits(
              "max_connections",
              "Connections open at a time.",
              new Bounds(1, MANY),
              ServerLimits::connections,
              ServerLimits::withConnections),
          ofLimits(
              "max_statements",
              "Statements prepared at a time on one connection.",
              new Bounds(1, MANY),
              ServerLimits::statements,
              ServerLimits::withStatements),
          ofLimits(
              "max_requests",
              "Requests handled at a time; further ones queue.",
              new Bounds(1, 10_000),
              ServerLimits::requests,
              ServerLimits::withRequests),
          ofLimits(
              "client_requests_per_second",
              "Requests a second of one client address; 0 for any number.",
              new Bounds(0, MANY),
              ServerLimits::clientRequestsPerSecond,
              ServerLimits::withClientRequestsPerSecond),
          ofLimits(
              "max_statement_seconds",
              "Seconds that a statement may run; 0 for any time.",
              new Bounds(0, MANY),
              limits -> limits.statementMillis() / 1000,
              (limits, value) -> limits.withStatementMillis(value * 1000L)));

  private final SystemSettings settings;
  private final Runnable changed;
  private final List<SystemSetting> added = new ArrayList<>();
  private volatile ServerOptions options;

  private record Bounds(int least, int most) {}

  /** A whole number among the options. */
  private record Bounded(
      String name,
      String description,
      Bounds bounds,
      ToLongFunction<ServerOptions> reader,
      BiFunction<ServerOptions, Integer, ServerOptions> writer) {

    String get(ServerOptions options) {
      return Long.toString(reader.applyAsLong(options));
    }

    String checked(String given) {
      String text = given.strip();
      if (text.matches("[0-9]{1,9}")) {
        int value = Integer.parseInt(text);
        if (value >= bounds.least() && value <= bounds.most()) {
          return Integer.toString(value);
        }
      }
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          name
              + " cannot be '"
              + given
              + "'; it is a whole number from "
              + bounds.least()
              + " to "
              + bounds.most());
    }
  }

  private static Bounded ofLimits(
      String name,
      String description,
      Bounds bounds,
      ToLongFunction<ServerLimits> reader,
      BiFunction<ServerLimits, Integer, ServerLimits> writer) {
    return new Bounded(
        name,
        description,
        bounds,
        options -> reader.applyAsLong(options.limits()),
        (options, value) -> options.withLimits(writer.apply(options.limits(), value)));
  }

  /**
   * Settings of a server that is about to start.
   *
   * @param changed called after each change, with the new options in force
   */
  ServerSettings(SystemSettings settings, ServerOptions options, Runnable changed) {
    this.settings = settings;
    this.options = options;
    this.changed = changed;
  }

  /**
   * Shows them to SQL and takes over what ALTER SYSTEM has kept.
   *
   * @param sources tells where the value of an option comes from, by its name
   * @throws DatabaseException 22023 when a value that was kept is no good
   */
  void publish(Function<String, SettingSource> sources) {
    ServerOptions given = options;
    ServerOptions standard = ServerOptions.onLoopback(ServerOptions.DEFAULT_PORT);
    for (Bounded each : CHANGING) {
      add(
          new SystemSetting(
              each.name(),
              each.description(),
              given(each.name(), each.get(standard), each.get(given), sources),
              () -> each.get(options),
              Context.SYSTEM,
              each::checked,
              value -> change(each, value)));
    }
    add(
        SystemSetting.ofStart(
            "host",
            "Address that the server listens on.",
            given("host", standard.host(), given.host(), sources)));
    add(
        SystemSetting.ofStart(
            "port",
            "Port that the server listens on; 0 for any free one.",
            given(
                "port",
                Integer.toString(standard.port()),
                Integer.toString(given.port()),
                sources)));
  }

  private static Given given(
      String name, String standard, String value, Function<String, SettingSource> sources) {
    SettingSource source = sources.apply(name);
    boolean chosen = source != SettingSource.PROGRAM || !value.equals(standard);
    return new Given(standard, value, chosen ? source : SettingSource.DEFAULT);
  }

  private void add(SystemSetting setting) {
    settings.add(setting);
    added.add(setting);
  }

  private synchronized void change(Bounded setting, String value) {
    options = setting.writer().apply(options, Integer.parseInt(value));
    changed.run();
  }

  /** The options as they are now. */
  ServerOptions options() {
    return options;
  }

  @Override
  public void close() {
    settings.remove(added);
  }
}
