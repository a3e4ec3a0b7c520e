package io.phenixdb.sqltests.generator;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws base tables with their constraints and rows. Confined to one schema. */
final class StoredTables {
  private final Draw draw;
  private final Schema schema;

  /** A few types for all tables, so that their columns can be compared. */
  private final List<Type> palette;

  /** The spellings of each stored value of a key, by the key's name such as {@code t0.id}. */
  private final Map<String, List<List<String>>> keys = new LinkedHashMap<>();

  private final Map<String, Type> keyTypes = new HashMap<>();

  /** The references of the current table that no constraint checks. */
  private final List<Table.Field> dangling = new ArrayList<>();

  StoredTables(Draw draw, Schema schema) {
    this.draw = draw;
    this.schema = schema;
    List<Type> common =
        List.of(Type.CHAR, Type.TEXT, Type.NUMERIC, Type.DECIMAL, Type.INTERVAL, Type.CITEXT);
    this.palette = Scope.concat(draw.some(common, 1, 2), draw.some(List.of(Type.values()), 1, 2));
  }

  /** Adds a table to the schema, and returns the statements that create and fill it. */
  List<Sql> next(boolean withPolicies) {
    String name = "t" + schema.tables.size();
    Set<Table.Trait> traits = traits(withPolicies);
    Table table = new Table(name, fields(name, traits.contains(Table.Trait.PARTITIONS)), traits);
    schema.tables.add(table);
    dangling.clear();
    table.references().stream().filter(_ -> draw.chance(30)).forEach(dangling::add);
    List<Sql> statements = new ArrayList<>(List.of(create(table)));
    if (table.has(Table.Trait.PARTITIONS)) {
      statements.addAll(partitions(table));
    }
    statements.addAll(inserts(table));
    for (Table.Field field : draw.some(dangling, 0, 2)) {
      statements.add(
          Sql.of(
              "ALTER TABLE {} ADD FOREIGN KEY ({}){} NOT VALID",
              name,
              field.name(),
              references(field)));
    }
    return statements;
  }

  private Set<Table.Trait> traits(boolean withPolicies) {
    Set<Table.Trait> traits = EnumSet.of(Table.Trait.STORED);
    for (Table.Trait trait : Table.Trait.values()) {
      int percent =
          switch (trait) {
            case STORED -> 100;
            case PARTITIONS, HISTORY, TRIGGER -> 12;
            case VECTORS -> 35;
            case DOCUMENTS -> 20;
            case POLICY -> withPolicies ? 60 : 0;
          };
      if (draw.chance(percent)) {
        traits.add(trait);
      }
    }
    return traits;
  }

  /** PostgreSQL allows no unique key without the partition key. */
  private List<Table.Field> fields(String name, boolean partitioned) {
    List<Table.Field> fields =
        new ArrayList<>(List.of(new Table.Field("id", Type.INT, name + ".id", true)));
    if (!partitioned && draw.chance(schema.tables.isEmpty() ? 55 : 20)) {
      fields.add(new Table.Field("k", draw.of(palette), name + ".k", true));
    }
    if (!partitioned && draw.chance(35)) {
      fields.add(new Table.Field("u", Type.INT, "", true));
    }
    if (!schema.tables.isEmpty()) {
      boolean edges = schema.tables.size() == 1;
      String key =
          edges && keys.containsKey("t0.k") && draw.chance(70)
              ? "t0.k"
              : draw.of(List.copyOf(keys.keySet()));
      Type type = requireNonNull(keyTypes.get(key));
      Type other =
          type == Type.INT
              ? Type.BIGINT
              : type == Type.CHAR || type == Type.TEXT ? Type.VARCHAR : type;
      Type own = draw.chance(type == Type.INT ? 15 : 50) ? other : type;
      IntStream.range(0, edges ? 2 : 1)
          .forEach(i -> fields.add(new Table.Field("r" + i, own, key, false)));
    }
    fields.add(new Table.Field("a", Type.INT));
    IntStream.range(0, draw.number(1, 3))
        .forEach(i -> fields.add(new Table.Field("v" + i, draw.of(palette))));
    return fields;
  }

  private Sql create(Table table) {
    Stream<Sql> columns =
        table.fields().stream()
            .skip(1)
            .map(field -> Sql.of(", {} {}{}", field.name(), field.type().sql(), constraint(field)));
    String partitioning = table.has(Table.Trait.PARTITIONS) ? " PARTITION BY RANGE (id)" : "";
    return Sql.of(
        "CREATE TABLE {} (id INT PRIMARY KEY{}{}){}",
        table.name(),
        Sql.joined("", columns.toList()),
        extras(table).entrySet().stream()
            .map(each -> ", " + each.getKey() + " " + each.getValue())
            .collect(Collectors.joining()),
        partitioning);
  }

