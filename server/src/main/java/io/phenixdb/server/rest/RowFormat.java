package io.phenixdb.server.rest;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The row format that a client requests. */
enum RowFormat {
  /** One object with the columns, the rows as objects, and how many rows have changed. */
  JSON("application/json", "json"),
  /** An object a line. */
  LINES("application/x-ndjson", "json"),
  /** Comma-separated values with a header. */
  CSV("text/csv", "csv"),
  /** Arrow's IPC streaming format, which is no format of COPY. */
  ARROW("application/vnd.apache.arrow.stream", "");

  private final String contentType;
  private final String fileFormat;

  RowFormat(String contentType, String fileFormat) {
    this.contentType = contentType;
    this.fileFormat = fileFormat;
  }

  String contentType() {
    return contentType;
  }

  /** The format of COPY that writes the rows. */
  String fileFormat() {
    return fileFormat;
  }

  /**
   * The first supported format in the Accept header.
   *
   * @throws DatabaseException 0A000 if none is supported
   */
  static RowFormat of(@Nullable String accept) {
    if (accept == null || accept.isBlank()) {
      return JSON;
    }
    for (String range : accept.split(",")) {
      String type = range.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
      if (type.equals("*/*") || type.equals("application/*")) {
        return JSON;
      }
      for (RowFormat format : values()) {
        if (format.contentType.equals(type) || type.equals("text/*") && format == CSV) {
          return format;
        }
      }
    }
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "rows are sent as application/json, application/x-ndjson, text/csv or "
            + ARROW.contentType
            + ", not as "
            + accept);
  }
}
