package io.phenixdb.executor.session;

import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.io.InputStream;
import java.util.List;

/**
 * The client of a session that can send rows while a statement runs: those of {@code COPY ... FROM
 * STDIN} that do not follow in the statement's text. Used once a statement; the rows are read to
 * their end unless the statement fails.
 */
public interface CopySource {

  /**
   * Asks for records as text.
   *
   * @param fields how many a record has
   * @return their bytes, which end when the client says so; the reader closes it
   */
  InputStream text(int fields);

  /**
   * Asks for rows in the binary form that the client and its door have agreed on.
   *
   * @param types of the columns
   */
  BatchCursor binary(List<DataType> types);
}
