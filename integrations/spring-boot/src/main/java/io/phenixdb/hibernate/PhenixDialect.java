package io.phenixdb.hibernate;

import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.service.ServiceRegistry;

/**
 * Hibernate's PostgreSQL dialect with vectors, for Hibernate ORM 6.6 and 7.
 *
 * <p>{@code @JdbcTypeCode(SqlTypes.VECTOR)} and {@code @Array(length = n)} make a {@code VECTOR(n)}
 * of a {@code float[]}, and the names of {@link VectorFunctions} are known in HQL.
 */
public class PhenixDialect extends PostgreSQLDialect {
  /** The dialect for the version that {@code SHOW server_version} gives. */
  public PhenixDialect() {
    super(DatabaseVersion.make(15));
  }

  /** The dialect for the version that a connection reports. */
  public PhenixDialect(DialectResolutionInfo info) {
    super(info);
  }

  @Override
  public void contributeTypes(TypeContributions contributions, ServiceRegistry registry) {
    super.contributeTypes(contributions, registry);
    VectorJdbcType.contribute(contributions.getTypeConfiguration(), this);
  }

  @Override
  public void initializeFunctionRegistry(FunctionContributions contributions) {
    super.initializeFunctionRegistry(contributions);
    VectorFunctions.register(contributions);
  }
}
