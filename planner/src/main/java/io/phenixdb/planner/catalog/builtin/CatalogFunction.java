package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP_TZ;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.List;
import java.util.stream.Stream;

/**
 * PostgreSQL's functions about the objects of the database. An argument that stands for an object
 * is its OID or, in a text, its name.
 */
public enum CatalogFunction implements ScalarFunction {
  /**
   * Arguments: a type such as regclass, a name or OID in a text [, whether NULL stands for what
   * does not exist]; the OID.
   */
  OBJECT_OID(about(takes(VARCHAR, VARCHAR, BOOLEAN).requiring(2), BIGINT).hidden()),
  /** OBJECT_OID for each element of an array. */
  OBJECT_OIDS(about(takes(VARCHAR, ANY, BOOLEAN), DataType.array(BIGINT)).hidden()),
  /** Arguments: a type such as regclass, an OID; the name, or the number of what has none. */
  OBJECT_NAME(about(takes(VARCHAR, BIGINT), VARCHAR).hidden()),
  /** OBJECT_NAME for each element of an array. */
  OBJECT_NAMES(about(takes(VARCHAR, ANY), TEXTS).hidden()),
  /** Arguments: a type, its modifier or NULL; the type in SQL. */
  FORMAT_TYPE(about(takes(ANY, INTEGER), VARCHAR).seesNulls()),
  /** The types of an {@code oidvector} in SQL, separated by commas. */
  OIDVECTORTYPES(about(takes(DataType.array(BIGINT)), VARCHAR)),
  PG_GET_CONSTRAINTDEF(about(takes(ANY, BOOLEAN).requiring(1), VARCHAR)),
  /** Arguments: an index [, a column of it from 1 or 0 for all, whether it is to look nice]. */
  PG_GET_INDEXDEF(about(takes(ANY, INTEGER, BOOLEAN).requiring(1), VARCHAR)),
  /** Arguments: an index, a column of it from 1, the name of a property. */
  PG_INDEX_COLUMN_HAS_PROPERTY(about(takes(ANY, INTEGER, VARCHAR), BOOLEAN)),
  PG_INDEX_HAS_PROPERTY(about(takes(ANY, VARCHAR), BOOLEAN)),
  /** The {@code relfilenode} of a relation; NULL for one without storage. */
  PG_RELATION_FILENODE(about(takes(ANY), BIGINT)),
  /** The id of a sequence that the user may draw from. */
  SEQUENCE_ID(about(takes(BIGINT, VARCHAR), BIGINT).named("$SEQUENCE_ID").hidden()),
  PG_GET_VIEWDEF(about(takes(ANY, ANY).requiring(1), VARCHAR)),
  PG_GET_PROPGRAPHDEF(about(takes(ANY), VARCHAR)),
  /** Arguments: the OID of a system table, that of an object in it, the number of a column or 0. */
  PG_DESCRIBE_OBJECT(about(takes(ANY, ANY, INTEGER), VARCHAR)),
  PG_IDENTIFY_OBJECT(
      about(
          takes(ANY, ANY, INTEGER),
          DataType.of(
              RowType.of(
                  Stream.of("type", "schema", "name", "identity")
                      .map(name -> new RowType.Field(name, VARCHAR))
                      .toList())))),
  PG_IDENTIFY_OBJECT_AS_ADDRESS(
      about(
          takes(ANY, ANY, INTEGER),
          DataType.of(
              RowType.of(
                  List.of(
                      new RowType.Field("type", VARCHAR),
                      new RowType.Field("object_names", TEXTS),
                      new RowType.Field("object_args", TEXTS)))))),
  /** Arguments: an expression of the catalog, the table that it is about. */
  PG_GET_EXPR(about(takes(VARCHAR, ANY, BOOLEAN).requiring(2), VARCHAR)),
  /** The rule that makes a view what it is. */
  PG_GET_RULEDEF(about(takes(ANY, BOOLEAN).requiring(1), VARCHAR)),
  PG_GET_TRIGGERDEF(about(takes(ANY, BOOLEAN).requiring(1), VARCHAR)),
  PG_GET_FUNCTIONDEF(about(takes(ANY), VARCHAR)),
  /** What stands behind a function's head in SQL; NULL where it is a text. */
  PG_GET_FUNCTION_SQLBODY(about(takes(ANY), VARCHAR)),
  PG_GET_FUNCTION_RESULT(about(takes(ANY), VARCHAR)),
  PG_GET_FUNCTION_ARGUMENTS(about(takes(ANY), VARCHAR)),
  PG_GET_FUNCTION_IDENTITY_ARGUMENTS(about(takes(ANY), VARCHAR)),
  /** Arguments: a table, a column; the sequence that feeds it. */
  PG_GET_SERIAL_SEQUENCE(about(takes(VARCHAR, VARCHAR), VARCHAR)),
  PG_GET_USERBYID(about(takes(BIGINT), VARCHAR)),
  PG_TABLE_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  /** Whether a schema holds the temporary tables of another session. */
  PG_IS_OTHER_TEMP_SCHEMA(about(takes(ANY), BOOLEAN)),
  /** The schema of the temporary tables of this session, or 0. */
  PG_MY_TEMP_SCHEMA(about(takes(), BIGINT)),
  PG_TYPE_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_FUNCTION_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_COLLATION_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_CONVERSION_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_OPCLASS_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_OPERATOR_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_OPFAMILY_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_STATISTICS_OBJ_IS_VISIBLE(about(takes(ANY), BOOLEAN)),
  PG_TS_CONFIG_IS_VISIBLE(
      about(takes(ANY), BOOLEAN)
          .named(
              "PG_TS_CONFIG_IS_VISIBLE",
              "PG_TS_DICT_IS_VISIBLE",
              "PG_TS_PARSER_IS_VISIBLE",
              "PG_TS_TEMPLATE_IS_VISIBLE")),
  /** Arguments: an object [, the table of pg_catalog that lists it]. */
  OBJ_DESCRIPTION(about(takes(ANY, VARCHAR).requiring(1), VARCHAR)),
  SHOBJ_DESCRIPTION(about(takes(ANY, VARCHAR), VARCHAR)),
  /** Arguments: a table, the number of a column. */
  COL_DESCRIPTION(about(takes(ANY, INTEGER), VARCHAR)),
  /** Arguments: the letter of a kind of object, an owner; who may do what before any GRANT. */
  ACLDEFAULT(about(takes(VARCHAR, BIGINT), TEXTS)),
  /** Arguments: [a role,] a table, privileges with commas between them. */
  HAS_TABLE_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  HAS_ANY_COLUMN_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  /** Arguments: [a role,] a table, a column, privileges. */
  HAS_COLUMN_PRIVILEGE(about(takes(ANY, ANY, ANY, VARCHAR).requiring(3), BOOLEAN)),
  HAS_SCHEMA_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  HAS_SEQUENCE_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  HAS_DATABASE_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  HAS_FUNCTION_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  HAS_TYPE_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  HAS_LANGUAGE_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  /** Arguments: [a role,] another one, MEMBER or USAGE. */
  PG_HAS_ROLE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  /** Bytes of a table's rows at rest [, of its part called main]. */
  PG_RELATION_SIZE(about(takes(ANY, VARCHAR).requiring(1), BIGINT)),
  PG_TABLE_SIZE(about(takes(ANY), BIGINT)),
  PG_INDEXES_SIZE(about(takes(ANY), BIGINT)),
  PG_TOTAL_RELATION_SIZE(about(takes(ANY), BIGINT)),
  PG_DATABASE_SIZE(about(takes(ANY), BIGINT)),
  PG_TABLESPACE_SIZE(about(takes(ANY), BIGINT)),
  /** Argument: whether system schemas count; where names without a schema are looked up. */
  CURRENT_SCHEMAS(about(takes(BOOLEAN), TEXTS)),
  PG_ENCODING_TO_CHAR(about(takes(INTEGER), VARCHAR)),
  PG_TABLESPACE_LOCATION(about(takes(ANY), VARCHAR)),
  PG_RELATION_IS_PUBLISHABLE(about(takes(ANY), BOOLEAN)),
  /** The unique index that identifies the rows of a table in logical replication. */
  PG_GET_REPLICA_IDENTITY_INDEX(about(takes(ANY), BIGINT)),
  /** The rows of {@code pg_get_publication_tables}, each as an array of texts. */
  PUBLICATION_TABLES(about(takes(VARCHAR), DataType.array(TEXTS)).hidden()),
  /** Arguments: a name, a plugin [, temporary [, two-phase]]; one row of texts. */
  CREATE_REPLICATION_SLOT(
      takes(VARCHAR, VARCHAR, BOOLEAN, BOOLEAN)
          .requiring(2)
          .gives(DataType.array(TEXTS))
          .varying(Stability.EFFECT)
          .hidden()),
  /** Arguments: a slot, a position; one row of texts. */
  ADVANCE_REPLICATION_SLOT(
      takes(VARCHAR, DataType.PG_LSN)
          .gives(DataType.array(TEXTS))
          .varying(Stability.EFFECT)
          .hidden()),
  PG_DROP_REPLICATION_SLOT(takes(VARCHAR).gives(VARCHAR).varying(Stability.EFFECT)),
  /** These give the rows of a set-returning function, each as an array of texts. */
  PARTITION_ANCESTORS(about(takes(ANY), DataType.array(TEXTS)).hidden()),
  PARTITION_TREE(about(takes(ANY), DataType.array(TEXTS)).hidden()),
  ACL_ENTRIES(about(takes(TEXTS), DataType.array(TEXTS)).hidden()),
  PG_PARTITION_ROOT(about(takes(ANY), BIGINT)),
  /**
   * Arguments: a relation, whether triggers count; 4 for UPDATE, plus 8 for INSERT, plus 16 for
   * DELETE.
   */
  PG_RELATION_IS_UPDATABLE(about(takes(ANY, BOOLEAN), INTEGER)),
  /**
   * Arguments: an index, the number of a column of its table; the position in the index, from 1.
   */
  INDEX_POSITION(about(takes(ANY, INTEGER), INTEGER).named("_PG_INDEX_POSITION")),
  /** Arguments: [a role,] a setting, SET or ALTER SYSTEM. Neither can be granted. */
  HAS_PARAMETER_PRIVILEGE(
      about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)
          .named(
              "HAS_PARAMETER_PRIVILEGE",
              "HAS_TABLESPACE_PRIVILEGE",
              "HAS_FOREIGN_DATA_WRAPPER_PRIVILEGE")),
  HAS_SERVER_PRIVILEGE(about(takes(ANY, ANY, VARCHAR).requiring(2), BOOLEAN)),
  /**
   * The end of this node's log: an entry's number in a cluster, else the bytes written since the
   * start. While there are replication slots, the timestamp of the newest visible commit.
   */
  PG_CURRENT_WAL_LSN(
      about(takes(), DataType.PG_LSN)
          .named("PG_CURRENT_WAL_LSN", "PG_CURRENT_WAL_INSERT_LSN", "PG_CURRENT_WAL_FLUSH_LSN")),
  /** The same on a follower; NULL elsewhere. */
  PG_LAST_WAL_RECEIVE_LSN(
      about(takes(), DataType.PG_LSN).named("PG_LAST_WAL_RECEIVE_LSN", "PG_LAST_WAL_REPLAY_LSN")),
  /** There are no extended statistics, and a relation has no file of its own. */
  PG_GET_STATISTICSOBJDEF_COLUMNS(
      about(takes(ANY), VARCHAR)
          .named(
              "PG_GET_STATISTICSOBJDEF_COLUMNS",
              "PG_GET_STATISTICSOBJDEF",
              "PG_RELATION_FILEPATH")),
  /** Arguments: a statistics view, its key, one of its columns, the OID in the key. */
  STATISTIC(about(takes(VARCHAR, VARCHAR, VARCHAR, BIGINT), BIGINT).named("$STATISTIC").hidden()),
  /** Arguments: a function, the position of a parameter from 1. */
  PG_GET_FUNCTION_ARG_DEFAULT(about(takes(ANY, INTEGER), VARCHAR)),
  /** Arguments: an access method, the name of a property. */
  PG_INDEXAM_HAS_PROPERTY(about(takes(BIGINT, VARCHAR), BOOLEAN)),
  /** Arguments: a relation, the number of a column, whether triggers count. */
  PG_COLUMN_IS_UPDATABLE(about(takes(ANY, INTEGER, BOOLEAN), BOOLEAN)),
  PG_SEQUENCE_LAST_VALUE(about(takes(ANY), BIGINT)),
  /** Whether policies filter the rows of a table for the user. */
  ROW_SECURITY_ACTIVE(about(takes(ANY), BOOLEAN)),
  PG_CHAR_TO_ENCODING(about(takes(VARCHAR), INTEGER)),
  /** What a table is partitioned by. */
  PG_GET_PARTKEYDEF(about(takes(ANY), VARCHAR)),
  /** What is true for the rows of a partition. */
  PG_GET_PARTITION_CONSTRAINTDEF(about(takes(ANY), VARCHAR)),
  /** The words that are no names unless they are quoted. */
  KEYWORDS(about(takes(), DataType.array(TEXTS)).hidden()),
  /** The id of this transaction, to ask later what became of it. */
  PG_CURRENT_XACT_ID(about(takes(), BIGINT).named("PG_CURRENT_XACT_ID", "TXID_CURRENT")),
  /** What became of a transaction; NULL when that is too long ago. */
  PG_XACT_STATUS(about(takes(BIGINT), VARCHAR).named("PG_XACT_STATUS", "TXID_STATUS")),
  /** Arguments: [a role, a database, a query id], each 0 for any; an empty text. */
  PG_STAT_STATEMENTS_RESET(
      takes(BIGINT, BIGINT, BIGINT).requiring(0).gives(VARCHAR).varying(Stability.EFFECT)),
  /** ALTER SYSTEM applies its changes at once, so this only checks the privilege. */
  PG_RELOAD_CONF(about(takes(), BOOLEAN)),
  PG_IS_IN_RECOVERY(about(takes(), BOOLEAN)),
  /** When the last commit that is visible here was made; NULL where a node leads. */
  PG_LAST_XACT_REPLAY_TIMESTAMP(about(takes(), TIMESTAMP_TZ));

  private final Declaration declaration;

  CatalogFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  /** What does not exist has no name, size or text: NULL. */
  private static Declaration about(Parameters parameters, DataType result) {
    return parameters.gives(result).nullable().varying(Stability.STATEMENT);
  }

  @Override
  public boolean isVoid() {
    return this == PG_STAT_STATEMENTS_RESET || this == PG_DROP_REPLICATION_SLOT;
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
