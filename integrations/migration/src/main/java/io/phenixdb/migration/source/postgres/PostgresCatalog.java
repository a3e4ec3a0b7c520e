package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Fact;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.model.ValueKind;
import io.phenixdb.migration.source.TableDefinitions;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Reads the tables and sequences of a PostgreSQL database. Used once. */
final class PostgresCatalog {
  /** The condition for a namespace {@code n} that holds the application's objects. */
  static final String USER_SCHEMA = "n.nspname !~ '^(pg_|information_schema$|phenix_migration_)'";

  /** The application's relations as {@code rel}, with their names for the user and for SQL. */
  static final String RELATIONS =
      """
      WITH rel AS (SELECT c.*, n.nspname, format('%%I.%%I', n.nspname, c.relname) AS quoted,
          CASE n.nspname WHEN 'public' THEN '' ELSE n.nspname || '.' END || c.relname AS shown
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE %s AND %s)
      """
          .formatted(USER_SCHEMA, notOfExtension("c.oid"));

  private static final String SEQUENCE_OPTIONS =
      """
      format('INCREMENT BY %s MINVALUE %s MAXVALUE %s START WITH %s%s', seqincrement, seqmin, seqmax,
        seqstart, CASE WHEN seqcycle THEN ' CYCLE' END)\
      """;

  private final CatalogSession connection;
  private final Schema schema = new Schema();

  PostgresCatalog(SqlConnection connection) throws SQLException {
    this.connection = new CatalogSession(connection);
  }

  static String notOfExtension(String oid) {
    return "NOT EXISTS (SELECT FROM pg_depend WHERE objid = " + oid + " AND deptype = 'e')";
  }

  Schema read() throws SQLException {
    readTables();
    readIdentities();
    noteUnreadable();
    readSequences();
    new PostgresDefinitions(connection, schema).read();
    String collation =
        connection
            .rows("SELECT datcollate FROM pg_database WHERE datname = current_database()")
            .getFirst()
            .text(0);
    if (!collation.equals("C") && !collation.equals("POSIX") && !collation.startsWith("C.")) {
      schema
          .warnings()
          .add("strings sort by code point, not by the source's collation " + collation);
    }
    return schema;
  }

  private void readTables() throws SQLException {
    Map<String, List<Row>> columns = TableDefinitions.grouped(connection.rows(columnsQuery()));
    Map<String, List<Row>> keys =
        TableDefinitions.grouped(
            connection.rows(
                """
                SELECT conrelid, conname, attname,
                  CASE WHEN condeferred THEN ' DEFERRABLE INITIALLY DEFERRED' WHEN condeferrable THEN ' DEFERRABLE' END
                FROM pg_constraint, unnest(conkey) WITH ORDINALITY AS k (number, place), pg_attribute
                WHERE contype = 'p' AND attrelid = conrelid AND attnum = number ORDER BY place\
                """));
    Map<String, List<Row>> partitions =
        TableDefinitions.grouped(connection.rows(partitionsQuery()));
    String tables =
        """
        , depth AS (WITH RECURSIVE d (oid, level) AS (SELECT oid, 0 FROM rel
            UNION SELECT inhrelid, level + 1 FROM d JOIN pg_inherits ON inhparent = d.oid)
          SELECT oid, max(level) AS level FROM d GROUP BY oid)
        SELECT oid, nspname, relname, coalesce('PARTITION BY ' || pg_get_partkeydef(oid),
          (SELECT 'INHERITS (' || string_agg(inhparent::regclass::text, ', ' ORDER BY inhseqno) || ')'
            FROM pg_inherits WHERE inhrelid = rel.oid))
        FROM rel JOIN depth USING (oid) WHERE relkind IN ('r', 'p') AND NOT relispartition
        ORDER BY level, nspname, relname\
        """;
    for (Row table : connection.rows(RELATIONS + tables)) {
      TableName name = new TableName(table.text(1), table.text(2));
      List<Row> key = keys.getOrDefault(table.text(0), List.of());
      Table.Shape shape =
          new Table.Shape(
              key.isEmpty() ? "" : key.getFirst().text(0),
              key.stream().map(part -> part.text(1)).toList(),
              key.isEmpty() ? "" : key.getFirst().text(2),
              table.text(3),
              partitions.getOrDefault(table.text(0), List.of()).stream()
                  .map(row ->
                      new Table.Partition(
                          new TableName(row.text(0), row.text(1)),
                          row.text(2),
                          row.flag(3),
                          row.flag(4)))
                  .toList());
      List<Column> declared =
          columns.getOrDefault(table.text(0), List.of()).stream()
              .map(PostgresCatalog::column)
              .toList();
      schema.tables().add(new Table(name, name, declared, shape));
      if (!shape.partitions().stream().allMatch(Table.Partition::sameRows)) {
        schema
            .warnings()
            .add(
                "table "
                    + name
                    + ": the bounds of its partitions depend on a collation, so rows may be in other partitions");
      }
    }
  }

