package io.phenixdb.executor.monitor.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class TierMetersTest {
  private int samples;

  @Test
  void eachScrapeAsksTheTablesOnce() {
    MeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, new MockClock());
    new TierMeters(
            () -> {
              samples++;
              return List.of();
            })
        .bindTo(registry);
    assertEquals(6, registry.getMeters().size());
    for (int scrape = 1; scrape <= 3; scrape++) {
      registry.forEachMeter(meter -> assertEquals(0, ((Gauge) meter).value()));
      assertEquals(scrape, samples);
    }
  }
}
