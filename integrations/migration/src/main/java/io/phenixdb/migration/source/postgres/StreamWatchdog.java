package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.SqlConnection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells a frozen replication stream from an idle one. The driver hides keepalive messages, so after
 * half of the timeout something is written to the source's log, which moves a live stream's
 * position. Confined to one thread.
 */
final class StreamWatchdog {
  private final Duration timeout;
  private final SqlConnection.Work probe;
  private final LongSupplier clockNanos;
  private long sinceNanos;
  private boolean probed;

  StreamWatchdog(Duration timeout, SqlConnection.Work probe, LongSupplier clockNanos) {
    this.timeout = timeout;
    this.probe = probe;
    this.clockNanos = clockNanos;
    heard();
  }

  /** Notes that the stream has advanced. */
  void heard() {
    sinceNanos = clockNanos.getAsLong();
    probed = false;
  }

  /** Fails like a lost connection if the stream has been silent for the timeout. */
  void check() throws SQLException {
    if (clockNanos.getAsLong() - sinceNanos < timeout.toNanos() / 2) {
      return;
    }
    if (probed) {
      throw new SQLException(
          "the source's replication stream has been silent for " + timeout.toSeconds() + " s",
          "08006");
    }
    probe.run();
    sinceNanos = clockNanos.getAsLong();
    probed = true;
  }
}
