package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * The state that all connections of one rollout share: settings, report, circuit breaker and shadow
 * queue. Thread-safe.
 *
 * <p>A rollout outlives its connections, so that its settings survive when a pool closes them all.
 */
public final class Rollout implements RolloutMXBean {
  /** JDBC URLs are global in a JVM, and so are the rollouts that they name. */
  private static final Map<String, Rollout> BY_NAME = new HashMap<>();

  private static final int MAX_CACHED_STATEMENTS = 2_000;
  private static final int MAX_CACHED_SQL_LENGTH = 8_000;

  private final RolloutUrl url;
  private final Report report;
  private final CircuitBreaker breaker = new CircuitBreaker(System::nanoTime);
  private final Shadows shadows;
  private final Map<String, SqlTraits> traits = new ConcurrentHashMap<>();
  private final AtomicInteger connections = new AtomicInteger();
  private volatile Settings settings;
  private volatile boolean diverged;

  private Rollout(RolloutUrl url) {
    this.url = url;
    this.settings = url.initial();
    this.report = new Report(url.name());
    this.shadows = new Shadows(report, breaker, url.timeoutMillis());
  }

  /** Whether a URL names a rollout. */
  public static boolean accepts(String url) {
    return url.regionMatches(true, 0, RolloutUrl.PREFIX, 0, RolloutUrl.PREFIX.length());
  }

  /**
   * Opens a connection. Only the database that takes the writes must be available.
   *
   * @throws SQLException 08001 for an invalid URL, or the error of that database's driver
   */
  public static Connection connect(String url, @Nullable Properties info) throws SQLException {
    RolloutUrl parsed = RolloutUrl.parse(url, info);
    parsed.oldDatabase().driver();
    parsed.newDatabase().driver();
    Rollout rollout = acquire(parsed);
    Router router = new Router(rollout, parsed);
    try {
      router.primary().connection();
    } catch (SQLException | RuntimeException e) {
      router.close();
      throw e;
    }
    return new RolloutConnection(rollout, router).proxy();
  }

  private static Rollout acquire(RolloutUrl url) throws SQLException {
    synchronized (BY_NAME) {
      Rollout rollout = BY_NAME.get(url.name());
      if (rollout == null || !rollout.url.agreesWith(url)) {
        if (rollout != null && rollout.connections.get() > 0) {
          throw SqlErrors.of(
              "08001",
              "the rollout '"
                  + url.name()
                  + "' is open with other databases or settings; choose another name, or change"
                  + " its settings through JMX");
        }
        rollout = new Rollout(url);
        rollout.register();
        BY_NAME.put(url.name(), rollout);
      }
      rollout.connections.incrementAndGet();
      return rollout;
    }
  }

  private void register() throws SQLException {
    try {
      ObjectName name = new ObjectName("io.phenixdb:type=Rollout,name=" + url.name());
      MBeanServer server = ManagementFactory.getPlatformMBeanServer();
      if (server.isRegistered(name)) {
        server.unregisterMBean(name);
      }
      server.registerMBean(this, name);
    } catch (JMException e) {
      throw SqlErrors.of("08001", "cannot register the rollout '" + url.name() + "' with JMX", e);
    }
  }

  /** Notes that a connection was closed. */
  void release() {
    if (connections.decrementAndGet() == 0) {
      shadows.disconnect();
    }
  }

  SqlTraits traitsOf(String sql) {
    SqlTraits known = traits.get(sql);
    if (known == null) {
      known = SqlClassifier.classify(SqlTokens.of(sql, url.isMySql()), url.readFunctions());
      if (traits.size() >= MAX_CACHED_STATEMENTS) {
        traits.clear();
      }
      if (sql.length() <= MAX_CACHED_SQL_LENGTH) {
        traits.put(sql, known);
      }
    }
    return known;
  }

  /** Records that the new database missed a write, and stops routing reads to it. */
  void diverge(String sql, String detail) {
    diverged = true;
    report.count(Report.Counter.MISSED_WRITES);
    report.add("write", sql, detail + "; the old database answers all reads until resume()");
  }

  Settings settings() {
    return settings;
  }

  Report report() {
    return report;
  }

  CircuitBreaker breaker() {
    return breaker;
  }

  Shadows shadows() {
    return shadows;
  }

  @Override
  public double getReadPercent() {
    return settings.readPercent();
  }

  @Override
  public synchronized void setReadPercent(double percent) {
    change(new Settings(percent, settings.shadowPercent(), settings.writes()));
  }

  @Override
  public double getShadowPercent() {
    return settings.shadowPercent();
  }

  @Override
  public synchronized void setShadowPercent(double percent) {
    change(new Settings(settings.readPercent(), percent, settings.writes()));
  }

  @Override
  public String getWrites() {
    return settings.writes().name().toLowerCase(Locale.ROOT);
  }

  @Override
  public synchronized void setWrites(String writes) {
    change(
        new Settings(
            settings.readPercent(), settings.shadowPercent(), Settings.Writes.named(writes)));
  }

  private void change(Settings changed) {
    settings = changed;
    report.log(Level.INFO, changed.toString());
  }

  @Override
  public boolean isDiverged() {
    return diverged;
  }

  @Override
  public void resume() {
    diverged = false;
    breaker.reset();
    report.log(Level.INFO, "resumed");
  }

  @Override
  public Map<String, Long> getCounters() {
    return report.counters();
  }

  @Override
  public List<Difference> getDifferences() {
    return report.differences();
  }

  @Override
  public List<ShadowedStatement> getStatements() {
    return report.statements();
  }

  @Override
  public void clearReport() {
    report.clear();
  }
}
