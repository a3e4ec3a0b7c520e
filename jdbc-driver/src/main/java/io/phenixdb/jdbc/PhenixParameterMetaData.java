package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.ParameterMetaData;
import java.sql.SQLException;
import java.util.List;
import org.apache.calcite.avatica.AvaticaParameter;

/** The types of a prepared statement's parameters. */
record PhenixParameterMetaData(List<AvaticaParameter> parameters) implements ParameterMetaData {
  private AvaticaParameter parameter(int index) throws SQLException {
    if (index < 1 || index > parameters.size()) {
      throw SqlErrors.of(
          SqlErrors.INVALID_INDEX,
          "parameter " + index + " of a statement that has " + parameters.size());
    }
    return parameters.get(index - 1);
  }

  @Override
  public int getParameterCount() {
    return parameters.size();
  }

  @Override
  public int isNullable(int index) {
    return parameterNullableUnknown;
  }

  @Override
  public int getParameterMode(int index) throws SQLException {
    parameter(index);
    return parameterModeIn;
  }

  @Override
  public boolean isSigned(int index) throws SQLException {
    return parameter(index).signed;
  }

  @Override
  public int getPrecision(int index) throws SQLException {
    return parameter(index).precision;
  }

  @Override
  public int getScale(int index) throws SQLException {
    return parameter(index).scale;
  }

  @Override
  public int getParameterType(int index) throws SQLException {
    return parameter(index).parameterType;
  }

  @Override
  public String getParameterTypeName(int index) throws SQLException {
    return parameter(index).typeName;
  }

  @Override
  public String getParameterClassName(int index) throws SQLException {
    return parameter(index).className;
  }

  @Override
  public <T> T unwrap(Class<T> wanted) throws SQLException {
    return Wrapping.unwrap(this, wanted);
  }

  @Override
  public boolean isWrapperFor(Class<?> wanted) {
    return wanted.isInstance(this);
  }
}
