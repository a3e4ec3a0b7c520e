package io.phenixdb.migration.source.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.migration.model.MigrationException;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StreamWatchdogTest {
  private long nanos;
  private int probes;

  @Test
  void onlyAStreamThatIgnoresAProbeTimesOut() throws SQLException {
    StreamWatchdog watchdog = new StreamWatchdog(Duration.ofNanos(10), () -> probes++, () -> nanos);
    nanos = 100;
    watchdog.check();
    watchdog.heard();
    nanos = 105;
    watchdog.check();
    nanos = 109;
    watchdog.check();
    assertEquals(2, probes);
    nanos = 110;
    assertTrue(
        MigrationException.isConnectionFailure(assertThrows(SQLException.class, watchdog::check)));
  }
}
