package io.phenixdb.hibernate;

import jakarta.persistence.TemporalType;
import jakarta.persistence.Timeout;
import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hibernate.PessimisticLockException;
import org.hibernate.Timeouts;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.DmlTargetColumnQualifierSupport;
import org.hibernate.dialect.NullOrdering;
import org.hibernate.dialect.TimeZoneSupport;
import org.hibernate.dialect.identity.IdentityColumnSupport;
import org.hibernate.dialect.lock.spi.LockingSupport;
import org.hibernate.dialect.pagination.LimitHandler;
import org.hibernate.dialect.pagination.LimitOffsetLimitHandler;
import org.hibernate.dialect.sequence.SequenceSupport;
import org.hibernate.dialect.temptable.TemporaryTableStrategy;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.exception.ConstraintViolationException.ConstraintKind;
import org.hibernate.exception.LockAcquisitionException;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.spi.RuntimeModelCreationContext;
import org.hibernate.persister.entity.mutation.EntityMutationTarget;
import org.hibernate.query.common.FetchClauseType;
import org.hibernate.query.common.TemporalUnit;
import org.hibernate.query.sqm.IntervalType;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableInsertStrategy;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableMutationStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableInsertStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategy;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslatorFactory;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.model.MutationOperation;
import org.hibernate.sql.model.internal.OptionalTableUpdate;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.UUIDJdbcType;
import org.hibernate.type.descriptor.jdbc.spi.JdbcTypeRegistry;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.jspecify.annotations.Nullable;

/**
 * The dialect of PhenixDB for Hibernate ORM 7.
 *
 * <p>Arrays are ARRAY columns, {@code @JdbcTypeCode(SqlTypes.VECTOR)} and {@code @Array(length =
 * n)} make a {@code VECTOR(n)} of a {@code float[]}, and the names of {@link VectorFunctions} are
 * known in HQL. Bulk statements over several tables note their keys in temporary tables.
 */
public class PhenixDialect extends Dialect {
  private static final DatabaseVersion FIRST = DatabaseVersion.make(0, 1);
  private static final Pattern CONSTRAINT =
      Pattern.compile(
          "(?:constraint|(?:primary|unique|foreign) key(?! constraint \")) \"?([^)\\s\"]+)");

  private static final LockingSupport LOCKING = new PhenixLocking();

  public PhenixDialect() {
    super(FIRST);
  }

  public PhenixDialect(DialectResolutionInfo info) {
    super(info);
  }

  @Override
  protected DatabaseVersion getMinimumSupportedVersion() {
    return FIRST;
  }

  @Override
  public TemporaryTableStrategy getLocalTemporaryTableStrategy() {
    return new PhenixTemporaryTables();
  }

  @Override
  public SqmMultiTableMutationStrategy getFallbackSqmMutationStrategy(
      EntityMappingType entity, RuntimeModelCreationContext context) {
    return new LocalTemporaryTableMutationStrategy(entity, context);
  }

  @Override
  public SqmMultiTableInsertStrategy getFallbackSqmInsertStrategy(
      EntityMappingType entity, RuntimeModelCreationContext context) {
    return new LocalTemporaryTableInsertStrategy(entity, context);
  }

  @Override
  protected String columnType(int sqlTypeCode) {
    return switch (sqlTypeCode) {
      case SqlTypes.FLOAT -> "double";
      case SqlTypes.NCHAR -> columnType(SqlTypes.CHAR);
      case SqlTypes.NVARCHAR -> columnType(SqlTypes.VARCHAR);
      case SqlTypes.CLOB, SqlTypes.NCLOB, SqlTypes.LONG32VARCHAR, SqlTypes.LONG32NVARCHAR ->
          "varchar";
      case SqlTypes.BLOB, SqlTypes.LONG32VARBINARY -> "varbinary";
      case SqlTypes.TIMESTAMP_UTC -> columnType(SqlTypes.TIMESTAMP_WITH_TIMEZONE);
      default -> super.columnType(sqlTypeCode);
    };
  }

  @Override
  protected String castType(int sqlTypeCode) {
    return switch (sqlTypeCode) {
      case SqlTypes.CHAR, SqlTypes.NCHAR, SqlTypes.VARCHAR, SqlTypes.NVARCHAR -> "varchar";
      case SqlTypes.BINARY, SqlTypes.VARBINARY -> "varbinary";
      default -> super.castType(sqlTypeCode);
    };
  }

  @Override
  protected void registerColumnTypes(TypeContributions contributions, ServiceRegistry registry) {
    super.registerColumnTypes(contributions, registry);
    var types = contributions.getTypeConfiguration().getDdlTypeRegistry();
    types.addDescriptor(new DdlTypeImpl(SqlTypes.UUID, "uuid", this));
    types.addDescriptor(new DdlTypeImpl(SqlTypes.JSON, "json", this));
  }

