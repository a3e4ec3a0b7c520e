package io.phenixdb.arrow.flight;

import io.phenixdb.jdbc.metadata.SystemCatalog;
import io.phenixdb.server.spi.ProductVersion;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.apache.arrow.flight.sql.SqlInfoBuilder;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlNullOrdering;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlOuterJoinsSupportLevel;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlSupportedCaseSensitivity;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlSupportedElementActions;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlSupportedGroupBy;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlSupportedResultSetType;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlSupportedSubqueries;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlSupportedTransaction;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlSupportedUnions;
import org.apache.arrow.flight.sql.impl.FlightSql.SqlTransactionIsolationLevel;
import org.apache.arrow.flight.sql.impl.FlightSql.SupportedAnsi92SqlGrammarLevel;
import org.apache.arrow.flight.sql.impl.FlightSql.SupportedSqlGrammar;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * The answers to GetSqlInfo. Arrow's JDBC driver takes its {@code DatabaseMetaData} from them, and
 * throws for each one that is absent. Stateless.
 */
final class ServerInfo {
  private static final int NAME_CHARACTERS = 128;

  private ServerInfo() {}

  static SqlInfoBuilder of(SystemCatalog catalog) throws SQLException {
    return withLimits(withJdbcCalls(withGrammar(product())))
        .withSqlNumericFunctions(catalog.functionNames("numeric").split(",", -1))
        .withSqlStringFunctions(catalog.functionNames("string").split(",", -1))
        .withSqlSystemFunctions(catalog.functionNames("system").split(",", -1))
        .withSqlDatetimeFunctions(catalog.functionNames("timedate").split(",", -1));
  }

  private static SqlInfoBuilder product() {
    return new SqlInfoBuilder()
        .withFlightSqlServerName("PhenixDB")
        .withFlightSqlServerVersion(ProductVersion.current())
        .withFlightSqlServerArrowVersion(
            Objects.requireNonNullElse(
                Schema.class.getPackage().getImplementationVersion(), "unknown"))
        .withFlightSqlServerReadOnly(false)
        .withFlightSqlServerSql(true)
        .withFlightSqlServerSubstrait(false)
        .withFlightSqlServerTransaction(SqlSupportedTransaction.SQL_SUPPORTED_TRANSACTION_SAVEPOINT)
        .withFlightSqlServerCancel(true)
        .withFlightSqlServerBulkIngestion(true)
        .withFlightSqlServerBulkIngestionTransaction(true)
        .withSqlDdlCatalog(true)
        .withSqlDdlSchema(true)
        .withSqlDdlTable(true)
        .withSqlIdentifierQuoteChar("\"")
        .withSqlSearchStringEscape("\\")
        .withSqlExtraNameCharacters("")
        .withSqlIdentifierCase(SqlSupportedCaseSensitivity.SQL_CASE_SENSITIVITY_LOWERCASE)
        .withSqlCatalogTerm("database")
        .withSqlSchemaTerm("schema")
        .withSqlProcedureTerm("procedure");
  }

  /**
   * These describe JDBC's calls. Arrow's driver sends nothing for commit and rollback, so it must
   * not promise transactions. Other clients ask for FLIGHT_SQL_SERVER_TRANSACTION.
   */
  private static SqlInfoBuilder withJdbcCalls(SqlInfoBuilder info) {
    return info.withSqlTransactionsSupported(false)
        .withSqlSavepointsSupported(false)
        .withSqlDefaultTransactionIsolation(SqlTransactionIsolationLevel.SQL_TRANSACTION_NONE_VALUE)
        .withSqlSupportedTransactionsIsolationLevels(
            SqlTransactionIsolationLevel.SQL_TRANSACTION_NONE)
        .withSqlDataDefinitionCausesTransactionCommit(false)
        .withSqlDataDefinitionsInTransactionsIgnored(false)
        .withSqlBatchUpdatesSupported(true)
        .withSqlSupportedResultSetTypes(SqlSupportedResultSetType.SQL_RESULT_SET_TYPE_FORWARD_ONLY)
        .withSqlSupportedPositionedCommands()
        .withSqlNamedParametersSupported(false)
        .withSqlLocatorsUpdateCopy(false)
        .withSqlStoredFunctionsUsingCallSyntaxSupported(false)
        .withSqlSupportsConvert(Map.of());
  }

