package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.value.MutableValues;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.io.StringReader;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.util.Calendar;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The value of a parameter, in a form that can be bound repeatedly and on either database. Mutable
 * values are copied, and streams are buffered.
 */
final class Parameter {
  /** The bytes or characters that are buffered of a stream or a large object. */
  static final int MAX_BUFFERED = 16 << 20;

  /** Binds a value. */
  private interface Binding {
    void bind(PreparedStatement statement) throws SQLException;
  }

  private final Call setter;
  private final @Nullable Binding onPrimary;
  private final @Nullable Binding onSecondary;
  private final int size;

  private Parameter(
      Call setter, @Nullable Binding onPrimary, @Nullable Binding onSecondary, int size) {
    this.setter = setter;
    this.onPrimary = onPrimary;
    this.onSecondary = onSecondary;
    this.size = size;
  }

  /** Records a call of a setter whose second argument is the value. */
  static Parameter of(Call setter) throws SQLException {
    Object value = setter.argument(1);
    if (value instanceof Integer || value instanceof Long || value == null) {
      return plain(setter, 8);
    } else if (value instanceof String text) {
      return plain(setter, text.length());
    } else if (value instanceof java.util.Date || value instanceof Calendar) {
      return plain(setter.detached(), 8);
    } else if (value instanceof Collection<?> elements) {
      return plain(setter.detached(), elements.size());
    } else if (value.getClass().isArray()) {
      return plain(setter.detached(), java.lang.reflect.Array.getLength(value));
    }
    try {
      return value instanceof InputStream stream
          ? ofStream(setter, stream)
          : value instanceof Reader reader ? ofReader(setter, reader) : ofObject(setter, value);
    } catch (IOException e) {
      throw SqlErrors.of("58030", "cannot read parameter " + setter.argument(0) + ": " + e, e);
    }
  }

  private static Parameter plain(Call setter, int size) {
    return new Parameter(setter, null, null, size);
  }

  /** A value that only the primary database gets. */
  private static Parameter unrepeatable(Call setter) {
    return plain(setter, Integer.MAX_VALUE);
  }

  private static Parameter ofStream(Call setter, InputStream stream) throws IOException {
    byte[] bytes = stream.readNBytes(lengthToRead(setter));
    if (bytes.length > MAX_BUFFERED) {
      return unrepeatable(
          setter.with(1, new SequenceInputStream(new ByteArrayInputStream(bytes), stream)));
    }
    Binding binding = statement -> setter.with(1, new ByteArrayInputStream(bytes)).on(statement);
    return new Parameter(setter, binding, binding, bytes.length);
  }

  private static Parameter ofReader(Call setter, Reader reader) throws IOException {
    StringBuilder read = new StringBuilder();
    char[] chunk = new char[8192];
    int limit = lengthToRead(setter);
    for (int count = 0; count >= 0 && read.length() < limit; ) {
      count = reader.read(chunk, 0, Math.min(chunk.length, limit - read.length()));
      read.append(chunk, 0, Math.max(count, 0));
    }
    String text = read.toString();
    if (text.length() > MAX_BUFFERED) {
      PushbackReader whole = new PushbackReader(reader, text.length());
      whole.unread(text.toCharArray());
      return unrepeatable(setter.with(1, whole));
    }
    Binding binding = statement -> setter.with(1, new StringReader(text)).on(statement);
    return new Parameter(setter, binding, binding, text.length());
  }

  private static int lengthToRead(Call setter) {
    int position = setter.name().equals("setObject") ? 3 : 2;
    long declared =
        setter.argumentCount() > position && setter.argument(position) instanceof Number length
            ? length.longValue()
            : -1;
    return declared < 0 || declared > MAX_BUFFERED ? MAX_BUFFERED + 1 : (int) declared;
  }

  /** Large objects and arrays belong to the primary's driver, so the other gets their content. */
  private static Parameter ofObject(Call setter, Object value) throws SQLException {
    if (!(setter.argument(0) instanceof Integer index)) {
      return plain(setter, 8);
    }
    if (value instanceof Blob blob && blob.length() <= MAX_BUFFERED) {
      byte[] bytes = blob.length() == 0 ? new byte[0] : blob.getBytes(1, (int) blob.length());
      return new Parameter(setter, null, other -> other.setBytes(index, bytes), bytes.length);
    } else if (value instanceof Clob clob && clob.length() <= MAX_BUFFERED) {
      String text = clob.length() == 0 ? "" : clob.getSubString(1, (int) clob.length());
      return new Parameter(setter, null, other -> other.setString(index, text), text.length());
    } else if (value instanceof java.sql.Array array
        && MutableValues.copy(array.getArray()) instanceof Object[] all) {
      String type = array.getBaseTypeName();
      Binding copy = other -> other.setArray(index, other.getConnection().createArrayOf(type, all));
      return new Parameter(setter, null, copy, all.length);
    }
    boolean large = value instanceof Blob || value instanceof Clob || value instanceof SQLXML;
    return large ? unrepeatable(setter) : plain(setter, 8);
  }

  /** Roughly how many bytes, characters or elements it has; more than is buffered if unknown. */
  int size() {
    return size;
  }

  void bind(PreparedStatement statement, boolean primary) throws SQLException {
    Binding binding = primary ? onPrimary : onSecondary;
    if (binding != null) {
      binding.bind(statement);
    } else if (!bindWithoutReflection(statement)) {
      setter.on(statement);
    }
  }

  /** Binds the usual keys of a point query, for which reflection is a measurable cost. */
  private boolean bindWithoutReflection(PreparedStatement statement) throws SQLException {
    if (!(setter.argument(0) instanceof Integer index)) {
      return false;
    }
    switch (setter.name()) {
      case "setInt" -> statement.setInt(index, setter.argument(1, Integer.class));
      case "setLong" -> statement.setLong(index, setter.argument(1, Long.class));
      case "setString" -> statement.setString(index, (String) setter.argument(1));
      default -> {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return setter.toString();
  }
}
