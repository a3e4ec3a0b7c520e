package io.phenixdb.server.telemetry.format;

import io.phenixdb.server.telemetry.store.Points;
import io.phenixdb.server.telemetry.store.SeriesHash;
import io.phenixdb.server.telemetry.store.TableRows;
import io.phenixdb.server.telemetry.store.TableShape;
import io.phenixdb.server.telemetry.store.TableShape.Column;
import io.phenixdb.server.telemetry.store.ValueKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The three tables that hold the metrics of Prometheus and OpenTelemetry. Confined to one thread.
 */
final class MetricTables {
  private static final Column METRIC = new Column("metric", ValueKind.STRING);
  private static final Column LABELS = new Column("labels", ValueKind.JSON);
  private static final Column RESOURCE = new Column("resource", ValueKind.JSON);
  private static final Column VALUE = new Column("value", ValueKind.FLOAT);
  private static final Column START_TIME = new Column("start_time", ValueKind.TIME);
  private static final Column TYPE = new Column("type", ValueKind.STRING);
  private static final Column UNIT = new Column("unit", ValueKind.STRING);
  private static final Column HELP = new Column("help", ValueKind.STRING);

  private static final TableShape SERIES =
      new TableShape(List.of(TableShape.SERIES), List.of(METRIC, LABELS, RESOURCE));
  private static final TableShape SAMPLES =
      new TableShape(TableShape.POINT_KEY, List.of(VALUE, START_TIME));
  private static final TableShape METADATA =
      new TableShape(List.of(METRIC, TYPE, UNIT, HELP), List.of());

  private static final int SERIES_BYTES = 100;

  private final Points points;
  private final SeriesHash hash = new SeriesHash();

  /**
   * A value at a time.
   *
   * @param value null for the marker that a series has ended
   * @param startTimestamp when the interval of the value began, or 0
   */
  record Sample(@Nullable Double value, long timestamp, long startTimestamp, Precision unit) {}

  /** What senders say about a metric. Each text can be empty. */
  record Metadata(String metric, String type, String unit, String help) {}

  MetricTables(Points points) {
    this.points = points;
  }

  /**
   * Adds a series, and returns its identifier.
   *
   * @param resource the JSON object of OpenTelemetry's resource, or no bytes for Prometheus
   */
  byte[] addSeries(int part, String metric, Labels labels, byte[] resource) {
    if (metric.isEmpty()) {
      throw new DatabaseException(SqlState.INVALID_NAME, "the metric has no name");
    }
    byte[] name = utf8(metric);
    byte[] json = labels.json();
    points.charge((long) SERIES_BYTES + name.length + json.length + resource.length);
    byte[] identifier = hash.add(name).add(json).add(resource).finish();
    addRow(
        points.table("metric_series", SERIES),
        part,
        rows -> {
          rows.column(TableShape.SERIES).addSeries(identifier);
          rows.column(METRIC).addString(name);
          rows.column(LABELS).addString(json);
          if (resource.length > 0) {
            rows.column(RESOURCE).addString(resource);
          }
        });
    return identifier;
  }

  void addSample(int part, byte[] series, Sample sample) {
    Precision unit = sample.unit();
    addRow(
        points.table("metric_samples", SAMPLES),
        part,
        rows -> {
          long timestamp = sample.timestamp();
          rows.addPointKey(series, unit.micros(timestamp), unit.extraNanos(timestamp));
          if (sample.value() instanceof Double value) {
            rows.column(VALUE).addFloat(value);
          }
          if (sample.startTimestamp() != 0) {
            rows.column(START_TIME).addTime(unit.micros(sample.startTimestamp()));
          }
        });
  }

  void addMetadata(int part, Metadata metadata) {
    addRow(
        points.table("metric_metadata", METADATA),
        part,
        rows -> {
          rows.column(METRIC).addString(utf8(metadata.metric()));
          rows.column(TYPE).addString(utf8(metadata.type()));
          rows.column(UNIT).addString(utf8(metadata.unit()));
          rows.column(HELP).addString(utf8(metadata.help()));
        });
  }

  private static void addRow(TableRows rows, int part, Consumer<TableRows> values) {
    try {
      values.accept(rows);
    } catch (DatabaseException reason) {
      rows.abandonRow();
      throw reason;
    }
    rows.endRow(part);
  }

  private static byte[] utf8(String text) {
    return Labels.requireText(text).getBytes(StandardCharsets.UTF_8);
  }

  /** A reason with the name of the metric that it concerns. */
  static DatabaseException about(String metric, DatabaseException reason) {
    return metric.isEmpty()
        ? reason
        : new DatabaseException(
            reason.state(), "%s (%.200s)".formatted(reason.getMessage(), metric), reason);
  }
}
