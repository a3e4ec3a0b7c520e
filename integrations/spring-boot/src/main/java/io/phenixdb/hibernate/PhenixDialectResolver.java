package io.phenixdb.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;
import org.jspecify.annotations.Nullable;

/** Chooses {@link PhenixDialect} for connections to PhenixDB; found by ServiceLoader. */
public final class PhenixDialectResolver implements DialectResolver {
  private static final long serialVersionUID = 1L;

  @Override
  public @Nullable Dialect resolveDialect(DialectResolutionInfo info) {
    return String.valueOf(info.getDatabaseVersion()).contains("PhenixDB")
        ? new PhenixDialect(info)
        : null;
  }
}
