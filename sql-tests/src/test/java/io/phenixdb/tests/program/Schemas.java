package io.phenixdb.tests.program;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.tests.program.Scope.Calls;
import io.phenixdb.tests.program.World.Feature;
import io.phenixdb.tests.program.World.Kind;
import io.phenixdb.tests.program.World.Relation;
import io.phenixdb.tests.program.World.Routine;
import io.phenixdb.tests.program.World.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws tables with their rows, and changes of the schema. */
record Schemas(Draw draw, World world, Terms terms, Routines routines) {

  List<String> tables() {
    List<String> statements = new ArrayList<>();
    statements.add("CREATE TABLE note (step serial, event text, x int, y int)");
    for (int i = 1; i <= 3; i++) {
      statements.addAll(
          table(
              "t" + i,
              i == 3 ? draw.of(List.of(Kind.TABLE, Kind.PARTITIONED, Kind.PARENT)) : Kind.TABLE));
    }
    return statements;
  }

  private List<String> table(String name, Kind kind) {
    List<String> columns = new ArrayList<>(List.of("id", "a", "b"));
    boolean generated = draw.chance(30);
    if (generated) {
      columns.add("g");
    }
    String reference =
        world.relations.isEmpty() || draw.chance(55)
            ? ""
            : " REFERENCES t1 ON DELETE %s ON UPDATE %s%s"
                .formatted(
                    draw.of("CASCADE", "CASCADE", "SET NULL", "NO ACTION"),
                    draw.of("CASCADE", "SET NULL", "RESTRICT"),
                    terms.sometimes(25, () -> " DEFERRABLE INITIALLY DEFERRED"));
    List<String> statements = new ArrayList<>();
    statements.add(
        "CREATE TABLE %s (id int PRIMARY KEY, a int%s, b int%s%s)%s"
            .formatted(
                name,
                terms.sometimes(40, () -> " DEFAULT 2"),
                reference,
                generated ? ", g int GENERATED ALWAYS AS (a * 2) STORED" : "",
                kind == Kind.PARTITIONED ? " PARTITION BY RANGE (id)" : ""));
    world.relations.add(new Relation(name, kind, columns));
    if (kind == Kind.PARTITIONED) {
      world.partitioned.add(name);
      statements.add("CREATE TABLE low PARTITION OF t3 FOR VALUES FROM (MINVALUE) TO (3)");
      statements.add("CREATE TABLE high PARTITION OF t3 DEFAULT");
      Stream.of("low", "high")
          .forEach(each -> world.relations.add(new Relation(each, Kind.PARTITION, columns)));
    } else if (kind == Kind.PARENT) {
      statements.add("CREATE TABLE heir (PRIMARY KEY (id)) INHERITS (t3)");
      statements.add("INSERT INTO heir (id, a, b) VALUES (21, 1, 2), (22, 3, NULL)");
      world.relations.add(new Relation("heir", Kind.CHILD, columns));
    }
    statements.add(
        IntStream.rangeClosed(1, 4)
            .mapToObj(
                id -> "(%s, %s, %s)".formatted(id, terms.literal(), draw.of("1", "2", "3", "NULL")))
            .collect(Collectors.joining(", ", "INSERT INTO " + name + " (id, a, b) VALUES ", "")));
    return statements;
  }

  String view() {
    Relation base = draw.of(world.relations);
    Terms.Source from =
        terms.named(base, new Scope(List.of(), Calls.STABLE, world.routines.size()));
    Relation view =
        new Relation(draw.alias("view"), Kind.VIEW, List.of("id", draw.of("a", "c", "n")));
    String condition = terms.where(from.scope(), 1);
    world.relations.add(view);
    world.callable.put(view.name(), world.routines.size());
    if (world.partitioned.contains(base.name())) {
      world.partitioned.add(view.name());
    }
    return "CREATE VIEW %s (%s) AS SELECT %s, %s.%s FROM %s%s%s"
        .formatted(
            view.name(),
            String.join(", ", view.columns()),
            from.key(),
            from.alias(),
            from.columns().get(1),
            from.text(),
            condition,
            terms.sometimes(25, () -> " WITH CHECK OPTION"));
  }

