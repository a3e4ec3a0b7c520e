package io.phenixdb.executor.operator.summary;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;

/** The kinds of summaries, and their bytes: a letter, a version, and what the kind writes. */
public enum SummaryKind {
  PERCENTILES('P', "PERCENTILE_AGG"),
  DISTINCT_VALUES('D', "HYPERLOGLOG"),
  TIME_WEIGHT('T', "TIME_WEIGHT"),
  COUNTER('C', "COUNTER_AGG"),
  STATES('S', "STATE_AGG");

  private static final int VERSION = 1;
  private static final int HEAD_BYTES = 2;

  private final char letter;
  private final String aggregate;

  SummaryKind(char letter, String aggregate) {
    this.letter = letter;
    this.aggregate = aggregate;
  }

  /** The name of the function that makes it. */
  String aggregate() {
    return aggregate;
  }

  /** The bytes of a summary. */
  public static byte[] encode(Summary summary) {
    ByteWriter out = new ByteWriter(64);
    out.putByte(summary.kind().letter);
    out.putByte(VERSION);
    summary.write(out);
    return out.toByteArray();
  }

  /** The summary that bytes are; 22P03 when they are none, 0A000 for a later version. */
  public static Summary decode(byte[] bytes) {
    SummaryKind kind =
        Arrays.stream(values())
            .filter(each -> bytes.length > HEAD_BYTES && bytes[0] == each.letter && bytes[1] != 0)
            .findFirst()
            .orElseThrow(SummaryKind::damaged);
    if (bytes[1] != VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "this value of "
              + kind.aggregate
              + " has the version "
              + Byte.toUnsignedInt(bytes[1])
              + ", and only "
              + VERSION
              + " is known; read it with the release that wrote it");
    }
    ByteReader in = new ByteReader(bytes, "a summary");
    in.skip(HEAD_BYTES);
    try {
      Summary summary =
          switch (kind) {
            case PERCENTILES -> PercentileSketch.read(in);
            case DISTINCT_VALUES -> DistinctSketch.read(in);
            case TIME_WEIGHT -> new Spans(WeightedSpan.read(in));
            case COUNTER -> new Spans(CounterSpan.read(in));
            case STATES -> new Spans(StateSpan.read(in));
          };
      check(in.remaining() == 0);
      return summary;
    } catch (DatabaseException e) {
      // The reader speaks of damaged files, but these bytes are an argument.
      throw damaged();
    }
  }

  /** The summary itself if it is of this kind, else 42804. */
  public Summary require(Summary summary) {
    if (summary.kind() != this) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "a value of "
              + summary.kind().aggregate
              + " was given where one of "
              + aggregate
              + " is needed; keep each kind in a column of its own");
    }
    return summary;
  }

  /** Refuses bytes of which something does not hold. */
  static void check(boolean holds) {
    if (!holds) {
      throw damaged();
    }
  }

  private static DatabaseException damaged() {
    return new DatabaseException(
        SqlState.INVALID_BINARY_REPRESENTATION,
        "these bytes are no summary; give a value of PERCENTILE_AGG, HYPERLOGLOG, TIME_WEIGHT,"
            + " COUNTER_AGG or STATE_AGG, whole and unchanged");
  }
}
