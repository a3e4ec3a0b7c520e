package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Checksums of the pages of a block's column, so that a few of its rows are read and verified
 * without the other pages. A column of one page has none: its own checksum does. Stateless.
 */
final class PageChecksums {
  static final int PAGE_BYTES = 4096;

  private PageChecksums() {}

  /** Bytes that the checksums of so long a column take. */
  static int bytes(int lengthBytes) {
    return lengthBytes <= PAGE_BYTES
        ? 0
        : Integer.BYTES * ((lengthBytes + PAGE_BYTES - 1) / PAGE_BYTES);
  }

  /** Appends the checksums of an encoded column. */
  static void write(byte[] column, ByteWriter out) {
    CRC32C crc = new CRC32C();
    for (int from = 0; from < column.length && bytes(column.length) > 0; from += PAGE_BYTES) {
      crc.reset();
      crc.update(column, from, Math.min(PAGE_BYTES, column.length - from));
      out.putInt((int) crc.getValue());
    }
  }

  /**
   * Verifies the pages that some bytes of a column lie in.
   *
   * @param checksums those of the column
   * @return behind the last page, or -1 when one of them is damaged
   */
  static int verify(ByteBuffer column, ByteBuffer checksums, int from, int to) {
    ByteBuffer wanted = checksums.slice().order(ByteOrder.LITTLE_ENDIAN);
    CRC32C crc = new CRC32C();
    int page = from / PAGE_BYTES;
    int at = page * PAGE_BYTES;
    for (; at < to; page++) {
      int length = Math.min(PAGE_BYTES, column.limit() - at);
      crc.reset();
      crc.update(column.slice(at, length));
      if ((int) crc.getValue() != wanted.getInt(Integer.BYTES * page)) {
        return -1;
      }
      at += length;
    }
    return at;
  }
}