  /** A statement can replace a table or rewrite its rows, and leave its definition as it was. */
  private void readIdentities() throws SQLException {
    String sql =
        """
        SELECT root.nspname, root.relname, t.shown, t.oid, t.relfilenode, string_agg(attnum::text, ' ' ORDER BY attnum),
          string_agg(a.xmin::text, ' ' ORDER BY attnum), bool_or(atttypid IN ('money'::regtype, 'money[]'::regtype)),
          current_setting('lc_monetary')
        FROM rel t JOIN rel root ON root.oid = coalesce(pg_partition_root(t.oid), t.oid)
        JOIN pg_attribute a ON attrelid = t.oid AND attnum > 0 AND NOT attisdropped
        WHERE t.relkind IN ('r', 'p') GROUP BY 1, 2, 3, 4, 5
        """;
    List<Fact> facts = schema.facts();
    for (Row row : connection.rows(RELATIONS + sql)) {
      TableName table = new TableName(row.text(0), row.text(1));
      facts.add(Fact.ofTable(Fact.Kind.IDENTITY, table, "relation " + row.text(2), row.text(3)));
      facts.add(Fact.ofTable(Fact.Kind.IDENTITY, table, "a column of " + row.text(2), row.text(5)));
      facts.add(Fact.ofTable(Fact.Kind.STORAGE, table, row.text(2), row.text(4)));
      facts.add(Fact.ofTable(Fact.Kind.COLUMN_VERSION, table, row.text(2), row.text(6)));
      if (row.flag(7)) {
        facts.add(
            Fact.ofTable(Fact.Kind.DEFINITION, table, "the setting lc_monetary", row.text(8)));
      }
    }
  }

  private static String columnsQuery() {
    return RELATIONS
        + """
        SELECT attrelid, attname, format_type(atttypid, atttypmod), attndims,
          (SELECT ' COLLATE ' || attcollation::regcollation FROM pg_type
            WHERE oid = atttypid AND (typcollation <> attcollation
            OR typnamespace <> 'pg_catalog'::regnamespace AND attcollation NOT IN (0, '"default"'::regcollation))),
          attnotnull,
          (SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef
            WHERE attgenerated <> '' AND adrelid = attrelid AND adnum = attnum),
          (SELECT 'GENERATED ' || CASE attidentity WHEN 'a' THEN 'ALWAYS' ELSE 'BY DEFAULT' END
              || ' AS IDENTITY (' || %s || ')'
            FROM pg_sequence JOIN pg_depend ON objid = seqrelid AND deptype = 'i'
            WHERE refobjid = attrelid AND refobjsubid = attnum)
        FROM pg_attribute JOIN rel ON rel.oid = attrelid
        WHERE relkind IN ('r', 'p') AND attnum > 0 AND NOT attisdropped ORDER BY attnum\
        """
            .formatted(SEQUENCE_OPTIONS);
  }

