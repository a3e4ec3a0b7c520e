package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Draws a schema: tables, indexes, views, functions, triggers, a graph and row policies. Used once.
 */
final class Definitions {
  /** Policies hide the rows whose id is a multiple of this. */
  static final int HIDDEN_MODULUS = 4;

  private final Grammar grammar;
  private final Draw draw;
  private final Schema schema;
  private final List<Sql> statements = new ArrayList<>();

  Definitions(Grammar grammar) {
    this.grammar = grammar;
    this.draw = grammar.draw();
    this.schema = grammar.schema();
  }

  List<Sql> statements(Generator.Surroundings surroundings) {
    boolean withPolicies = draw.chance(25);
    add("CREATE TYPE mood AS ENUM ('sad', 'fine', 'happy', 'calm')");
    if (surroundings.hasShards()) {
      statements.add(new Shards(draw).setting());
    }
    StoredTables tables = new StoredTables(draw, schema);
    IntStream.range(0, draw.number(3, 4))
        .forEach(_ -> statements.addAll(tables.next(withPolicies)));
    List<Table> stored = List.copyOf(schema.tables);
    if (surroundings.hasShards()) {
      statements.addAll(new Shards(draw).distributions(stored));
    }
    stored.forEach(this::addFeatures);
    addGraph();
    // The owner of a view sees all rows, so views must not read the secrets.
    schema.tables.replaceAll(table -> table.without(Table.Trait.POLICY));
    IntStream.range(0, draw.number(0, 2)).forEach(this::addView);
    IntStream.range(0, stored.size()).forEach(i -> schema.tables.set(i, stored.get(i)));
    IntStream.range(0, draw.number(0, 3)).forEach(this::addFunction);
    if (withPolicies) {
      addPolicies();
    } else if (draw.chance(surroundings.hasChangeFeed() ? 60 : 20)) {
      schema.copies = new Copies(draw, surroundings);
      statements.addAll(schema.copies.definitions());
    }
    return statements;
  }

  private void add(String template, Object... parts) {
    statements.add(Sql.of(template, parts));
  }

  /** A statement that changes no result, and that PostgreSQL does not get. */
  private void addOwn(String template, Object... parts) {
    statements.add(Sql.of(template, parts).inPostgres(null));
  }

  private void addFeatures(Table table) {
    String name = table.name();
    draw.times(0, 4, () -> index(table))
        .forEach(index -> addOwn("CREATE INDEX ON {} {}", name, index));
    table.references().stream()
        .filter(_ -> draw.chance(60))
        .forEach(field -> addOwn("CREATE INDEX ON {} ({})", name, field.name()));
    if (table.has(Table.Trait.VECTORS)) {
      draw.some(List.of("EUCLIDEAN", "DOT"), 0, 2)
          .forEach(metric ->
              addOwn(
                  "CREATE VECTOR INDEX {}_{} ON {} (e) DISTANCE {} WITH TARGET ACCURACY 100",
                  name,
                  metric,
                  name,
                  metric));
    }
    if (table.has(Table.Trait.VECTORS) && draw.chance(40)) {
      addOwn(
          "CREATE VECTOR INDEX {}_half ON {} ((CAST(e AS HALFVEC(2)))) DISTANCE EUCLIDEAN WITH TARGET ACCURACY 100",
          name,
          name);
    }
    if (table.has(Table.Trait.DOCUMENTS)) {
      addOwn("CREATE FULLTEXT INDEX ON {} (title)", name);
      addOwn("CREATE FULLTEXT INDEX ON {} (body)", name);
    }
    if (table.has(Table.Trait.VECTORS) && draw.chance(60)) {
      addOwn(
          "CREATE INDEX ON {} USING hnsw ((CAST(e AS SPARSEVEC(2))) sparsevec_ip_ops){}",
          name,
          draw.sometimes(25, () -> predicate(table)));
    }
    addPartialSearchIndexes(table);
    if (table.has(Table.Trait.HISTORY)) {
      addOwn("ALTER TABLE {} ADD SYSTEM VERSIONING", name);
      add("UPDATE {} SET a = a + 1 WHERE id % 3 = 0", name);
    }
    if (table.has(Table.Trait.TRIGGER)) {
      add(
          "CREATE FUNCTION {}_change() RETURNS TRIGGER LANGUAGE plpgsql AS $$ BEGIN"
              + " IF NEW.a = 3 THEN RETURN NULL; END IF; NEW.a := NEW.a % 5; RETURN NEW; END $$",
          name);
      add(
          "CREATE TRIGGER change BEFORE INSERT OR UPDATE ON {} FOR EACH ROW EXECUTE FUNCTION {}_change()",
          name,
          name);
    }
  }

