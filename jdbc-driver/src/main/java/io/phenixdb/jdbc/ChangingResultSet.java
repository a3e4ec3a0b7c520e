package io.phenixdb.jdbc;

import io.phenixdb.jdbc.value.MutableValues;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import org.jspecify.annotations.Nullable;

/**
 * The methods of a result set that change rows: each new value goes to {@link #change}. Here they
 * refuse, as a read-only result set does. Long because JDBC's interface is: one method a form,
 * twice.
 */
abstract class ChangingResultSet implements ResultSet {

  /** Gives a parameter of a statement the new value of a column. */
  interface NewValue {
    void bind(PreparedStatement statement, int parameter) throws SQLException;
  }

  abstract void checkOpen() throws SQLException;

  /** The error of a change. */
  abstract SQLException readOnly() throws SQLException;

  /** Keeps a column's new value until the row is written. */
  void change(int index, NewValue value) throws SQLException {
    throw readOnly();
  }

  @Override
  public void insertRow() throws SQLException {
    throw readOnly();
  }

  @Override
  public void updateRow() throws SQLException {
    throw readOnly();
  }

  @Override
  public void deleteRow() throws SQLException {
    throw readOnly();
  }

  @Override
  public void refreshRow() throws SQLException {
    throw readOnly();
  }

  @Override
  public void cancelRowUpdates() throws SQLException {
    throw readOnly();
  }

  @Override
  public void moveToInsertRow() throws SQLException {
    throw readOnly();
  }

  @Override
  public void moveToCurrentRow() throws SQLException {
    throw readOnly();
  }

  /** Changes of a row are not kept apart from what it was: false. */
  @Override
  public boolean rowUpdated() throws SQLException {
    checkOpen();
    return false;
  }

  @Override
  public boolean rowInserted() throws SQLException {
    checkOpen();
    return false;
  }

  @Override
  public boolean rowDeleted() throws SQLException {
    checkOpen();
    return false;
  }

  @Override
  public void updateNull(int index) throws SQLException {
    change(index, (statement, parameter) -> statement.setNull(parameter, Types.NULL));
  }

  @Override
  public void updateBoolean(int index, boolean value) throws SQLException {
    change(index, (statement, parameter) -> statement.setBoolean(parameter, value));
  }

  @Override
  public void updateByte(int index, byte value) throws SQLException {
    change(index, (statement, parameter) -> statement.setByte(parameter, value));
  }

  @Override
  public void updateShort(int index, short value) throws SQLException {
    change(index, (statement, parameter) -> statement.setShort(parameter, value));
  }

  @Override
  public void updateInt(int index, int value) throws SQLException {
    change(index, (statement, parameter) -> statement.setInt(parameter, value));
  }

  @Override
  public void updateLong(int index, long value) throws SQLException {
    change(index, (statement, parameter) -> statement.setLong(parameter, value));
  }

  @Override
  public void updateFloat(int index, float value) throws SQLException {
    change(index, (statement, parameter) -> statement.setFloat(parameter, value));
  }

  @Override
  public void updateDouble(int index, double value) throws SQLException {
    change(index, (statement, parameter) -> statement.setDouble(parameter, value));
  }

  @Override
  public void updateBigDecimal(int index, @Nullable BigDecimal value) throws SQLException {
    change(index, (statement, parameter) -> statement.setBigDecimal(parameter, value));
  }

  @Override
  public void updateString(int index, @Nullable String value) throws SQLException {
    change(index, (statement, parameter) -> statement.setString(parameter, value));
  }

  @Override
  public void updateBytes(int index, byte @Nullable [] value) throws SQLException {
    byte[] copy = (byte[]) MutableValues.copy(value);
    change(index, (statement, parameter) -> statement.setBytes(parameter, copy));
  }

  @Override
  public void updateDate(int index, @Nullable Date value) throws SQLException {
    Date copy = (Date) MutableValues.copy(value);
    change(index, (statement, parameter) -> statement.setDate(parameter, copy));
  }

  @Override
  public void updateTime(int index, @Nullable Time value) throws SQLException {
    Time copy = (Time) MutableValues.copy(value);
    change(index, (statement, parameter) -> statement.setTime(parameter, copy));
  }

