package io.phenixdb.server.rest;

import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.file.copy.FileFormats;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.servlet.http.HttpServletResponse;

/** Sends one result, batch by batch, so that no more than a batch is in memory. */
final class RowStream {
  private static final FileOptions WITH_HEADER =
      new FileOptions(Map.of(FileOption.HEADER, List.of("true")));

  private final RowFormat format;
  private final Result result;
  private final HttpServletResponse response;
  private final RecordText records;
  private final StringBuilder text = new StringBuilder();

  RowStream(RowFormat format, Result result, Session session, HttpServletResponse response) {
    this.format = format;
    this.result = result;
    this.response = response;
    List<FileColumn> columns = new ArrayList<>();
    for (ResultColumn column : result.columns()) {
      columns.add(new FileColumn(column.label(), column.type()));
    }
    this.records =
        FileFormats.named(format.fileFormat())
            .records(
                columns, format == RowFormat.CSV ? WITH_HEADER : FileOptions.NONE, session.zone());
  }

  /** Sends all of it. Errors of the first batch come before anything was sent. */
  void send() throws IOException {
    Batch batch = result.columns().isEmpty() ? null : result.next();
    response.setContentType(format.contentType() + "; charset=utf-8");
    OutputStream out = response.getOutputStream();
    String header = records.header();
    if (format == RowFormat.JSON) {
      begin();
    } else if (header != null && !result.columns().isEmpty()) {
      text.append(header).append(records.lineEnd());
    }
    boolean first = true;
    while (batch != null) {
      for (int row = 0; row < batch.size(); row++) {
        if (format == RowFormat.JSON) {
          text.append(first ? "\n" : ",\n");
        }
        records.append(batch, row, text);
        if (format != RowFormat.JSON) {
          text.append(records.lineEnd());
        }
        first = false;
      }
      write(out);
      batch = result.next();
    }
    if (format == RowFormat.JSON) {
      text.append("]}\n");
    }
    write(out);
  }

  private void write(OutputStream out) throws IOException {
    out.write(text.toString().getBytes(StandardCharsets.UTF_8));
    text.setLength(0);
  }

  /** What stands before the rows: the columns, how many rows have changed, and warnings. */
  private void begin() {
    text.append("{\"columns\":[");
    String separator = "";
    for (ResultColumn column : result.columns()) {
      text.append(separator).append("{\"name\":");
      JsonText.quote(text, column.label());
      text.append(",\"type\":");
      JsonText.quote(text, column.type().toString());
      text.append('}');
      separator = ",";
    }
    text.append(']');
    if (result.updateCount() >= 0) {
      text.append(",\"changed\":").append(result.updateCount());
    }
    if (!result.warnings().isEmpty()) {
      text.append(",\"warnings\":[");
      separator = "";
      for (String warning : result.warnings()) {
        text.append(separator);
        JsonText.quote(text, warning);
        separator = ",";
      }
      text.append(']');
    }
    text.append(",\"rows\":[");
  }
}