  private void addPartialSearchIndexes(Table table) {
    List<String> kinds = new ArrayList<>();
    if (table.has(Table.Trait.VECTORS)) {
      kinds.add("CREATE VECTOR INDEX ON {} (e) DISTANCE EUCLIDEAN WITH TARGET ACCURACY 100{}");
    }
    if (table.has(Table.Trait.DOCUMENTS)) {
      kinds.add("CREATE FULLTEXT INDEX ON {} (body){}");
    }
    for (String kind : kinds) {
      draw.times(0, 3, () -> predicate(table)).forEach(where -> addOwn(kind, table.name(), where));
      if (table.has(Table.Trait.PARTITIONS)) {
        draw.some(List.of("_low", "_high"), 1, 2)
            .forEach(partition -> addOwn(kind, table.name() + partition, Sql.NOTHING));
      }
    }
  }

  private Sql index(Table table) {
    List<Table.Field> fields = draw.some(table.fields(), 1, draw.chance(60) ? 1 : 3);
    Table.Field first = fields.getFirst();
    if (List.of(Type.INTS, Type.TEXTS, Type.JSONB, Type.RANGE).contains(first.type())
        && draw.chance(70)) {
      return Sql.of(
          "USING {} ({}){}",
          first.type() == Type.RANGE ? "gist" : "gin",
          first.name(),
          draw.sometimes(30, () -> predicate(table)));
    }
    List<Form> forms =
        Form.ALL.stream().filter(form -> form.operands().equals(List.of(first.type()))).toList();
    Sql keys =
        Sql.list(
            fields.stream()
                .map(field -> Sql.of("{}{}", field.name(), draw.sometimes(20, " DESC")))
                .toList());
    if (!forms.isEmpty() && draw.chance(20)) {
      Form form = draw.of(forms);
      keys = Sql.of("({})", form.applied(List.of(Sql.of(first.name()))));
      schema.indexed.add(
          new Schema.Indexed(
              table.name(), first.name(), form.template(), form.result(), Column.Role.COMPUTED));
    }
    return Sql.of("({}){}", keys, draw.sometimes(20, () -> predicate(table)));
  }

  private Sql predicate(Table table) {
    String template =
        "({} " + draw.of("IS NOT NULL", "> 1", "= 1", "<= 2", "IN (0, 3)", "% 2 = 1") + ")";
    schema.indexed.add(
        new Schema.Indexed(table.name(), "a", template, Type.BOOLEAN, Column.Role.PREDICATE));
    return Sql.of(" WHERE {}", Sql.of(template, "a"));
  }

  private void addGraph() {
    String key = Network.key(schema.tables.get(1));
    Set<Type> refused =
        EnumSet.of(
            Type.CITEXT, Type.INTERVAL, Type.INTS, Type.TEXTS, Type.JSONB, Type.RANGE, Type.INET);
    if (schema.tables.getFirst().fields().stream()
        .anyMatch(field -> field.name().equals(key) && refused.contains(field.type()))) {
      return;
    }
    boolean indexed = draw.chance(80);
    if (!indexed) {
      addOwn("CREATE VIEW links WITH (security_invoker = true) AS SELECT * FROM t1");
    }
    schema.hasDoubledGraph = draw.chance(30);
    addOwn("{}", new Network(grammar, draw).definition(indexed ? "t1" : "links"));
    schema.hasGraph = true;
  }

