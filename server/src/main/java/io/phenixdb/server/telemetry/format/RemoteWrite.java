package io.phenixdb.server.telemetry.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.phenixdb.server.telemetry.store.Points;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the message {@code prometheus.WriteRequest} of remote write 1.0. The field numbers are
 * those of Prometheus's {@code prompb/remote.proto} and {@code prompb/types.proto}. The parts of a
 * request are its series and its metadata entries. Confined to one thread.
 */
public final class RemoteWrite {
  private static final int REQUEST_SERIES = 1 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  private static final int REQUEST_METADATA = 3 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

  private static final int SERIES_LABEL = 1 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  private static final int SERIES_SAMPLE = 2 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  private static final int SERIES_EXEMPLAR = 3 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  private static final int SERIES_HISTOGRAM = 4 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

  private static final int LABEL_NAME = 1 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  private static final int LABEL_VALUE = 2 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

  private static final int SAMPLE_VALUE = 1 << 3 | WireFormat.WIRETYPE_FIXED64;
  private static final int SAMPLE_TIMESTAMP = 2 << 3 | WireFormat.WIRETYPE_VARINT;

  private static final int METADATA_TYPE = 1 << 3 | WireFormat.WIRETYPE_VARINT;
  private static final int METADATA_FAMILY = 2 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  private static final int METADATA_HELP = 4 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
  private static final int METADATA_UNIT = 5 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

  private static final List<String> METRIC_TYPES =
      List.of(
          "unknown",
          "counter",
          "gauge",
          "histogram",
          "gaugehistogram",
          "summary",
          "info",
          "stateset");

  /** The NaN by which Prometheus says that a series has ended. */
  private static final long STALE_MARKER_BITS = 0x7ff0000000000002L;

  private static final String NAME_LABEL = "__name__";
  private static final byte[] NO_RESOURCE = {};
  private static final int ENTRY_BYTES = 64;

  private final Points points;
  private final MetricTables tables;
  private int part;

  private record Label(ByteString name, ByteString value) {}

  private RemoteWrite(Points points) {
    this.points = points;
    this.tables = new MetricTables(points);
  }

  /** The reader of a decompressed body. It raises 08P01 if that is no such message. */
  public static Points.Reader reader(byte[] body) {
    return points -> {
      try {
        new RemoteWrite(points).readRequest(open(UnsafeByteOperations.unsafeWrap(body)));
      } catch (IOException e) {
        throw new DatabaseException(
            SqlState.PROTOCOL_VIOLATION, "the body is no WriteRequest: " + e.getMessage(), e);
      }
    };
  }

  private static CodedInputStream open(ByteString message) {
    CodedInputStream in = message.newCodedInput();
    in.enableAliasing(true);
    return in;
  }

  private void readRequest(CodedInputStream in) throws IOException {
    while (!in.isAtEnd()) {
      int tag = in.readTag();
      switch (tag) {
        case REQUEST_SERIES -> readSeries(open(in.readBytes()));
        case REQUEST_METADATA -> readMetadata(open(in.readBytes()));
        default -> in.skipField(tag);
      }
    }
  }

  private void readSeries(CodedInputStream in) throws IOException {
    part++;
    List<Label> labels = new ArrayList<>();
    List<MetricTables.Sample> samples = new ArrayList<>();
    while (!in.isAtEnd()) {
      points.charge(ENTRY_BYTES);
      int tag = in.readTag();
      switch (tag) {
        case SERIES_LABEL -> labels.add(readLabel(open(in.readBytes())));
        case SERIES_SAMPLE -> samples.add(readSample(open(in.readBytes())));
        case SERIES_EXEMPLAR -> skip(in, tag, "exemplars");
        case SERIES_HISTOGRAM -> skip(in, tag, "native histograms");
        default -> in.skipField(tag);
      }
    }
    if (!samples.isEmpty()) {
      addSeries(labels, samples);
    }
  }

  private void skip(CodedInputStream in, int tag, String what) throws IOException {
    in.skipField(tag);
    points.omit(what);
  }

  private void addSeries(List<Label> sent, List<MetricTables.Sample> samples) {
    String metric = "";
    try {
      Labels labels = new Labels();
      for (Label label : sent) {
        String name = text(label.name());
        if (name.equals(NAME_LABEL) && metric.isEmpty()) {
          metric = text(label.value());
        } else if (!label.value().isEmpty()) { // For Prometheus, an empty label is an absent one.
          labels.add(name, text(label.value()));
        }
      }
      byte[] series = tables.addSeries(part, metric, labels, NO_RESOURCE);
      samples.forEach(sample -> tables.addSample(part, series, sample));
    } catch (DatabaseException reason) {
      points.refuse(part, MetricTables.about(metric, reason));
    }
  }

  private static String text(ByteString bytes) {
    if (!bytes.isValidUtf8()) {
      throw new DatabaseException(
          SqlState.CHARACTER_NOT_IN_REPERTOIRE, "a text is not valid UTF-8");
    }
    return bytes.toStringUtf8();
  }

  private static Label readLabel(CodedInputStream in) throws IOException {
    ByteString name = ByteString.EMPTY;
    ByteString value = ByteString.EMPTY;
    while (!in.isAtEnd()) {
      int tag = in.readTag();
      switch (tag) {
        case LABEL_NAME -> name = in.readBytes();
        case LABEL_VALUE -> value = in.readBytes();
        default -> in.skipField(tag);
      }
    }
    return new Label(name, value);
  }

  private static MetricTables.Sample readSample(CodedInputStream in) throws IOException {
    long bits = 0;
    long millis = 0;
    while (!in.isAtEnd()) {
      int tag = in.readTag();
      switch (tag) {
        case SAMPLE_VALUE -> bits = in.readFixed64();
        case SAMPLE_TIMESTAMP -> millis = in.readInt64();
        default -> in.skipField(tag);
      }
    }
    Double value = bits == STALE_MARKER_BITS ? null : Double.longBitsToDouble(bits);
    return new MetricTables.Sample(value, millis, 0, Precision.MILLISECONDS);
  }

  private void readMetadata(CodedInputStream in) throws IOException {
    part++;
    int type = 0;
    ByteString family = ByteString.EMPTY;
    ByteString help = ByteString.EMPTY;
    ByteString unit = ByteString.EMPTY;
    while (!in.isAtEnd()) {
      int tag = in.readTag();
      switch (tag) {
        case METADATA_TYPE -> type = in.readEnum();
        case METADATA_FAMILY -> family = in.readBytes();
        case METADATA_HELP -> help = in.readBytes();
        case METADATA_UNIT -> unit = in.readBytes();
        default -> in.skipField(tag);
      }
    }
    String typeName = METRIC_TYPES.get(type >= 0 && type < METRIC_TYPES.size() ? type : 0);
    try {
      tables.addMetadata(
          part, new MetricTables.Metadata(text(family), typeName, text(unit), text(help)));
    } catch (DatabaseException reason) {
      points.refuse(part, MetricTables.about(family.toStringUtf8(), reason));
    }
  }
}
