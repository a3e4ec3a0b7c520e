package io.phenixdb.spring.data;

import java.sql.Connection;
import java.util.Optional;
import org.springframework.data.jdbc.core.dialect.DialectResolver.JdbcDialectProvider;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcOperations;

/** Gives connections to PhenixDB their dialect; named in {@code META-INF/spring.factories}. */
public final class PhenixDialectProvider implements JdbcDialectProvider {
  @Override
  public Optional<Dialect> getDialect(JdbcOperations operations) {
    ConnectionCallback<Boolean> ours =
        (Connection connection) ->
            connection.getMetaData().getDatabaseProductVersion().contains("PhenixDB");
    return Boolean.TRUE.equals(operations.execute(ours))
        ? Optional.of(new PhenixDialect())
        : Optional.empty();
  }
}
