package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Blob;
import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A binary value held by the client. */
public final class MemoryBlob implements Blob {
  private static final ContentStore<byte[]> NOWHERE = ignored -> {};

  private final ContentStore<byte[]> store;
  private byte @Nullable [] content;

  /** A blob that keeps the array. */
  public MemoryBlob(byte[] content) {
    this(content, NOWHERE);
  }

  /** A blob whose changes also go to a store. */
  public MemoryBlob(byte[] content, ContentStore<byte[]> store) {
    this.content = content;
    this.store = store;
  }

  private void change(byte[] changed) throws SQLException {
    store.put(changed);
    content = changed;
  }

  private byte[] content() throws SQLException {
    byte[] present = content;
    if (present == null) {
      throw SqlErrors.closed("blob");
    }
    return present;
  }

  private static void checkRange(long position, long length, int size) throws SQLException {
    if (position < 1 || length < 0 || position - 1 > size) {
      throw SqlErrors.of(
          "22011", "position " + position + ", length " + length + " of " + size + " bytes");
    }
  }

  @Override
  public long length() throws SQLException {
    return content().length;
  }

  @Override
  public byte[] getBytes(long position, int length) throws SQLException {
    byte[] present = content();
    checkRange(position, length, present.length);
    int from = (int) position - 1;
    return Arrays.copyOfRange(present, from, (int) Math.min(present.length, from + (long) length));
  }

  @Override
  public InputStream getBinaryStream() throws SQLException {
    return new ByteArrayInputStream(content());
  }

  @Override
  public InputStream getBinaryStream(long position, long length) throws SQLException {
    return new ByteArrayInputStream(getBytes(position, (int) Math.min(Integer.MAX_VALUE, length)));
  }

  @Override
  public long position(byte[] pattern, long start) throws SQLException {
    byte[] present = content();
    checkRange(start, 0, present.length);
    for (int i = (int) start - 1; i + pattern.length <= present.length; i++) {
      if (Arrays.equals(present, i, i + pattern.length, pattern, 0, pattern.length)) {
        return i + 1L;
      }
    }
    return -1;
  }

  @Override
  public long position(Blob pattern, long start) throws SQLException {
    return position(pattern.getBytes(1, (int) pattern.length()), start);
  }

  @Override
  public int setBytes(long position, byte[] bytes) throws SQLException {
    return setBytes(position, bytes, 0, bytes.length);
  }

  @Override
  public int setBytes(long position, byte[] bytes, int offset, int length) throws SQLException {
    byte[] present = content();
    checkRange(position, length, Integer.MAX_VALUE - 1); // A gap is filled with zeros.
    int from = (int) position - 1;
    byte[] grown = Arrays.copyOf(present, Math.max(present.length, Math.addExact(from, length)));
    System.arraycopy(bytes, offset, grown, from, length);
    change(grown);
    return length;
  }

  @Override
  public OutputStream setBinaryStream(long position) throws SQLException {
    checkRange(position, content().length, Integer.MAX_VALUE - 1);
    return new ByteArrayOutputStream() {
      @Override
      public void flush() throws IOException {
        try {
          setBytes(position, toByteArray());
        } catch (SQLException e) {
          throw new IOException(e);
        }
      }

      @Override
      public void close() throws IOException {
        flush();
      }
    };
  }

  /** A large object also grows, with zeros, as in PostgreSQL. */
  @Override
  public void truncate(long length) throws SQLException {
    byte[] present = content();
    long kept = Math.max(0, store.equals(NOWHERE) ? Math.min(length, present.length) : length);
    if (kept >= Integer.MAX_VALUE) {
      throw SqlErrors.of("54000", "a blob cannot have " + length + " bytes");
    }
    change(Arrays.copyOf(present, (int) kept));
  }

  @Override
  public void free() {
    content = null;
  }
}