  @Override
  public void updateTimestamp(int index, @Nullable Timestamp value) throws SQLException {
    Timestamp copy = (Timestamp) MutableValues.copy(value);
    change(index, (statement, parameter) -> statement.setTimestamp(parameter, copy));
  }

  @Override
  public void updateAsciiStream(int index, @Nullable InputStream value, int length)
      throws SQLException {
    change(index, (statement, parameter) -> statement.setAsciiStream(parameter, value, length));
  }

  @Override
  public void updateBinaryStream(int index, @Nullable InputStream value, int length)
      throws SQLException {
    change(index, (statement, parameter) -> statement.setBinaryStream(parameter, value, length));
  }

  @Override
  public void updateCharacterStream(int index, @Nullable Reader value, int length)
      throws SQLException {
    change(index, (statement, parameter) -> statement.setCharacterStream(parameter, value, length));
  }

  @Override
  public void updateObject(int index, @Nullable Object value, int scaleOrLength)
      throws SQLException {
    Object copy = MutableValues.copy(value);
    change(
        index,
        (statement, parameter) -> {
          if (copy instanceof BigDecimal number) {
            statement.setBigDecimal(
                parameter, number.setScale(scaleOrLength, RoundingMode.HALF_UP));
          } else if (copy instanceof InputStream stream) {
            statement.setBinaryStream(parameter, stream, scaleOrLength);
          } else if (copy instanceof Reader reader) {
            statement.setCharacterStream(parameter, reader, scaleOrLength);
          } else {
            statement.setObject(parameter, copy);
          }
        });
  }

  @Override
  public void updateObject(int index, @Nullable Object value) throws SQLException {
    Object copy = MutableValues.copy(value);
    change(index, (statement, parameter) -> statement.setObject(parameter, copy));
  }

  @Override
  public void updateNull(String label) throws SQLException {
    updateNull(findColumn(label));
  }

  @Override
  public void updateBoolean(String label, boolean value) throws SQLException {
    updateBoolean(findColumn(label), value);
  }

  @Override
  public void updateByte(String label, byte value) throws SQLException {
    updateByte(findColumn(label), value);
  }

  @Override
  public void updateShort(String label, short value) throws SQLException {
    updateShort(findColumn(label), value);
  }

  @Override
  public void updateInt(String label, int value) throws SQLException {
    updateInt(findColumn(label), value);
  }

  @Override
  public void updateLong(String label, long value) throws SQLException {
    updateLong(findColumn(label), value);
  }

  @Override
  public void updateFloat(String label, float value) throws SQLException {
    updateFloat(findColumn(label), value);
  }

  @Override
  public void updateDouble(String label, double value) throws SQLException {
    updateDouble(findColumn(label), value);
  }

  @Override
  public void updateBigDecimal(String label, @Nullable BigDecimal value) throws SQLException {
    updateBigDecimal(findColumn(label), value);
  }

  @Override
  public void updateString(String label, @Nullable String value) throws SQLException {
    updateString(findColumn(label), value);
  }

  @Override
  public void updateBytes(String label, byte @Nullable [] value) throws SQLException {
    updateBytes(findColumn(label), value);
  }

  @Override
  public void updateDate(String label, @Nullable Date value) throws SQLException {
    updateDate(findColumn(label), value);
  }

  @Override
  public void updateTime(String label, @Nullable Time value) throws SQLException {
    updateTime(findColumn(label), value);
  }

  @Override
  public void updateTimestamp(String label, @Nullable Timestamp value) throws SQLException {
    updateTimestamp(findColumn(label), value);
  }

  @Override
  public void updateAsciiStream(String label, @Nullable InputStream value, int length)
      throws SQLException {
    updateAsciiStream(findColumn(label), value, length);
  }

  @Override
  public void updateBinaryStream(String label, @Nullable InputStream value, int length)
      throws SQLException {
    updateBinaryStream(findColumn(label), value, length);
  }

  @Override
  public void updateCharacterStream(String label, @Nullable Reader value, int length)
      throws SQLException {
    updateCharacterStream(findColumn(label), value, length);
  }

  @Override
  public void updateObject(String label, @Nullable Object value, int scaleOrLength)
      throws SQLException {
    updateObject(findColumn(label), value, scaleOrLength);
  }