  private static String partitionsQuery() {
    return RELATIONS
        + """
        SELECT root.oid, part.nspname, part.relname,
          format('CREATE TABLE %s PARTITION OF %s %s %s', part.quoted, parentrelid,
            pg_get_expr(part.relpartbound, part.oid), 'PARTITION BY ' || pg_get_partkeydef(part.oid)), part.relkind <> 'p',
          NOT EXISTS (SELECT FROM pg_partition_ancestors(parentrelid) a JOIN pg_partitioned_table ON partrelid = a.relid
            JOIN pg_collation c ON c.oid = ANY (partcollation) JOIN pg_database d ON datname = current_database()
            WHERE partstrat = 'r' AND collname NOT IN ('C', 'POSIX', 'ucs_basic') AND NOT (collname = 'default'
              AND datcollate ~ '^(C|POSIX|C[.].*)$' AND to_jsonb(d) ->> 'datlocprovider' IS DISTINCT FROM 'i'))
        FROM rel root, pg_partition_tree(root.oid) JOIN rel part ON part.oid = relid
        WHERE root.relkind = 'p' AND NOT root.relispartition AND level > 0
        ORDER BY level, part.relname\
        """;
  }

  private static Column column(Row row) {
    String type = row.text(1);
    ValueKind kind =
        switch (type.split("\\(", 2)[0]) {
          case "smallint", "integer", "bigint" -> ValueKind.INTEGER;
          case "real", "real[]", "vector", "halfvec", "sparsevec" -> ValueKind.REALS;
          case "double precision", "double precision[]" -> ValueKind.DOUBLES;
          case "uuid" -> ValueKind.UUID;
          default -> ValueKind.EXACT;
        };
    // In the target, the number of dimensions is part of an array's type.
    String dimensions =
        type.endsWith("[]") ? "[]".repeat((int) Math.max(0, row.number(2) - 1)) : "";
    Column.Type same = Column.Type.same(type + dimensions + row.text(3), kind);
    return new Column(row.text(0), row.text(0), type, same, row.flag(4), row.text(5), row.text(6));
  }

  private void readSequences() throws SQLException {
    String sql =
        """
        SELECT s.nspname, s.relname, 'AS ' || seqtypid::regtype || ' ' || %s,
          deptype, t.nspname, t.relname, attname
        FROM rel s JOIN pg_sequence ON seqrelid = s.oid
          LEFT JOIN pg_depend ON objid = s.oid AND classid = 'pg_class'::regclass
            AND deptype IN ('a', 'i') AND refobjsubid > 0
          LEFT JOIN rel t ON t.oid = refobjid
          LEFT JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
        ORDER BY 1, 2\
        """
            .formatted(SEQUENCE_OPTIONS);
    for (Row row : connection.rows(RELATIONS + sql)) {
      TableName name = new TableName(row.text(0), row.text(1));
      TableName owner = new TableName(row.text(4), row.text(5));
      if (row.text(3).equals("i")) {
        schema.sequences().add(Sequence.ofColumn(name, owner, row.text(6)));
        continue;
      }
      schema.sequences().add(new Sequence(name, SqlText.literal(name.sql())));
      schema
          .definitions()
          .add(
              Definition.of(
                  "sequence",
                  name.toString(),
                  "CREATE SEQUENCE " + name.sql() + " " + row.text(2)));
      if (row.text(3).equals("a")) {
        String owned =
            "ALTER SEQUENCE %s OWNED BY %s.%s"
                .formatted(name.sql(), owner.sql(), SqlText.identifier(row.text(6)));
        schema.definitions().add(Definition.ofTable("serial column", owner, row.text(6), owned));
      }
    }
  }

  private void noteUnreadable() throws SQLException {
    String sql =
        """
        SELECT shown FROM rel WHERE relkind IN ('r', 'p', 'S') AND NOT relispartition AND (row_security_active(oid)
          OR NOT has_schema_privilege(relnamespace, 'USAGE') OR NOT has_table_privilege(oid, 'SELECT')) ORDER BY 1
        """;
    for (Row row : connection.rows(RELATIONS + sql)) {
      schema
          .warnings()
          .add(
              row.text(0)
                  + " cannot be copied: the user lacks the privilege SELECT, or row security hides rows");
    }
  }
}
