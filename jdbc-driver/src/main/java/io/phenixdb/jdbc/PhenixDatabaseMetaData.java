package io.phenixdb.jdbc;

import io.phenixdb.jdbc.metadata.DefaultSchema;
import io.phenixdb.jdbc.metadata.EmptyMetadata;
import io.phenixdb.jdbc.metadata.MetadataCache;
import io.phenixdb.jdbc.metadata.MetadataTable;
import io.phenixdb.jdbc.metadata.PostgresRelations;
import io.phenixdb.jdbc.metadata.RoutineCatalog;
import io.phenixdb.jdbc.metadata.SystemCatalog;
import io.phenixdb.jdbc.metadata.TypeCatalog;
import io.phenixdb.jdbc.url.ConnectionProperty;
import io.phenixdb.jdbc.url.ConnectionUrl;
import io.phenixdb.jdbc.value.MemoryCursor;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * {@code DatabaseMetaData}: objects through queries over the system tables, the same embedded and
 * remote. Never null, in the columns and order of the JDBC specification.
 */
final class PhenixDatabaseMetaData extends CapabilityMetaData {
  static final String APPLICATION_NAME = "ApplicationName";

  /** Names that {@code setClientInfo} takes. */
  static final List<String> CLIENT_INFO = List.of(APPLICATION_NAME, "ClientHostname", "ClientUser");

  private final PhenixConnection connection;
  private @Nullable SystemCatalog catalog;
  private @Nullable MetadataCache cache;

  PhenixDatabaseMetaData(PhenixConnection connection) {
    super(connection);
    this.connection = connection;
  }

  @Override
  public String getURL() throws SQLException {
    return connection.product().postgresDriver()
        ? ConnectionUrl.asPostgres(super.getURL(), connection.mode().compatibility())
        : super.getURL();
  }

  @Override
  public String getDriverName() throws SQLException {
    return connection.product().postgresDriver() ? "PostgreSQL JDBC Driver" : super.getDriverName();
  }

  @Override
  public String getDatabaseProductName() {
    return connection.product().name();
  }

  @Override
  public String getDatabaseProductVersion() {
    return connection.product().version();
  }

  @Override
  public int getDatabaseMajorVersion() {
    return connection.product().major();
  }

  @Override
  public int getDatabaseMinorVersion() {
    return connection.product().minor();
  }

  private SystemCatalog catalog() throws SQLException {
    SystemCatalog known = catalog;
    if (known == null) {
      String name = connection.getCatalog();
      known = new SystemCatalog(connection::query, name == null ? "" : name);
      catalog = known;
    }
    return known;
  }

  private DefaultSchema schemas() {
    return new DefaultSchema(connection::query, connection.mode().compatibility().showsPublic());
  }

  private TypeCatalog types() throws SQLException {
    return new TypeCatalog(catalog(), connection::query, connection.reportedTypes());
  }

  private PostgresRelations relations() throws SQLException {
    return new PostgresRelations(catalog(), connection::query);
  }

  private RoutineCatalog routines() throws SQLException {
    return new RoutineCatalog(catalog(), connection::query, types());
  }

  private ResultSet show(MetadataTable table) {
    return PhenixResultSet.of(
        connection, table.columns(), new MemoryCursor(table.columns().types(), table.rows()));
  }

  /** Shows a result that depends on definitions alone, and not on rows or statistics. */
  private ResultSet showCached(List<?> call, MetadataCache.Source source) throws SQLException {
    if (cache == null) {
      cache = new MetadataCache();
    }
    return show(cache.get(connection.database().catalogStamp(connection.handle), call, source));
  }

  @Override
  public int getDefaultTransactionIsolation() {
    return connection.initialIsolation();
  }

  @Override
  public boolean allProceduresAreCallable() {
    return true;
  }

  /** PostgreSQL's driver gives the setting {@code max_index_keys}. */
  @Override
  public int getMaxColumnsInIndex() throws SQLException {
    return Integer.parseInt(String.valueOf(connection.query("SHOW max_index_keys").get(0)[0]));
  }