  /** Knows the names that metadata has with {@code compatibility=postgresql}. */
  @Override
  public JdbcType resolveSqlTypeDescriptor(
      String name, int code, int precision, int scale, JdbcTypeRegistry registry) {
    int exact =
        switch (name) {
          case "timestamptz" -> SqlTypes.TIMESTAMP_UTC;
          case "timetz" -> SqlTypes.TIME_UTC;
          case "jsonb" -> SqlTypes.JSON;
          default -> code;
        };
    return super.resolveSqlTypeDescriptor(name, exact, precision, scale, registry);
  }

  @Override
  public void contributeTypes(TypeContributions contributions, ServiceRegistry registry) {
    super.contributeTypes(contributions, registry);
    contributions
        .getTypeConfiguration()
        .getJdbcTypeRegistry()
        .addDescriptorIfAbsent(UUIDJdbcType.INSTANCE);
    VectorJdbcType.contribute(contributions.getTypeConfiguration(), this);
  }

  @Override
  public void initializeFunctionRegistry(FunctionContributions contributions) {
    super.initializeFunctionRegistry(contributions);
    HqlFunctions.register(contributions);
    VectorFunctions.register(contributions);
  }

  @Override
  public SqlAstTranslatorFactory getSqlAstTranslatorFactory() {
    return new StandardSqlAstTranslatorFactory() {
      @Override
      protected <T extends JdbcOperation> SqlAstTranslator<T> buildTranslator(
          SessionFactoryImplementor factory, Statement statement) {
        return new PhenixSqlAstTranslator<>(factory, statement);
      }
    };
  }

  /** An upsert is one INSERT ... ON CONFLICT. */
  @Override
  public MutationOperation createOptionalTableUpdateOperation(
      EntityMutationTarget target, OptionalTableUpdate update, SessionFactoryImplementor factory) {
    return new PhenixSqlAstTranslator<>(factory, update).createMergeOperation(update);
  }

  @Override
  public IdentityColumnSupport getIdentityColumnSupport() {
    return PhenixIdentityColumns.INSTANCE;
  }

  @Override
  public SequenceSupport getSequenceSupport() {
    return PhenixSequences.INSTANCE;
  }

  @Override
  public String getQuerySequencesString() {
    return "select * from information_schema.sequences";
  }

  @Override
  public LimitHandler getLimitHandler() {
    return LimitOffsetLimitHandler.INSTANCE;
  }

  @Override
  public LockingSupport getLockingSupport() {
    return LOCKING;
  }

  @Override
  public String getWriteLockString(Timeout timeout) {
    return " for update" + waiting(timeout);
  }

  @Override
  public String getReadLockString(Timeout timeout) {
    return " for share" + waiting(timeout);
  }

  @Override
  public String getWriteLockString(int timeoutMillis) {
    return getWriteLockString(Timeout.milliseconds(timeoutMillis));
  }

  @Override
  public String getReadLockString(int timeoutMillis) {
    return getReadLockString(Timeout.milliseconds(timeoutMillis));
  }

  @Override
  public String getForUpdateNowaitString() {
    return getWriteLockString(Timeouts.NO_WAIT);
  }

  @Override
  public String getForUpdateSkipLockedString() {
    return getWriteLockString(Timeouts.SKIP_LOCKED);
  }

  @Override
  public String getForUpdateNowaitString(String aliases) {
    return getForUpdateNowaitString();
  }

  @Override
  public String getForUpdateSkipLockedString(String aliases) {
    return getForUpdateSkipLockedString();
  }

  private static String waiting(Timeout timeout) {
    return switch (timeout.milliseconds()) {
      case Timeouts.NO_WAIT_MILLI -> " nowait";
      case Timeouts.SKIP_LOCKED_MILLI -> " skip locked";
      default -> "";
    };
  }

  @Override
  public NullOrdering getNullOrdering() {
    return NullOrdering.GREATEST;
  }

  @Override
  public TimeZoneSupport getTimeZoneSupport() {
    return TimeZoneSupport.NORMALIZE;
  }

  @Override
  public void appendBooleanValueString(SqlAppender appender, boolean value) {
    appender.appendSql(value);
  }

  @Override
  public boolean supportsCurrentTimestampSelection() {
    return true;
  }

  @Override
  public boolean isCurrentTimestampSelectStringCallable() {
    return false;
  }

  @Override
  public String getCurrentTimestampSelectString() {
    return "select current_timestamp";
  }

  @Override
  public String currentTime() {
    return "localtime";
  }

  @Override
  public String currentTimestamp() {
    return "localtimestamp";
  }

  @Override
  public String currentTimestampWithTimeZone() {
    return "current_timestamp";
  }

  @Override
  public String translateExtractField(TemporalUnit unit) {
    return switch (unit) {
      case DAY_OF_MONTH -> "day";
      case DAY_OF_YEAR -> "doy";
      case DAY_OF_WEEK -> "dow";
      default -> super.translateExtractField(unit);
    };
  }

  /** DOW counts from 0 for Sunday, HQL from 1. */
  @Override
  public String extractPattern(TemporalUnit unit) {
    return unit == TemporalUnit.DAY_OF_WEEK
        ? "(" + super.extractPattern(unit) + "+1)"
        : super.extractPattern(unit);
  }

