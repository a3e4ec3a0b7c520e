package io.phenixdb.hibernate;

import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.Size;
import org.hibernate.type.BasicArrayType;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.StandardBasicTypes;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.FloatPrimitiveArrayJavaType;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.ArrayJdbcType;
import org.hibernate.type.descriptor.jdbc.BasicBinder;
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/** A VECTOR column as {@code float[]}, which the driver reads and binds as it is. */
final class VectorJdbcType extends ArrayJdbcType {
  private static final long serialVersionUID = 1L;

  private final int typeCode;

  private VectorJdbcType(JdbcType component, int typeCode) {
    super(component);
    this.typeCode = typeCode;
  }

  /** Registers the columns, the JDBC types and the basic types of vectors. */
  static void contribute(TypeConfiguration types, Dialect dialect) {
    var component = types.getBasicTypeRegistry().resolve(StandardBasicTypes.FLOAT);
    JdbcType real = types.getJdbcTypeRegistry().getDescriptor(Types.REAL);
    for (Kind kind : Kind.values()) {
      VectorJdbcType type = new VectorJdbcType(real, kind.typeCode);
      types.getJdbcTypeRegistry().addDescriptor(kind.typeCode, type);
      types
          .getBasicTypeRegistry()
          .register(
              new BasicArrayType<>(component, type, FloatPrimitiveArrayJavaType.INSTANCE),
              kind.typeName);
      types.getDdlTypeRegistry().addDescriptor(new Column(kind.typeCode, kind.definition, dialect));
    }
  }

  private enum Kind {
    GENERIC(SqlTypes.VECTOR, "vector($l)", StandardBasicTypes.VECTOR.getName()),
    FLOAT32(SqlTypes.VECTOR_FLOAT32, "vector($l)", StandardBasicTypes.VECTOR_FLOAT32.getName()),
    /** Hibernate 6 has no constant for this name. */
    FLOAT16(SqlTypes.VECTOR_FLOAT16, "halfvec($l)", "float16_vector");

    private final int typeCode;
    private final String definition;
    private final String typeName;

    Kind(int typeCode, String definition, String typeName) {
      this.typeCode = typeCode;
      this.definition = definition;
      this.typeName = typeName;
    }
  }

  /** {@code VECTOR(n)}, where n is the length that {@code @Array} gives. */
  private static final class Column extends DdlTypeImpl {
    private static final long serialVersionUID = 1L;

    private Column(int typeCode, String definition, Dialect dialect) {
      super(typeCode, definition, definition.substring(0, definition.indexOf('(')), dialect);
    }

    @Override
    public String getTypeName(Size size) {
      Integer length = size.getArrayLength();
      return getTypeName(length == null ? null : length.longValue(), null, null);
    }
  }

  /** Hibernate 6 compares only the elements, and would take one kind of vector for another. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof VectorJdbcType vector && vector.typeCode == typeCode;
  }

  @Override
  public int hashCode() {
    return typeCode;
  }

  @Override
  public int getJdbcTypeCode() {
    return Types.OTHER;
  }

  @Override
  public int getDefaultSqlTypeCode() {
    return typeCode;
  }

  @Override
  public <T> JdbcLiteralFormatter<T> getJdbcLiteralFormatter(JavaType<T> javaType) {
    return (appender, value, dialect, options) -> {
      appender.appendSql("vector '[");
      String separator = "";
      for (float component : javaType.unwrap(value, float[].class, options)) {
        appender.appendSql(separator);
        appender.appendSql(Float.toString(component));
        separator = ",";
      }
      appender.appendSql("]'");
    };
  }

  @Override
  public <X> ValueBinder<X> getBinder(JavaType<X> javaType) {
    return new BasicBinder<>(javaType, this) {
      private static final long serialVersionUID = 1L;

      @Override
      protected void doBind(PreparedStatement statement, X value, int index, WrapperOptions options)
          throws SQLException {
        statement.setObject(index, javaType.unwrap(value, float[].class, options));
      }

      @Override
      protected void doBind(CallableStatement statement, X value, String name, WrapperOptions o)
          throws SQLException {
        statement.setObject(name, javaType.unwrap(value, float[].class, o));
      }
    };
  }

  @Override
  public <X> ValueExtractor<X> getExtractor(JavaType<X> javaType) {
    return new BasicExtractor<>(javaType, this) {
      private static final long serialVersionUID = 1L;

      @Override
      protected X doExtract(ResultSet rows, int index, WrapperOptions options) throws SQLException {
        return javaType.wrap(rows.getObject(index, float[].class), options);
      }

      @Override
      protected X doExtract(CallableStatement statement, int index, WrapperOptions options)
          throws SQLException {
        return javaType.wrap(statement.getObject(index, float[].class), options);
      }

      @Override
      protected X doExtract(CallableStatement statement, String name, WrapperOptions options)
          throws SQLException {
        return javaType.wrap(statement.getObject(name, float[].class), options);
      }
    };
  }
}
