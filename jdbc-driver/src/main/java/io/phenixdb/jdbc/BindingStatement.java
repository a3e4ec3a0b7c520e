package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.Prepared;
import io.phenixdb.jdbc.value.TargetTypes;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.OffsetTime;
import java.util.Calendar;
import org.jspecify.annotations.Nullable;

/**
 * The setters of a prepared statement. Every value is kept as the engine takes it, so that nothing
 * of it is lost in Avatica's typed values. Long because JDBC's interface is.
 */
abstract class BindingStatement extends ExecutingStatement implements PreparedStatement {
  final ParameterValues values;

  BindingStatement(
      PhenixConnection connection, Prepared prepared, int type, int concurrency, int holdability)
      throws SQLException {
    super(connection, prepared.handle(), type, concurrency, holdability);
    this.values = new ParameterValues(prepared.parameters(), prepared.assumed());
  }

  /** Has the database describe the statement if its types are only assumed. */
  abstract void requireTypes() throws SQLException;

  private void bind(int index, @Nullable Object value) throws SQLException {
    checkOpen();
    // The database can store the character, but PostgreSQL's driver refuses it.
    if (owner.mode().compatibility().usesPgjdbcClasses()
        && value instanceof String text
        && text.indexOf(0) >= 0) {
      throw SqlErrors.of("22021", "a text cannot contain the character 0x00 in PostgreSQL");
    }
    values.set(index, value);
  }

  private void bindObject(int index, @Nullable Object value, @Nullable Calendar calendar)
      throws SQLException {
    checkOpen();
    if (value instanceof Blob || value instanceof Clob) {
      bindLob(index, ParameterValues.content(value));
    } else {
      if (values.hasAssumedTypes() && ParameterValues.needsTrueType(value)) {
        requireTypes();
      }
      values.setObject(index, value, calendar);
    }
  }

  /** Binds the content of a Blob or Clob, or the OID of a large object with that content. */
  private void bindLob(int index, @Nullable Object content) throws SQLException {
    checkOpen();
    requireTypes();
    values.set(
        index,
        content != null && values.takesOid(index) ? LargeObjects.create(owner, content) : content);
  }

  @Override
  public void clearParameters() throws SQLException {
    checkOpen();
    values.clear();
  }

