package io.phenixdb.jdbc.spi;

import org.jspecify.annotations.Nullable;

/**
 * A part of the rows of a {@code COPY ... FROM STDIN}. The parts together are the bytes of one
 * file, and may be cut anywhere.
 *
 * @param sql the statement, in the first part only
 * @param last whether the rows end with this part
 */
@SuppressWarnings("ArrayRecordComponent")
public record CopyPart(@Nullable String sql, byte[] rows, boolean last) {
  /** A size of parts that fits the smallest request limit of a server. */
  public static final int BYTES = 1 << 19;
}