  /** Differences are counted in seconds with their fraction. */
  @Override
  public long getFractionalSecondPrecisionInNanos() {
    return 1_000_000_000;
  }

  @Override
  @SuppressWarnings("deprecation") // the parameters' types are Hibernate's
  public String timestampaddPattern(
      TemporalUnit unit, TemporalType type, @Nullable IntervalType interval) {
    if (interval != null) {
      return "(?2+?3)";
    }
    String step =
        switch (unit) {
          case NANOSECOND -> "(?2)/1e9*interval '1' second";
          case NATIVE -> "(?2)*interval '1' second";
          case QUARTER -> "(?2)*interval '3' month";
          case WEEK -> "(?2)*interval '7' day";
          default -> "(?2)*interval '1' " + unit;
        };
    return "cast(?3+" + step + " as " + type.name().toLowerCase(Locale.ROOT) + ")";
  }

  @Override
  @SuppressWarnings("deprecation") // the parameters' types are Hibernate's
  public String timestampdiffPattern(
      @Nullable TemporalUnit unit, TemporalType from, TemporalType to) {
    if (unit == null) {
      return "(?3-?2)";
    }
    // The difference of two dates is a number of days.
    String seconds =
        from == TemporalType.DATE && to == TemporalType.DATE
            ? "(cast(?3-?2 as bigint)*86400)"
            : "extract(epoch from ?3-?2)";
    return switch (unit) {
      case NATIVE -> seconds;
      case NANOSECOND -> "(" + seconds + "*1e9)";
      default -> "timestampdiff(" + unit + ",?2,?3)";
    };
  }

  @Override
  public @Nullable ViolatedConstraintNameExtractor getViolatedConstraintNameExtractor() {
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
          case "23505" -> violation(exception, message, sql, ConstraintKind.UNIQUE);
          case "23502" -> violation(exception, message, sql, ConstraintKind.NOT_NULL);
          case "23503" -> violation(exception, message, sql, ConstraintKind.FOREIGN_KEY);
          case "23514" -> violation(exception, message, sql, ConstraintKind.CHECK);
          default -> null;
        };
  }

  private static ConstraintViolationException violation(
      SQLException exception, String message, String sql, ConstraintKind kind) {
    return new ConstraintViolationException(
        message, exception, sql, kind, constraintName(exception));
  }

  @Override
  public DmlTargetColumnQualifierSupport getDmlTargetColumnQualifierSupport() {
    return DmlTargetColumnQualifierSupport.TABLE_ALIAS;
  }

  @Override
  public String getCaseInsensitiveLike() {
    return "ilike";
  }

  @Override
  public String[] getDropSchemaCommand(String schema) {
    return new String[] {"drop schema if exists " + schema};
  }

  @Override
  public String getCascadeConstraintsString() {
    return " cascade";
  }

  @Override
  public String getAlterColumnTypeString(String column, String type, String definition) {
    return "alter column " + column + " set data type " + type;
  }

  @Override
  public String generatedAs(String expression) {
    return " generated always as (" + expression + ") stored";
  }

  @Override
  public boolean supportsFetchClause(FetchClauseType type) {
    return type == FetchClauseType.ROWS_ONLY;
  }

  @Override
  public boolean supportsStandardArrays() {
    return true;
  }

  /** {@code id IN (?, ?)} is looked up in the key, {@code id = ANY (?)} is not. */
  @Override
  public boolean useArrayForMultiValuedParameters() {
    return false;
  }

  @Override
  public boolean supportsArrayConstructor() {
    return true;
  }

  @Override
  public boolean supportsRowConstructor() {
    return true;
  }

  @Override
  public boolean supportsCaseInsensitiveLike() {
    return true;
  }

  @Override
  public boolean supportsIfExistsBeforeTableName() {
    return true;
  }

  @Override
  public boolean supportsIfExistsAfterAlterTable() {
    return true;
  }

  @Override
  public boolean supportsIfExistsBeforeConstraintName() {
    return true;
  }

  @Override
  public boolean supportsAlterColumnType() {
    return true;
  }

  @Override
  public boolean supportsCommentOn() {
    return true;
  }

  @Override
  public boolean supportsIsTrue() {
    return true;
  }

  @Override
  public boolean supportsDistinctFromPredicate() {
    return true;
  }

  @Override
  public boolean supportsInsertReturning() {
    return true;
  }

  @Override
  public boolean supportsOffsetInSubquery() {
    return true;
  }

  @Override
  public boolean supportsWindowFunctions() {
    return true;
  }

  @Override
  public boolean supportsFilterClause() {
    return true;
  }

  @Override
  public boolean supportsLateral() {
    return true;
  }

  @Override
  public boolean supportsRecursiveCTE() {
    return true;
  }

  @Override
  public boolean supportsPartitionBy() {
    return true;
  }

  @Override
  public boolean supportsFromClauseInUpdate() {
    return true;
  }

  @Override
  public boolean supportsValuesList() {
    return true;
  }

  @Override
  public boolean supportsBindingNullSqlTypeForSetNull() {
    return true;
  }

  @Override
  public boolean supportsLobValueChangePropagation() {
    return false;
  }
}