  @Override
  public void updateObject(String label, @Nullable Object value) throws SQLException {
    updateObject(findColumn(label), value);
  }

  @Override
  public void updateRef(int index, @Nullable Ref value) throws SQLException {
    change(index, (statement, parameter) -> statement.setRef(parameter, value));
  }

  @Override
  public void updateRef(String label, @Nullable Ref value) throws SQLException {
    updateRef(findColumn(label), value);
  }

  @Override
  public void updateBlob(int index, @Nullable Blob value) throws SQLException {
    change(index, (statement, parameter) -> statement.setBlob(parameter, value));
  }

  @Override
  public void updateBlob(String label, @Nullable Blob value) throws SQLException {
    updateBlob(findColumn(label), value);
  }

  @Override
  public void updateClob(int index, @Nullable Clob value) throws SQLException {
    change(index, (statement, parameter) -> statement.setClob(parameter, value));
  }

  @Override
  public void updateClob(String label, @Nullable Clob value) throws SQLException {
    updateClob(findColumn(label), value);
  }

  @Override
  public void updateArray(int index, @Nullable Array value) throws SQLException {
    change(index, (statement, parameter) -> statement.setArray(parameter, value));
  }

  @Override
  public void updateArray(String label, @Nullable Array value) throws SQLException {
    updateArray(findColumn(label), value);
  }

  @Override
  public void updateRowId(int index, @Nullable RowId value) throws SQLException {
    change(index, (statement, parameter) -> statement.setRowId(parameter, value));
  }

  @Override
  public void updateRowId(String label, @Nullable RowId value) throws SQLException {
    updateRowId(findColumn(label), value);
  }

  @Override
  public void updateNString(int index, @Nullable String value) throws SQLException {
    change(index, (statement, parameter) -> statement.setNString(parameter, value));
  }

  @Override
  public void updateNString(String label, @Nullable String value) throws SQLException {
    updateNString(findColumn(label), value);
  }

  @Override
  public void updateNClob(int index, @Nullable NClob value) throws SQLException {
    change(index, (statement, parameter) -> statement.setNClob(parameter, value));
  }

  @Override
  public void updateNClob(String label, @Nullable NClob value) throws SQLException {
    updateNClob(findColumn(label), value);
  }

  @Override
  public void updateSQLXML(int index, @Nullable SQLXML value) throws SQLException {
    change(index, (statement, parameter) -> statement.setSQLXML(parameter, value));
  }

  @Override
  public void updateSQLXML(String label, @Nullable SQLXML value) throws SQLException {
    updateSQLXML(findColumn(label), value);
  }

  @Override
  public void updateNCharacterStream(int index, @Nullable Reader value, long length)
      throws SQLException {
    change(
        index, (statement, parameter) -> statement.setNCharacterStream(parameter, value, length));
  }

  @Override
  public void updateNCharacterStream(String label, @Nullable Reader value, long length)
      throws SQLException {
    updateNCharacterStream(findColumn(label), value, length);
  }

  @Override
  public void updateAsciiStream(int index, @Nullable InputStream value, long length)
      throws SQLException {
    change(index, (statement, parameter) -> statement.setAsciiStream(parameter, value, length));
  }

  @Override
  public void updateBinaryStream(int index, @Nullable InputStream value, long length)
      throws SQLException {
    change(index, (statement, parameter) -> statement.setBinaryStream(parameter, value, length));
  }

  @Override
  public void updateCharacterStream(int index, @Nullable Reader value, long length)
      throws SQLException {
    change(index, (statement, parameter) -> statement.setCharacterStream(parameter, value, length));
  }

  @Override
  public void updateAsciiStream(String label, @Nullable InputStream value, long length)
      throws SQLException {
    updateAsciiStream(findColumn(label), value, length);
  }

  @Override
  public void updateBinaryStream(String label, @Nullable InputStream value, long length)
      throws SQLException {
    updateBinaryStream(findColumn(label), value, length);
  }

  @Override
  public void updateCharacterStream(String label, @Nullable Reader value, long length)
      throws SQLException {
    updateCharacterStream(findColumn(label), value, length);
  }

