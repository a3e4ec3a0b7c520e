package io.phenixdb.storage.engine.report;

import java.util.List;

/**
 * The compression of a column in a table's segments.
 *
 * @param codecs names of the codecs of its blocks, those of most values first
 * @param values of all row versions
 * @param bytes that they take in the files
 */
public record ColumnCompression(int columnId, List<String> codecs, long values, long bytes) {
  public ColumnCompression {
    codecs = List.copyOf(codecs);
  }
}