  /** The columns of a table's traits, with their types. */
  private static Map<String, String> extras(Table table) {
    Map<String, String> columns = new LinkedHashMap<>();
    if (table.has(Table.Trait.VECTORS)) {
      columns.put("e", "VECTOR(2)");
    }
    if (table.has(Table.Trait.DOCUMENTS)) {
      columns.put("title", "TEXT");
      columns.put("body", "TEXT");
    }
    if (table.has(Table.Trait.POLICY)) {
      columns.put("secret", "TEXT");
    }
    return columns;
  }

  private Sql constraint(Table.Field field) {
    if (field.unique()) {
      return Sql.of(field.link().isEmpty() ? " UNIQUE" : " NOT NULL UNIQUE");
    }
    if (field.link().isEmpty()) {
      return field.name().equals("a") ? draw.sometimes(10, " CHECK (a < 20)") : Sql.NOTHING;
    }
    return dangling.contains(field) ? Sql.NOTHING : references(field).optional();
  }

  private Sql references(Table.Field field) {
    String action =
        draw.of(
            "",
            " ON DELETE CASCADE ON UPDATE CASCADE",
            " ON DELETE CASCADE",
            " ON DELETE SET NULL");
    Sql clause = Sql.of(" REFERENCES " + field.link().replace(".", " (") + ")" + action);
    // PostgreSQL would check a row before the actions of later rows, and not after the statement.
    return clause.inPostgres(Sql.of("{} DEFERRABLE INITIALLY DEFERRED", clause));
  }

  private List<Sql> partitions(Table table) {
    Set<Table.Trait> traits =
        table.has(Table.Trait.VECTORS) ? Set.of(Table.Trait.VECTORS) : Set.of();
    // PostgreSQL does not apply the policies of a table to a query that names a partition.
    if (!table.has(Table.Trait.POLICY)) {
      schema.views.add(new Table(table.name() + "_low", table.fields(), traits));
    }
    return Stream.of(
            "low PARTITION OF %1$s FOR VALUES FROM (1) TO (5)",
            "high PARTITION OF %1$s FOR VALUES FROM (8) TO (30)", "rest PARTITION OF %1$s DEFAULT")
        .map(clause -> Sql.of(("CREATE TABLE %1$s_" + clause).formatted(table.name())))
        .toList();
  }

  /** Two statements, whose rows are in no order. */
  private List<Sql> inserts(Table table) {
    int count =
        draw.chance(4)
            ? 0
            : draw.chance(8)
                ? draw.number(20, 45)
                : draw.number(4, schema.tables.size() == 1 ? 8 : 14);
    Map<String, List<List<String>>> unique = new HashMap<>();
    for (Table.Field field : table.fields()) {
      if (field.name().equals("k")) {
        unique.put("k", draw.shuffled(field.type().distinctValues()));
        count = Math.min(count, field.type().distinctValues().size() - 1);
      }
    }
    int size = count;
    for (String name : List.of("id", "u")) {
      unique.put(
          name,
          draw.shuffled(
              IntStream.rangeClosed(1, size + 1).mapToObj(i -> List.of("" + i)).toList()));
    }
    List<Sql> rows =
        IntStream.range(0, size)
            .mapToObj(i -> row(table, name -> requireNonNull(unique.get(name)).get(i)))
            .toList();
    for (Table.Field field : table.fields()) {
      if (field.unique() && !field.link().isEmpty()) {
        keys.put(field.link(), requireNonNull(unique.get(field.name())).subList(0, size));
        keyTypes.put(field.link(), field.type());
      }
    }
    return Stream.of(rows.subList(0, size / 2), rows.subList(size / 2, size))
        .filter(some -> !some.isEmpty())
        .map(some -> Sql.of("INSERT INTO {} VALUES {}", table.name(), Sql.list(some)))
        .toList();
  }

  private Sql row(Table table, Function<String, List<String>> unique) {
    List<@Nullable String> values = new ArrayList<>();
    for (Table.Field field : table.fields()) {
      List<List<String>> choices =
          field.unique()
              ? List.of(unique.apply(field.name()))
              : field.link().isEmpty() || (dangling.contains(field) && draw.chance(20))
                  ? field.type().distinctValues()
                  : requireNonNull(keys.get(field.link()));
      boolean required = field.unique() && !field.link().isEmpty();
      int most = draw.chance(50) ? Math.min(2, choices.size() - 1) : choices.size() - 1;
      values.add(
          choices.isEmpty() || (!required && draw.chance(12))
              ? null
              : draw.of(choices.get(draw.number(0, most))));
    }
    for (String extra : extras(table).keySet()) {
      boolean hidden =
          Integer.parseInt(unique.apply("id").getFirst()) % Definitions.HIDDEN_MODULUS == 0;
      values.add(
          switch (extra) {
            case "secret" -> hidden ? "classified" : String.valueOf(draw.number(0, 5));
            case "title", "body" -> draw.chance(10) ? null : Searches.words(draw, 4);
            default -> draw.chance(10) ? null : Searches.vector(draw);
          });
    }
    return Sql.of(
        "({})",
        values.stream()
            .map(value -> value == null ? "NULL" : "'" + value + "'")
            .collect(Collectors.joining(", ")));
  }
}
