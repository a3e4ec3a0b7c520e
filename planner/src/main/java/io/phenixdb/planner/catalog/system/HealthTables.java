package io.phenixdb.planner.catalog.system;

import static io.phenixdb.planner.catalog.system.SysTables.table;
import static io.phenixdb.planner.catalog.system.SystemColumns.bigint;
import static io.phenixdb.planner.catalog.system.SystemColumns.flag;
import static io.phenixdb.planner.catalog.system.SystemColumns.integer;
import static io.phenixdb.planner.catalog.system.SystemColumns.real;
import static io.phenixdb.planner.catalog.system.SystemColumns.text;
import static io.phenixdb.planner.catalog.system.SystemColumns.time;

import java.util.List;
import java.util.stream.Stream;

/** The tables of sys about the health of data, costs and the hardware. */
final class HealthTables {
  private HealthTables() {}

  static List<SystemTable> tables() {
    return Stream.concat(health().stream(), costs().stream()).toList();
  }

  private static List<SystemTable> health() {
    return List.of(
        table(
            "segment_health",
            text("schema_name"),
            text("table_name"),
            bigint("segment_id"),
            text("tier"),
            text("column_name"),
            text("codec"),
            bigint("value_count"),
            bigint("bytes"),
            real("bits_per_value"),
            real("entropy_bits"),
            real("compression_ratio")),
        table(
            "table_health",
            text("schema_name"),
            text("table_name"),
            bigint("bytes"),
            real("compression_ratio"),
            bigint("unread_rows"),
            bigint("unread_bytes"),
            text("filter_column"),
            bigint("filtered_scans"),
            real("expected_saving"),
            text("advice")),
        table(
            "vector_health",
            text("schema_name"),
            text("table_name"),
            text("column_name"),
            text("index_name"),
            real("drift"),
            flag("drifted"),
            real("recall"),
            real("near_duplicates"),
            text("warning"),
            text("baseline"),
            flag("mixed_models")),
        table(
            "access_clusters",
            integer("cluster_id"),
            text("kind"),
            text("schema_name"),
            text("table_name"),
            text("row_key"),
            bigint("transactions"),
            real("affinity")));
  }

  private static List<SystemTable> costs() {
    return List.of(
        table(
            "costs",
            text("schema_name"),
            text("role_name"),
            bigint("memory_bytes"),
            bigint("disk_bytes"),
            bigint("object_store_bytes"),
            real("requests_per_hour"),
            real("cpu_cores"),
            real("hourly_cost"),
            bigint("forecast_bytes"),
            real("forecast_hourly_cost"),
            time("disk_full_at"),
            real("watts"),
            text("energy_source")),
        table(
            "cost_forecast",
            time("as_of"),
            text("kind"),
            bigint("memory_bytes"),
            bigint("disk_bytes"),
            bigint("object_store_bytes"),
            bigint("disk_free_bytes"),
            real("hourly_cost")),
        SysTables.open(
            "tier_prices",
            text("tier"),
            real("hourly_price_per_gib"),
            real("price_per_read"),
            real("read_millis")),
        table(
            "placement",
            text("goal"),
            real("hourly_cost"),
            real("read_millis"),
            flag("feasible"),
            text("table_name"),
            text("tier"),
            text("target"),
            bigint("row_count"),
            bigint("bytes")),
        table("hardware", text("name"), text("value"), text("effect")));
  }
}
