package io.phenixdb.hibernate;

import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hibernate.PessimisticLockException;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.dialect.PostgreSQLDriverKind;
import org.hibernate.dialect.temptable.TemporaryTable;
import org.hibernate.dialect.temptable.TemporaryTableKind;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.exception.ConstraintViolationException.ConstraintKind;
import org.hibernate.exception.LockAcquisitionException;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.spi.RuntimeModelCreationContext;
import org.hibernate.query.sqm.mutation.internal.temptable.AfterUseAction;
import org.hibernate.query.sqm.mutation.internal.temptable.BeforeUseAction;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableInsertStrategy;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableMutationStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableInsertStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategy;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.jspecify.annotations.Nullable;

/**
 * The dialect of PhenixDB for Hibernate ORM 6.6: PostgreSQL's, whose SQL the database reads, less
 * what belongs to PostgreSQL's driver and storage.
 *
 * <p>{@code @JdbcTypeCode(SqlTypes.VECTOR)} and {@code @Array(length = n)} make a {@code VECTOR(n)}
 * of a {@code float[]}, and the names of {@link VectorFunctions} are known in HQL.
 */
public class PhenixDialect extends PostgreSQLDialect {
  /** The version that {@code SHOW server_version} tells. */
  private static final DatabaseVersion AS_POSTGRESQL = DatabaseVersion.make(15);

  private static final Pattern CONSTRAINT =
      Pattern.compile(
          "(?:constraint|(?:primary|unique|foreign) key(?! constraint \")) \"?([^)\\s\"]+)");

  public PhenixDialect() {
    super(AS_POSTGRESQL, PostgreSQLDriverKind.OTHER);
  }

  @Override
  protected String columnType(int sqlTypeCode) {
    return switch (sqlTypeCode) {
      case SqlTypes.CLOB, SqlTypes.NCLOB -> "varchar";
      case SqlTypes.BLOB -> "varbinary";
      default -> super.columnType(sqlTypeCode);
    };
  }

  @Override
  protected void registerColumnTypes(TypeContributions contributions, ServiceRegistry registry) {
    super.registerColumnTypes(contributions, registry);
    contributions
        .getTypeConfiguration()
        .getDdlTypeRegistry()
        .addDescriptor(new DdlTypeImpl(SqlTypes.JSON, "json", this));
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

  /** Keys of bulk statements over several tables are noted in temporary tables. */
  @Override
  public SqmMultiTableMutationStrategy getFallbackSqmMutationStrategy(
      EntityMappingType entity, RuntimeModelCreationContext context) {
    return new LocalTemporaryTableMutationStrategy(
        TemporaryTable.createIdTable(
            entity, name -> TemporaryTable.ID_TABLE_PREFIX + name, this, context),
        context.getSessionFactory());
  }

  @Override
  public SqmMultiTableInsertStrategy getFallbackSqmInsertStrategy(
      EntityMappingType entity, RuntimeModelCreationContext context) {
    return new LocalTemporaryTableInsertStrategy(
        TemporaryTable.createEntityTable(
            entity, name -> TemporaryTable.ENTITY_TABLE_PREFIX + name, this, context),
        context.getSessionFactory());
  }

  @Override
  public TemporaryTableKind getSupportedTemporaryTableKind() {
    return TemporaryTableKind.LOCAL;
  }

  @Override
  public BeforeUseAction getTemporaryTableBeforeUseAction() {
    return BeforeUseAction.CREATE;
  }

  @Override
  public AfterUseAction getTemporaryTableAfterUseAction() {
    return AfterUseAction.DROP;
  }

  /** Rows have no address like PostgreSQL's ctid: they are found by their keys. */
  @Override
  public @Nullable String rowId(@Nullable String rowId) {
    return null;
  }

  @Override
  public String[] getDropSchemaCommand(String schema) {
    return new String[] {"drop schema if exists " + schema};
  }

  @Override
  public ViolatedConstraintNameExtractor getViolatedConstraintNameExtractor() {
    return PhenixDialect::constraintName;
  }

  private static @Nullable String constraintName(SQLException exception) {
    Matcher matcher = CONSTRAINT.matcher(String.valueOf(exception.getMessage()));
    return matcher.find() ? matcher.group(1) : null;
  }

  @Override
  public String transformSelectString(String select) {
    return VersionChecks.locking(select);
  }

  @Override
  public SQLExceptionConversionDelegate buildSQLExceptionConversionDelegate() {
    return (exception, message, sql) ->
        switch (String.valueOf(exception.getSQLState())) {
          case "40001" -> VersionChecks.conflict(exception, message, sql);
          case "40P01" -> new LockAcquisitionException(message, exception, sql);
          case "55P03" -> new PessimisticLockException(message, exception, sql);
          case "23505" ->
              new ConstraintViolationException(
                  message, exception, sql, ConstraintKind.UNIQUE, constraintName(exception));
          case "23502", "23503", "23514" ->
              new ConstraintViolationException(message, exception, sql, constraintName(exception));
          default -> null;
        };
  }
}
