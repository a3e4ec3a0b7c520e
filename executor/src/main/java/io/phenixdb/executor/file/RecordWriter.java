package io.phenixdb.executor.file;

import io.phenixdb.storage.column.batch.Batch;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.Charset;

/** Writes records of a text; a character that the encoding lacks is an error. */
final class RecordWriter implements RowWriter {
  private final Writer out;
  private final RecordText records;
  private final StringBuilder text = new StringBuilder();

  RecordWriter(OutputStream out, RecordText records, Charset charset) throws IOException {
    this.out = new BufferedWriter(new OutputStreamWriter(out, charset.newEncoder()));
    this.records = records;
    String header = records.header();
    if (header != null) {
      this.out.append(header).append(records.lineEnd());
    }
  }

  @Override
  public void write(Batch batch) throws IOException {
    for (int row = 0; row < batch.size(); row++) {
      text.setLength(0);
      records.append(batch, row, text);
      out.append(text.append(records.lineEnd()));
    }
  }

  @Override
  public void finish() throws IOException {
    out.flush();
  }
}