  /** A query for a stored definition, which all oracles must read alike. */
  private Relation portableQuery(Scope scope) {
    while (true) {
      draw.begin(1);
      Relation query = grammar.selects().of(scope, List.of());
      Rendering postgres = Rendering.of(query.sql(), Rendering.Reader.POSTGRES, Map.of());
      if (postgres
          .text()
          .equals(Rendering.of(query.sql(), Rendering.Reader.ENGINE, Map.of()).text())) {
        return query;
      }
    }
  }

  private void addView(int number) {
    Table table = draw.of(schema.tables);
    String name = "view" + number;
    if (draw.chance(35)) {
      add(
          "CREATE VIEW {} AS SELECT * FROM {} WHERE id % 2 = 0 UNION ALL SELECT * FROM {} WHERE a > 1",
          name, table.name(), table.name());
      List<Table.Field> fields =
          table.fields().stream()
              .map(field -> new Table.Field(field.name(), field.type(), field.link(), false))
              .toList();
      schema.views.add(
          new Table(
              name,
              fields,
              table.has(Table.Trait.VECTORS) ? Set.of(Table.Trait.VECTORS) : Set.of()));
    } else {
      Relation query = portableQuery(Scope.EMPTY);
      add(
          "CREATE VIEW {}{} AS {}",
          name,
          draw.sometimes(20, " WITH (security_barrier)"),
          query.sql());
      schema.views.add(Table.of(name, query.types()));
    }
  }

  private void addFunction(int number) {
    String name = "f" + number;
    Table table = draw.of(schema.tables);
    Table.Field field = draw.of(table.fields());
    Type type = field.type();
    String head = "CREATE FUNCTION " + name + "(arg " + type.sql() + ") RETURNS ";
    // PostgreSQL ignores the length of a parameter.
    if (type == Type.CHAR || type == Type.DECIMAL || draw.chance(40)) {
      String count =
          "(SELECT CAST(count(*) AS INT) FROM "
              + table.name()
              + " WHERE "
              + field.name()
              + " <= arg)";
      String body =
          draw.of(
              "sql STABLE AS $$ SELECT " + count,
              "plpgsql STABLE AS $$ BEGIN RETURN " + count + "; END");
      add("{}INT LANGUAGE {} $$", head, body);
      schema.routines.add(new Schema.Routine(name, type, List.of(Type.INT), Schema.Kind.VALUE));
      return;
    }
    boolean sorted = draw.chance(70);
    add(
        "{}TABLE (c0 INT, c1 INT) LANGUAGE sql STABLE AS $$ SELECT id, a FROM {} WHERE {} {} arg{} $$",
        head,
        table.name(),
        field.name(),
        grammar.conditions().operator(),
        sorted ? " ORDER BY a DESC, id" + draw.of("", " LIMIT 3") : "");
    schema.routines.add(
        new Schema.Routine(
            name,
            type,
            List.of(Type.INT, Type.INT),
            sorted ? Schema.Kind.SORTED_ROWS : Schema.Kind.ROWS));
  }

  private void addPolicies() {
    if (schema.tables.stream().noneMatch(table -> table.has(Table.Trait.POLICY))) {
      // With a role in the database, a reopened session would have no privileges.
      return;
    }
    addOwn("CREATE ROLE reader");
    add("GRANT ALL ON ALL TABLES IN SCHEMA public TO reader");
    if (schema.hasGraph) {
      addOwn("GRANT SELECT ON PROPERTY GRAPH net TO reader");
    }
    String visible = "id % " + HIDDEN_MODULUS + " <> 0";
    add(
        "CREATE TABLE allowed AS SELECT id FROM generate_series(-9, 70) AS g (id) WHERE {}",
        visible);
    add("GRANT SELECT ON allowed TO reader");
    for (Table table : schema.tables) {
      if (table.has(Table.Trait.POLICY)) {
        boolean subquery = draw.chance(40);
        add("ALTER TABLE {} ENABLE ROW LEVEL SECURITY", table.name());
        add(
            "CREATE POLICY own ON {} USING ({})",
            table.name(),
            subquery ? "id IN (SELECT id FROM allowed)" : visible);
      }
    }
  }
}