  @Override
  public boolean supportsMultipleResultSets() {
    return connection.mode().multiQueries();
  }

  @Override
  public ResultSet getCatalogs() throws SQLException {
    return show(catalog().catalogs());
  }

  @Override
  public ResultSet getSchemas() throws SQLException {
    return show(catalog().schemas(null, null));
  }

  @Override
  public ResultSet getSchemas(@Nullable String inCatalog, @Nullable String schema)
      throws SQLException {
    MetadataTable found = catalog().schemas(inCatalog, schema);
    return show(
        found.rows().isEmpty()
            ? schemas().named(schema, stored -> catalog().schemas(inCatalog, stored))
            : found);
  }

  @Override
  public ResultSet getTableTypes() throws SQLException {
    return show(PostgresRelations.tableTypes());
  }

  @Override
  public ResultSet getTables(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      String @Nullable [] types)
      throws SQLException {
    return showCached(
        Arrays.asList(
            "getTables",
            inCatalog,
            schema,
            table,
            types == null ? null : Arrays.asList(types.clone())),
        () ->
            schemas()
                .matching(
                    schema,
                    stored -> relations().tables(inCatalog, stored, pattern(table), types)));
  }

  @Override
  public ResultSet getColumns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      @Nullable String column)
      throws SQLException {
    return showCached(
        Arrays.asList("getColumns", inCatalog, schema, table, column),
        () ->
            schemas()
                .matching(
                    schema,
                    stored -> types().columns(inCatalog, stored, pattern(table), pattern(column))));
  }

  @Override
  public ResultSet getPrimaryKeys(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String table)
      throws SQLException {
    return showCached(
        Arrays.asList("getPrimaryKeys", inCatalog, schema, table),
        () -> schemas().named(schema, stored -> catalog().primaryKeys(inCatalog, stored, table)));
  }

  @Override
  public ResultSet getImportedKeys(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String table)
      throws SQLException {
    return showCached(
        Arrays.asList("getImportedKeys", inCatalog, schema, table),
        () ->
            schemas()
                .named(
                    schema,
                    stored -> catalog().foreignKeys(inCatalog, null, null, stored, table, true)));
  }

  @Override
  public ResultSet getExportedKeys(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String table)
      throws SQLException {
    return showCached(
        Arrays.asList("getExportedKeys", inCatalog, schema, table),
        () ->
            schemas()
                .named(
                    schema,
                    stored -> catalog().foreignKeys(inCatalog, stored, table, null, null, false)));
  }

  @Override
  public ResultSet getCrossReference(
      @Nullable String parentCatalog,
      @Nullable String parentSchema,
      @Nullable String parentTable,
      @Nullable String foreignCatalog,
      @Nullable String foreignSchema,
      @Nullable String foreignTable)
      throws SQLException {
    return show(
        schemas()
            .named(
                parentSchema,
                parent ->
                    schemas()
                        .named(
                            foreignSchema,
                            foreign ->
                                catalog()
                                    .foreignKeys(
                                        parentCatalog == null ? foreignCatalog : parentCatalog,
                                        parent,
                                        parentTable,
                                        foreign,
                                        foreignTable,
                                        false))));
  }

  @Override
  public ResultSet getIndexInfo(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      boolean unique,
      boolean approximate)
      throws SQLException {
    return show(
        schemas().named(schema, stored -> relations().indexes(inCatalog, stored, table, unique)));
  }

  @Override
  public ResultSet getBestRowIdentifier(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String table,
      int scope,
      boolean nullable)
      throws SQLException {
    return show(
        schemas()
            .named(
                schema, stored -> catalog().bestRowIdentifier(types(), inCatalog, stored, table)));
  }

  @Override
  public ResultSet getTypeInfo() throws SQLException {
    return show(types().typeInfo());
  }

  @Override
  public ResultSet getFunctions(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String function)
      throws SQLException {
    return show(
        schemas()
            .matching(
                schema, stored -> routines().functions(inCatalog, stored, pattern(function))));
  }

  /** For PostgreSQL's driver an empty pattern matches everything. */
  private static @Nullable String pattern(@Nullable String given) {
    return "".equals(given) ? null : given;
  }

  @Override
  public ResultSet getProcedures(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String object)
      throws SQLException {
    return show(
        schemas()
            .matching(schema, stored -> routines().procedures(inCatalog, stored, pattern(object))));
  }

  @Override
  public ResultSet getProcedureColumns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String object,
      @Nullable String part)
      throws SQLException {
    return show(
        schemas()
            .matching(
                schema,
                stored ->
                    routines()
                        .procedureColumns(inCatalog, stored, pattern(object), pattern(part))));
  }

  @Override
  public ResultSet getFunctionColumns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String object,
      @Nullable String part)
      throws SQLException {
    return show(
        schemas()
            .matching(
                schema,
                stored ->
                    routines().functionColumns(inCatalog, stored, pattern(object), pattern(part))));
  }

  @Override
  public ResultSet getColumnPrivileges(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String object,
      @Nullable String part)
      throws SQLException {
    return show(
        schemas()
            .named(schema, stored -> catalog().columnPrivileges(inCatalog, stored, object, part)));
  }

  @Override
  public ResultSet getTablePrivileges(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String object)
      throws SQLException {
    return show(
        schemas().matching(schema, stored -> catalog().tablePrivileges(inCatalog, stored, object)));
  }

  @Override
  public ResultSet getVersionColumns(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String object)
      throws SQLException {
    return show(EmptyMetadata.versionColumns());
  }

  @Override
  public ResultSet getSuperTypes(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String object)
      throws SQLException {
    return show(EmptyMetadata.superTypes());
  }

  @Override
  public ResultSet getSuperTables(
      @Nullable String inCatalog, @Nullable String schema, @Nullable String object)
      throws SQLException {
    return show(EmptyMetadata.superTables());
  }

  @Override
  public ResultSet getAttributes(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String object,
      @Nullable String part)
      throws SQLException {
    return show(
        schemas().matching(schema, stored -> types().attributes(inCatalog, stored, object, part)));
  }

  @Override
  public ResultSet getPseudoColumns(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String object,
      @Nullable String part)
      throws SQLException {
    return show(EmptyMetadata.pseudoColumns());
  }

  @Override
  public ResultSet getUDTs(
      @Nullable String inCatalog,
      @Nullable String schema,
      @Nullable String name,
      int @Nullable [] types)
      throws SQLException {
    if (name != null && name.contains(".")) { // A qualified name replaces the schema.
      String[] parts = name.split("\\.", -1);
      return getUDTs(null, parts[parts.length - 2], parts[parts.length - 1], types);
    }
    return show(
        schemas().matching(schema, stored -> types().userTypes(inCatalog, stored, name, types)));
  }

  @Override
  public ResultSet getClientInfoProperties() throws SQLException {
    return show(EmptyMetadata.clientInfo(CLIENT_INFO));
  }

  @Override
  public String getNumericFunctions() throws SQLException {
    return catalog().functionNames("numeric");
  }

  @Override
  public String getStringFunctions() throws SQLException {
    return catalog().functionNames("string");
  }

  @Override
  public String getSystemFunctions() throws SQLException {
    return catalog().functionNames("system");
  }

  @Override
  public String getTimeDateFunctions() throws SQLException {
    return catalog().functionNames("timedate");
  }

  @Override
  public String getUserName() {
    return ConnectionProperty.USER.in(connection.properties());
  }

  @Override
  public Connection getConnection() {
    return connection;
  }

  @Override
  public Properties getRemoteAvaticaProperties() {
    return new Properties();
  }

  @Override
  public String getAvaticaServerVersion() {
    return "";
  }
}