  private static SqlInfoBuilder withGrammar(SqlInfoBuilder info) {
    return info.withSqlKeywords(SystemCatalog.KEYWORDS.split(",", -1))
        .withSqlNullOrdering(SqlNullOrdering.SQL_NULLS_SORTED_HIGH)
        .withSqlAllTablesAreSelectable(false)
        .withSqlCatalogAtStart(true)
        .withSqlSupportsColumnAliasing(true)
        .withSqlNullPlusNullIsNull(true)
        .withSqlSupportsTableCorrelationNames(true)
        .withSqlSupportsDifferentTableCorrelationNames(false)
        .withSqlSupportsExpressionsInOrderBy(true)
        .withSqlSupportsOrderByUnrelated(true)
        .withSqlSupportsLikeEscapeClause(true)
        .withSqlSupportsNonNullableColumns(true)
        .withSqlSupportsIntegrityEnhancementFacility(true)
        .withSqlSelectForUpdateSupported(true)
        .withSqlStoredProceduresSupported(true)
        .withSqlCorrelatedSubqueriesSupported(true)
        .withSqlSupportedGroupBy(known(SqlSupportedGroupBy.values()))
        .withSqlSupportedGrammar(
            SupportedSqlGrammar.SQL_MINIMUM_GRAMMAR, SupportedSqlGrammar.SQL_CORE_GRAMMAR)
        .withSqlAnsi92SupportedLevel(SupportedAnsi92SqlGrammarLevel.ANSI92_ENTRY_SQL)
        .withSqlSchemasSupportedActions(known(SqlSupportedElementActions.values()))
        .withSqlCatalogsSupportedActions()
        .withSqlSubQueriesSupported(known(SqlSupportedSubqueries.values()))
        .withSqlSupportedUnions(known(SqlSupportedUnions.values()))
        .withSqlOuterJoinSupportLevel(
            SqlOuterJoinsSupportLevel.SQL_LIMITED_OUTER_JOINS,
            SqlOuterJoinsSupportLevel.SQL_FULL_OUTER_JOINS);
  }

  /** Leaves out UNRECOGNIZED, the last constant of each enum of Protocol Buffers. */
  private static <E> E[] known(E[] constants) {
    return Arrays.copyOf(constants, constants.length - 1);
  }

  /** Zero means that no limit is announced. */
  private static SqlInfoBuilder withLimits(SqlInfoBuilder info) {
    return info.withSqlMaxRowSizeIncludesBlobs(true)
        .withSqlMaxColumnNameLength(NAME_CHARACTERS)
        .withSqlDbSchemaNameLength(NAME_CHARACTERS)
        .withSqlMaxProcedureNameLength(NAME_CHARACTERS)
        .withSqlMaxCatalogNameLength(NAME_CHARACTERS)
        .withSqlMaxTableNameLength(NAME_CHARACTERS)
        .withSqlMaxUsernameLength(NAME_CHARACTERS)
        .withSqlMaxBinaryLiteralLength(0)
        .withSqlMaxCharLiteralLength(0)
        .withSqlMaxColumnsInGroupBy(0)
        .withSqlMaxColumnsInIndex(0)
        .withSqlMaxColumnsInOrderBy(0)
        .withSqlMaxColumnsInSelect(0)
        .withSqlMaxColumnsInTable(0)
        .withSqlMaxConnections(0)
        .withSqlMaxCursorNameLength(0)
        .withSqlMaxIndexLength(0)
        .withSqlMaxRowSize(0)
        .withSqlMaxStatementLength(0)
        .withSqlMaxStatements(0)
        .withSqlMaxTablesInSelect(0);
  }
}
