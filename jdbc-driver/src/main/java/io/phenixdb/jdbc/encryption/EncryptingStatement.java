package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.CopyingStatement;
import io.phenixdb.jdbc.value.TargetTypes;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.Statement;
import java.sql.Types;
import org.jspecify.annotations.Nullable;

/** A statement that encrypts its parameters, and whose results decrypt their values. */
final class EncryptingStatement extends Interceptor {
  private final Statement plain;
  private final EncryptingConnection encryption;
  private final Connection connection;
  private StatementAnalysis analysis;

  EncryptingStatement(
      Statement plain,
      EncryptingConnection encryption,
      Connection connection,
      StatementAnalysis analysis)
      throws SQLException {
    super(plain);
    this.plain = plain;
    this.encryption = encryption;
    this.connection = connection;
    this.analysis = analysis;
    // Otherwise a value could be bound to another parameter than the one that is encrypted.
    if (!analysis.parameters().isEmpty()
        && plain instanceof PreparedStatement prepared
        && prepared.getParameterMetaData().getParameterCount() != analysis.parameterCount()) {
      plain.close();
      throw SqlErrors.of(
          "0A000", "beside an encrypted column, each ? must be a parameter and each parameter a ?");
    }
  }

  @Override
  @Nullable Object intercept(Object proxy, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    if (name.equals("getConnection")) {
      return connection;
    }
    if (name.equals("unwrap") && CopyingStatement.class.equals(arguments[0])) {
      throw SqlErrors.of(
          "0A000", "with encryptedColumns, COPY is not supported; use a batch of INSERT");
    }
    if ((name.startsWith("execute") || name.equals("addBatch"))
        && arguments.length > 0
        && arguments[0] instanceof String sql) {
      StatementAnalysis own = encryption.analyse(sql);
      arguments[0] = own.sql();
      analysis = plain instanceof PreparedStatement ? analysis : own;
    } else if (name.startsWith("set")
        && arguments.length > 1
        && arguments[0] instanceof Integer index
        && (analysis.parameters().containsKey(index) || analysis.isVector(index))
        && bind(index, value(name, arguments))) {
      return null;
    }
    Object result = pass(method, arguments);
    return result instanceof ResultSet rows
        ? new DecryptingResultSet(rows, proxy, analysis, encryption.keys()).as(ResultSet.class)
        : result;
  }

  /** The value of a setter, in the target type if the setter names one. */
  private static @Nullable Object value(String setter, Object[] arguments) throws SQLException {
    if (!setter.equals("setObject") || arguments.length == 2) {
      return setter.equals("setNull") ? null : arguments[1];
    }
    int type =
        arguments[2] instanceof Integer number
            ? number
            : TargetTypes.number((SQLType) arguments[2]);
    return arguments.length == 3
        ? TargetTypes.convert(arguments[1], type, null)
        : TargetTypes.scaled(arguments[1], type, (Integer) arguments[3], null);
  }

  /** Binds a parameter that needs more than the plain statement does; false for any other. */
  private boolean bind(int index, @Nullable Object value) throws SQLException {
    PreparedStatement prepared = (PreparedStatement) plain;
    EncryptedColumn column = analysis.parameters().get(index);
    if (column != null && value == null) {
      prepared.setNull(index, Types.VARBINARY);
    } else if (column != null && value != null) {
      prepared.setBytes(index, encryption.keys().encrypt(column, value));
    } else if (analysis.isVector(index) && value != null) {
      prepared.setString(index, EncryptedColumn.vectorText(value));
    } else {
      return false;
    }
    return true;
  }
}
