package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.engine.PublishedTable;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Writes a {@link PublishedTable} as compressed JSON, which each of its commits repeats. Stateless.
 */
public final class PublishedTableCodec {
  private static final String SOURCE = "a published table in the change feed";

  private PublishedTableCodec() {}

  /** The bytes of a table. */
  public static byte[] encode(PublishedTable table) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(bytes)) {
      out.write(JsonText.write(RecordJson.toJson(table)).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static PublishedTable decode(byte[] bytes) {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
      String json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return RecordJson.fromJson(JsonText.read(json, SOURCE), PublishedTable.class, SOURCE);
    } catch (IOException e) {
      throw new DatabaseException(SqlState.DATA_CORRUPTED, SOURCE + " is damaged", e);
    }
  }
}