  @Override
  public void updateBlob(int index, @Nullable InputStream value, long length) throws SQLException {
    change(index, (statement, parameter) -> statement.setBlob(parameter, value, length));
  }

  @Override
  public void updateBlob(String label, @Nullable InputStream value, long length)
      throws SQLException {
    updateBlob(findColumn(label), value, length);
  }

  @Override
  public void updateClob(int index, @Nullable Reader value, long length) throws SQLException {
    change(index, (statement, parameter) -> statement.setClob(parameter, value, length));
  }

  @Override
  public void updateClob(String label, @Nullable Reader value, long length) throws SQLException {
    updateClob(findColumn(label), value, length);
  }

  @Override
  public void updateNClob(int index, @Nullable Reader value, long length) throws SQLException {
    change(index, (statement, parameter) -> statement.setNClob(parameter, value, length));
  }

  @Override
  public void updateNClob(String label, @Nullable Reader value, long length) throws SQLException {
    updateNClob(findColumn(label), value, length);
  }

  @Override
  public void updateNCharacterStream(int index, @Nullable Reader value) throws SQLException {
    change(index, (statement, parameter) -> statement.setNCharacterStream(parameter, value));
  }

  @Override
  public void updateNCharacterStream(String label, @Nullable Reader value) throws SQLException {
    updateNCharacterStream(findColumn(label), value);
  }

  @Override
  public void updateAsciiStream(int index, @Nullable InputStream value) throws SQLException {
    change(index, (statement, parameter) -> statement.setAsciiStream(parameter, value));
  }

  @Override
  public void updateBinaryStream(int index, @Nullable InputStream value) throws SQLException {
    change(index, (statement, parameter) -> statement.setBinaryStream(parameter, value));
  }

  @Override
  public void updateCharacterStream(int index, @Nullable Reader value) throws SQLException {
    change(index, (statement, parameter) -> statement.setCharacterStream(parameter, value));
  }

  @Override
  public void updateAsciiStream(String label, @Nullable InputStream value) throws SQLException {
    updateAsciiStream(findColumn(label), value);
  }

  @Override
  public void updateBinaryStream(String label, @Nullable InputStream value) throws SQLException {
    updateBinaryStream(findColumn(label), value);
  }

  @Override
  public void updateCharacterStream(String label, @Nullable Reader value) throws SQLException {
    updateCharacterStream(findColumn(label), value);
  }

  @Override
  public void updateBlob(int index, @Nullable InputStream value) throws SQLException {
    change(index, (statement, parameter) -> statement.setBlob(parameter, value));
  }

  @Override
  public void updateBlob(String label, @Nullable InputStream value) throws SQLException {
    updateBlob(findColumn(label), value);
  }

  @Override
  public void updateClob(int index, @Nullable Reader value) throws SQLException {
    change(index, (statement, parameter) -> statement.setClob(parameter, value));
  }

  @Override
  public void updateClob(String label, @Nullable Reader value) throws SQLException {
    updateClob(findColumn(label), value);
  }

  @Override
  public void updateNClob(int index, @Nullable Reader value) throws SQLException {
    change(index, (statement, parameter) -> statement.setNClob(parameter, value));
  }

  @Override
  public void updateNClob(String label, @Nullable Reader value) throws SQLException {
    updateNClob(findColumn(label), value);
  }

  @Override
  public void updateObject(
      int index, @Nullable Object value, @Nullable SQLType type, int scaleOrLength)
      throws SQLException {
    Object copy = MutableValues.copy(value);
    change(
        index, (statement, parameter) -> statement.setObject(parameter, copy, type, scaleOrLength));
  }

  @Override
  public void updateObject(
      String label, @Nullable Object value, @Nullable SQLType type, int scaleOrLength)
      throws SQLException {
    updateObject(findColumn(label), value, type, scaleOrLength);
  }

  @Override
  public void updateObject(int index, @Nullable Object value, @Nullable SQLType type)
      throws SQLException {
    Object copy = MutableValues.copy(value);
    change(index, (statement, parameter) -> statement.setObject(parameter, copy, type));
  }

  @Override
  public void updateObject(String label, @Nullable Object value, @Nullable SQLType type)
      throws SQLException {
    updateObject(findColumn(label), value, type);
  }
}