  @Override
  public void setBoolean(int index, boolean value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setByte(int index, byte value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setShort(int index, short value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setInt(int index, int value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setLong(int index, long value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setFloat(int index, float value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setDouble(int index, double value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setBigDecimal(int index, @Nullable BigDecimal value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setString(int index, @Nullable String value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setNString(int index, @Nullable String value) throws SQLException {
    bind(index, value);
  }

  @Override
  public void setBytes(int index, byte @Nullable [] value) throws SQLException {
    bind(index, value == null ? null : value.clone());
  }

  @Override
  public void setNull(int index, int sqlType) throws SQLException {
    bind(index, null);
  }

  @Override
  public void setNull(int index, int sqlType, @Nullable String typeName) throws SQLException {
    bind(index, null);
  }

  @Override
  public void setDate(int index, @Nullable Date value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setDate(int index, @Nullable Date value, @Nullable Calendar calendar)
      throws SQLException {
    bindObject(index, value, calendar);
  }

  @Override
  public void setTime(int index, @Nullable Time value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setTime(int index, @Nullable Time value, @Nullable Calendar calendar)
      throws SQLException {
    bindObject(index, value, calendar);
  }

  @Override
  public void setTimestamp(int index, @Nullable Timestamp value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setTimestamp(int index, @Nullable Timestamp value, @Nullable Calendar calendar)
      throws SQLException {
    bindObject(index, value, calendar);
  }

  @Override
  public void setObject(int index, @Nullable Object value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setObject(int index, @Nullable Object value, int sqlType) throws SQLException {
    if (sqlType == Types.TIME && (value instanceof java.util.Date || value instanceof OffsetTime)) {

      // PostgreSQL's driver keeps the offset, since TIME also stands for timetz.
      setObject(index, value instanceof java.util.Date moment ? new Time(moment.getTime()) : value);
      return;
    }
    Object given =
        sqlType == Types.TIME && value instanceof String text
            ? TargetTypes.timeWithOffset(text)
            : value;
    setObject(index, TargetTypes.convert(given, sqlType, owner.foreignCalendar()));
  }

  @Override
  public void setObject(int index, @Nullable Object value, @Nullable SQLType type)
      throws SQLException {
    setObject(index, value, TargetTypes.number(type));
  }

  @Override
  public void setObject(
      int index, @Nullable Object value, @Nullable SQLType type, int scaleOrLength)
      throws SQLException {
    setObject(index, value, TargetTypes.number(type), scaleOrLength);
  }

  @Override
  public void setArray(int index, @Nullable Array value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setBlob(int index, @Nullable Blob value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setClob(int index, @Nullable Clob value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setNClob(int index, @Nullable NClob value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setURL(int index, @Nullable URL value) throws SQLException {
    bindObject(index, value, owner.foreignCalendar());
  }

  @Override
  public void setObject(int index, @Nullable Object value, int sqlType, int scaleOrLength)
      throws SQLException {
    if (value instanceof InputStream stream) {
      bind(index, ParameterValues.bytes(stream, scaleOrLength));
    } else if (value instanceof Reader reader) {
      bind(index, ParameterValues.text(reader, scaleOrLength));
    } else {
      setObject(index, TargetTypes.scaled(value, sqlType, scaleOrLength, owner.foreignCalendar()));
    }
  }

  @Override
  public void setAsciiStream(int index, @Nullable InputStream stream) throws SQLException {
    bind(index, ParameterValues.ascii(stream, -1));
  }

  @Override
  public void setAsciiStream(int index, @Nullable InputStream stream, int length)
      throws SQLException {
    bind(index, ParameterValues.ascii(stream, length));
  }

  @Override
  public void setAsciiStream(int index, @Nullable InputStream stream, long length)
      throws SQLException {
    bind(index, ParameterValues.ascii(stream, length));
  }

  @Override
  public void setBinaryStream(int index, @Nullable InputStream stream) throws SQLException {
    bind(index, ParameterValues.bytes(stream, -1));
  }

  @Override
  public void setBinaryStream(int index, @Nullable InputStream stream, int length)
      throws SQLException {
    setBinaryStream(index, stream, (long) length);
  }

  @Override
  public void setBinaryStream(int index, @Nullable InputStream stream, long length)
      throws SQLException {
    if (stream != null && length < 0) {
      throw SqlErrors.of("22023", "a stream length of " + length + " is negative");
    }
    bind(index, ParameterValues.bytes(stream, length));
  }

  @Override
  public void setBlob(int index, @Nullable InputStream stream) throws SQLException {
    bindLob(index, ParameterValues.bytes(stream, -1));
  }

  @Override
  public void setBlob(int index, @Nullable InputStream stream, long length) throws SQLException {
    bindLob(index, ParameterValues.bytes(stream, length));
  }

  @Override
  public void setCharacterStream(int index, @Nullable Reader reader) throws SQLException {
    bind(index, ParameterValues.text(reader, -1));
  }

  @Override
  public void setCharacterStream(int index, @Nullable Reader reader, int length)
      throws SQLException {
    bind(index, ParameterValues.text(reader, length));
  }

  @Override
  public void setCharacterStream(int index, @Nullable Reader reader, long length)
      throws SQLException {
    bind(index, ParameterValues.text(reader, length));
  }

  @Override
  public void setNCharacterStream(int index, @Nullable Reader reader) throws SQLException {
    bind(index, ParameterValues.text(reader, -1));
  }

  @Override
  public void setNCharacterStream(int index, @Nullable Reader reader, long length)
      throws SQLException {
    bind(index, ParameterValues.text(reader, length));
  }

  @Override
  public void setClob(int index, @Nullable Reader reader) throws SQLException {
    bindLob(index, ParameterValues.text(reader, -1));
  }

  @Override
  public void setClob(int index, @Nullable Reader reader, long length) throws SQLException {
    bindLob(index, ParameterValues.text(reader, length));
  }

  @Override
  public void setNClob(int index, @Nullable Reader reader) throws SQLException {
    bindLob(index, ParameterValues.text(reader, -1));
  }

  @Override
  public void setNClob(int index, @Nullable Reader reader, long length) throws SQLException {
    bindLob(index, ParameterValues.text(reader, length));
  }

  @Override
  @Deprecated
  public void setUnicodeStream(int index, @Nullable InputStream stream, int length)
      throws SQLException {
    byte[] bytes = ParameterValues.bytes(stream, length);
    bind(index, bytes == null ? null : new String(bytes, StandardCharsets.UTF_8));
  }

  @Override
  public void setRef(int index, @Nullable Ref value) throws SQLException {
    throw SqlErrors.unsupported("REF");
  }

  @Override
  public void setRowId(int index, @Nullable RowId value) throws SQLException {
    throw SqlErrors.unsupported("ROWID");
  }

  @Override
  public void setSQLXML(int index, @Nullable SQLXML value) throws SQLException {
    bindObject(index, value, null);
  }
}
