package io.phenixdb.executor.monitor.cost;

import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.tier.RemoteStores;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The prices that the operator has set, in any currency. Thread-safe. */
public final class Prices {
  /** Bytes of a GiB. */
  public static final double GIB = 1 << 30;

  private static final double HOURS_PER_MONTH = 730;

  /** The usual times of decoding a block that is not cached, without and with Zstandard. */
  private static final double LIGHT_READ_MILLIS = 0.035;

  private static final double COLD_READ_MILLIS = 0.13;

  private final StorageEngine engine;
  private final NumberSetting memory;
  private final NumberSetting disk;
  private final NumberSetting requests;
  private final NumberSetting cpu;
  private final NumberSetting remoteReadMillis;

  /** What is paid for. */
  public enum Resource {
    MEMORY,
    DISK,
    OBJECT_STORE,
    REQUESTS,
    CPU
  }

  /**
   * What it takes to keep and to read rows in a tier.
   *
   * @param readMillis the time of reading a block that is not cached
   */
  public record TierPrice(
      TierPlace place, double hourlyPerGib, double perRead, double readMillis) {}

  /** Adds the prices to the settings. */
  public Prices(StorageEngine engine, SystemSettings settings) {
    this.engine = engine;
    this.memory = price(settings, "memory_price_per_gib", "Monthly price of a GiB of memory.");
    this.disk = price(settings, "disk_price_per_gib", "Monthly price of a GiB on local disks.");
    this.requests =
        price(settings, "request_price_per_million", "Price of a million object store requests.");
    this.cpu = price(settings, "cpu_price_per_hour", "Price of an hour of CPU time.");
    this.remoteReadMillis =
        new NumberSetting(
            settings,
            "remote_read_millis",
            "30",
            "Milliseconds that placement assumes for a read from an object store.");
  }

  private static NumberSetting price(SystemSettings settings, String name, String description) {
    return new NumberSetting(settings, name, "0", description);
  }

  /** The cost of an hour. */
  public double hourly(Usage usage) {
    return Stream.of(Resource.values()).mapToDouble(resource -> hourly(usage, resource)).sum();
  }

  /** The cost of one resource for an hour. */
  double hourly(Usage usage, Resource resource) {
    return switch (resource) {
      case MEMORY -> usage.memoryBytes() / GIB * memory.value() / HOURS_PER_MONTH;
      case DISK -> usage.diskBytes() / GIB * disk.value() / HOURS_PER_MONTH;
      case OBJECT_STORE -> usage.objectBytes() / GIB * objectPrice() / HOURS_PER_MONTH;
      case REQUESTS -> usage.requestsPerHour() / 1e6 * requests.value();
      case CPU -> usage.cores() * cpu.value();
    };
  }

  private double objectPrice() {
    return engine.settings().current().remote().pricePerGib().doubleValue();
  }

  /** The built-in tiers, and then the custom ones. */
  public List<TierPrice> ofTiers(Catalog catalog) {
    double local = (engine.directory() == null ? memory : disk).value() / HOURS_PER_MONTH;
    List<TierPrice> all = new ArrayList<>();
    for (Tier tier : Tier.values()) {
      double millis = tier == Tier.COLD ? COLD_READ_MILLIS : LIGHT_READ_MILLIS;
      all.add(new TierPrice(TierPlace.of(tier), local, 0, millis));
    }
    for (TierDefinition tier : catalog.tiers()) {
      all.add(
          RemoteStores.isRemote(tier.location())
              ? new TierPrice(
                  tier.place(),
                  objectPrice() / HOURS_PER_MONTH,
                  requests.value() / 1e6,
                  remoteReadMillis.value())
              : new TierPrice(tier.place(), local, 0, COLD_READ_MILLIS));
    }
    return all;
  }
}
