package io.phenixdb.server.telemetry.format;

import io.phenixdb.server.telemetry.store.Points;
import io.phenixdb.server.telemetry.store.SeriesHash;
import io.phenixdb.server.telemetry.store.TableRows;
import io.phenixdb.server.telemetry.store.TableShape;
import io.phenixdb.server.telemetry.store.ValueKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the InfluxDB line protocol: {@code measurement,tag=value field=value timestamp}. A
 * measurement is a table, and each tag and field is a column. The parts of a request are its lines.
 * Confined to one thread.
 */
public final class LineProtocol {
  private static final TableShape SHAPE = new TableShape(TableShape.POINT_KEY, List.of());
  private static final Comparator<Tag> BY_NAME =
      (left, right) -> Arrays.compareUnsigned(left.key().name(), right.key().name());
  private static final int SERIES_BYTES = 200;
  private static final int TAG_BYTES = 48;

  private final byte[] body;
  private final Precision precision;
  private final long nowMicros;
  private final Points points;
  private final LineScanner scanner;
  private final SeriesHash hash = new SeriesHash();
  private final Map<Slice, Measurement> measurements = new HashMap<>();
  private final Map<Slice, Series> seriesByText = new HashMap<>();

  @SuppressWarnings("ArrayRecordComponent") // Tags are never compared.
  private record Tag(Measurement.Key key, byte[] value) {}

  /** A measurement with its tags, and the last point that the request has had for them. */
  private static final class Series {
    final Measurement measurement;
    final List<Tag> tags;
    final byte[] identifier;
    int lastRow = -1;
    long lastMicros;
    int lastNanos;

    Series(Measurement measurement, List<Tag> tags, byte[] identifier) {
      this.measurement = measurement;
      this.tags = tags;
      this.identifier = identifier;
    }
  }

  private LineProtocol(byte[] body, Precision precision, long nowMicros, Points points) {
    this.body = body;
    this.precision = precision;
    this.nowMicros = nowMicros;
    this.points = points;
    this.scanner = new LineScanner(body);
  }

  /**
   * The reader of a body.
   *
   * @param nowMicros the time of lines without a timestamp
   */
  public static Points.Reader reader(byte[] body, Precision precision, long nowMicros) {
    return points -> new LineProtocol(body, precision, nowMicros, points).readLines();
  }

  private void readLines() {
    while (scanner.next()) {
      try {
        readLine();
      } catch (DatabaseException reason) {
        points.refuse(scanner.line(), withLine(reason));
      }
    }
  }

  private DatabaseException withLine(DatabaseException reason) {
    String span =
        scanner.lastLine() == scanner.line()
            ? ""
            : "; a string continues this line up to line " + scanner.lastLine();
    return new DatabaseException(
        reason.state(), reason.getMessage() + span + " (" + scanner.excerpt() + ")", reason);
  }

  private void readLine() {
    requireFields();
    Slice text = new Slice(body, scanner.start(), scanner.seriesEnd());
    Series known = seriesByText.get(text);
    Measurement measurement = known == null ? measurement() : known.measurement;
    try {
      Series series = known == null ? series(measurement) : known;
      addPoint(series);
      if (known == null) {
        seriesByText.put(text, series);
      }
    } catch (DatabaseException reason) {
      measurement.abandonLine();
      throw reason;
    }
  }

  private void requireFields() {
    if (body[scanner.start()] == '#') {
      throw LineText.malformed("a comment has a carriage return; end each line with a line feed");
    }
    if (scanner.fieldCount() == 0) {
      throw LineText.malformed("the line has no field");
    }
    if (scanner.fieldCount() > LineScanner.MAX_FIELDS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the line has more than " + LineScanner.MAX_FIELDS + " fields");
    }
    for (int field = 0; field < scanner.fieldCount(); field++) {
      int valueStart = scanner.valueStart(field);
      if (valueStart == LineScanner.NO_VALUE || valueStart == scanner.valueEnd(field)) {
        throw LineText.malformed(
            "the field "
                + LineText.shown(body, scanner.nameStart(field), scanner.valueEnd(field))
                + " has no value; write name=value, and escape spaces and commas with a backslash");
      }
    }
  }

  private Measurement measurement() {
    int start = scanner.start();
    if (body[start] == ',') {
      throw LineText.malformed("the line has no measurement");
    }
    int end = find(',', start + 1, scanner.seriesEnd());
    return measurements.computeIfAbsent(
        new Slice(body, start, end),
        _ -> new Measurement(body, points.table(LineText.measurement(body, start, end), SHAPE)));
  }

  /** The identifier does not depend on the order of the tags. */
  private Series series(Measurement measurement) {
    List<Tag> tags = new ArrayList<>();
    int comma = find(',', scanner.start() + 1, scanner.seriesEnd());
    while (comma < scanner.seriesEnd()) {
      int start = comma + 1;
      comma = find(',', start, scanner.seriesEnd());
      int equals = find('=', start, comma);
      if (equals + 1 >= comma) {
        throw LineText.malformed("the tag " + LineText.shown(body, start, comma) + " has no value");
      }
      points.charge(TAG_BYTES);
      Measurement.Key key = measurement.key(tags.size(), start, equals, ValueKind.TAG);
      tags.add(new Tag(key, LineText.name(body, equals + 1, comma)));
    }
    points.charge(SERIES_BYTES);
    tags.sort(BY_NAME);
    for (Tag tag : tags) {
      hash.add(tag.key().name()).add(tag.value());
    }
    return new Series(measurement, tags, hash.finish());
  }

  /** The position of the next such character without a backslash before it, or the end. */
  private int find(char wanted, int from, int end) {
    int at = from;
    while (at < end && (body[at] != wanted || body[at - 1] == '\\')) {
      at++;
    }
    return at;
  }

  private void addPoint(Series series) {
    long micros = nowMicros;
    int nanos = 0;
    if (scanner.timestampStart() < scanner.end()) {
      long timestamp = LineValues.timestamp(body, scanner.timestampStart(), scanner.end());
      micros = precision.micros(timestamp);
      nanos = precision.extraNanos(timestamp);
    }
    TableRows rows = series.measurement.rows();
    rows.addPointKey(series.identifier, micros, nanos);
    for (Tag tag : series.tags) {
      tag.key().column().addTag(tag.value());
    }
    addFields(series.measurement);
    if (series.lastRow < 0 || series.lastMicros != micros || series.lastNanos != nanos) {
      series.lastRow = rows.size();
      series.lastMicros = micros;
      series.lastNanos = nanos;
    }
    rows.endRow(scanner.line(), series.lastRow);
  }

  private void addFields(Measurement measurement) {
    for (int field = 0; field < scanner.fieldCount(); field++) {
      int start = scanner.valueStart(field);
      int end = scanner.valueEnd(field);
      ValueKind kind = LineValues.kind(body, start, end);
      Measurement.Key key = measurement.key(field, scanner.nameStart(field), start - 1, kind);
      LineValues.add(body, start, end, kind, key.column());
    }
  }
}
