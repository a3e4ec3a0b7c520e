package io.phenixdb.executor.monitor.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.session.ReplicationSlots;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.storage.engine.PublicationFeed;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.log.effects.CommitTimestamp;

/** The meters of replication slots. Stateless. */
public final class SlotMeters {
  private SlotMeters() {}

  /** Registers the meters of a database's slots. */
  public static void bind(MeterRegistry registry, StorageEngine engine, SessionRegistry sessions) {
    Gauge.builder("phenix.replication.slots.lost", () -> lost(sessions.slots(engine)))
        .description("Replication slots whose commits are missing")
        .register(registry);
    Gauge.builder("phenix.replication.slot.lag.seconds", () -> lagSeconds(sessions.slots(engine)))
        .description("Time from the least position of a replication slot to the newest commit")
        .register(registry);
  }

  private static long lost(ReplicationSlots slots) {
    return slots.all().stream().filter(ReplicationSlots.Status::lost).count();
  }

  private static double lagSeconds(ReplicationSlots slots) {
    if (!(slots.engine().journal().publications() instanceof PublicationFeed feed)) {
      return 0;
    }
    long newest = CommitTimestamp.millis(feed.newest());
    return slots.all().stream()
            .filter(slot -> !slot.lost())
            .mapToLong(slot -> newest - CommitTimestamp.millis(slot.confirmed()))
            .reduce(0, Math::max)
        / 1000.0;
  }
}