  List<String> change() {
    Relation table = draw.of(world.relations(Kind.TABLE, Kind.PARTITIONED, Kind.PARENT));
    String alter = "ALTER TABLE " + table.name();
    Scope row = new Scope(table.values(), Calls.READING, world.routines.size());
    return switch (draw.number(world.has(Feature.TRIGGERS) ? -2 : 2, 9)) {
      case -2, -1 -> {
        List<String> trigger = draw.of(world.triggers);
        yield List.of(
            draw.of(
                    "DROP TRIGGER IF EXISTS %2$s ON %1$s",
                    "ALTER TABLE %s DISABLE TRIGGER %s", "ALTER TABLE %s ENABLE TRIGGER %s")
                .formatted(trigger.getFirst(), trigger.getLast()));
      }
      case 0, 1 -> routines.trigger();
      case 2, 3 -> replace(draw.number(0, world.routines.size() - 1));
      case 4 -> {
        String column = draw.of("c", "n", "p", "q");
        if (!table.columns().contains(column)) {
          table.columns().add(column);
        }
        yield List.of(alter + " ADD " + column + " int DEFAULT " + terms.literal());
      }
      case 5 ->
          List.of(
              alter
                  + " ADD CHECK (%s <> %s) NOT VALID"
                      .formatted(terms.call(row, Shape.SCALAR, Calls.READING), draw.number(3, 6)));
      case 6 ->
          List.of(
              alter
                  + " ALTER a SET DEFAULT "
                  + terms.call(
                      new Scope(List.of(), Calls.READING, row.routines()),
                      Shape.SCALAR,
                      Calls.READING));
      case 7 -> List.of("CREATE INDEX ON %s (%s)".formatted(table.name(), draw.of("a", "(a + b)")));
      default -> List.of(keep(table, row));
    };
  }

  /**
   * Gives a routine another body. An index would become invalid if that is immutable. A generated
   * column becomes stale, and it is open which updates repair it, so it is dropped after some
   * queries.
   */
  private List<String> replace(int index) {
    if (world.routines.get(index).calls() != Calls.IMMUTABLE) {
      String sql = routines.define(index);
      world.keptMayBeNeeded |=
          !world.kept.isEmpty() && sql.matches("(?s).*BEGIN ATOMIC.*DO UPDATE.*");
      return List.of(sql);
    } else if (world.kept.stream().anyMatch(World.Kept::indexed)) {
      return List.of(view());
    } else if (world.keptMayBeNeeded) {
      return world.kept.stream().map(kept -> "ALTER TABLE " + kept.table() + " DROP h").toList();
    }
    List<String> statements = new ArrayList<>(List.of(routines.define(index)));
    Scope scope = new Scope(List.of(), Calls.STABLE, world.routines.size());
    for (World.Kept kept : world.kept) {
      statements.addAll(draw.times(5, 5, () -> terms.query(scope, 2)));
      statements.add("ALTER TABLE " + kept.table() + " DROP h");
    }
    world.kept.clear();
    return statements;
  }

  /** Keeps the results of a function in an index or in a generated column. */
  private String keep(Relation table, Scope row) {
    List<Routine> functions = terms.routines(row, Shape.SCALAR, Calls.IMMUTABLE);
    if (functions.isEmpty()) {
      return view();
    }
    String function = draw.of(functions).name();
    boolean indexed =
        draw.chance(15) || world.kept.stream().anyMatch(each -> each.table().equals(table.name()));
    world.kept.add(new World.Kept(table.name(), function, indexed));
    if (indexed) {
      return "CREATE INDEX ON %s (%s(a, b))".formatted(table.name(), function);
    }
    return "ALTER TABLE %s ADD h int GENERATED ALWAYS AS (%s(a, b)) STORED"
        .formatted(table.name(), function);
  }
}
