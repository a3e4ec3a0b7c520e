package io.phenixdb.spring.data;

import java.sql.JDBCType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.springframework.core.convert.converter.Converter;
import org.springframework.data.convert.ReadingConverter;
import org.springframework.data.convert.WritingConverter;
import org.springframework.data.domain.Vector;
import org.springframework.data.jdbc.core.dialect.JdbcPostgresDialect;
import org.springframework.data.jdbc.core.mapping.JdbcValue;

/** Spring Data's PostgreSQL dialect, with {@link Vector} attributes in VECTOR columns. */
public class PhenixDialect extends JdbcPostgresDialect {

  @Override
  public Set<Class<?>> simpleTypes() {
    Set<Class<?>> types = new HashSet<>(super.simpleTypes());

    types.add(Vector.class);
    return types;
  }

  @Override
  public Collection<Object> getConverters() {
    Collection<Object> converters = new ArrayList<>(super.getConverters());
    converters.add(VectorWriter.INSTANCE);
    converters.add(VectorReader.INSTANCE);
    return converters;
  }

  @WritingConverter
  private enum VectorWriter implements Converter<Vector, JdbcValue> {
    INSTANCE;

    @Override
    public JdbcValue convert(Vector vector) {
      return JdbcValue.of(vector.toFloatArray(), JDBCType.OTHER);
    }
  }

  @ReadingConverter
  private enum VectorReader implements Converter<float[], Vector> {
    INSTANCE;

    @Override
    public Vector convert(float[] components) {
      return Vector.unsafe(components);
    }
  }
}
