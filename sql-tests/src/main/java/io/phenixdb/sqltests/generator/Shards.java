package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.stream.Collectors;

/** Draws where the rows of a database with shards are. PostgreSQL gets none of the statements. */
record Shards(Draw draw) {
  /** Comes before the tables. It may distribute them all by their primary keys. */
  Sql setting() {
    return own("ALTER SYSTEM SET distribute_new_tables = " + (draw.chance(25) ? "on" : "off"));
  }

  /** Distributes most tables. The others stay where they are. */
  List<Sql> distributions(List<Table> tables) {
    return tables.stream().filter(_ -> draw.chance(85)).map(this::distribution).toList();
  }

  /** A statement that moves rows. */
  Sql move(Table table) {
    if (draw.chance(25)) {
      return groups();
    }
    return draw.chance(30) ? own("ALTER DATABASE ADD SHARDS 1") : distribution(table);
  }

  private Sql groups() {
    return own("ALTER DATABASE SET shard_groups = " + draw.of(List.of(1, 2, 3)));
  }

  private Sql distribution(Table table) {
    return own("ALTER TABLE " + table.name() + " SET DISTRIBUTED " + clause(table));
  }

  private String clause(Table table) {
    if (draw.chance(20)) {
      return "REPLICATED";
    }
    if (table.has(Table.Trait.VECTORS) && draw.chance(20)) {
      return "BY SIMILARITY (e)";
    }
    // Keys and their references make joins co-located.
    List<Table.Field> linked =
        table.fields().stream().filter(field -> !field.link().isEmpty()).toList();
    List<Table.Field> key =
        draw.chance(70) ? List.of(draw.of(linked)) : draw.some(table.fields(), 1, 2);
    return key.stream().map(Table.Field::name).collect(Collectors.joining(", ", "BY (", ")"));
  }

  private static Sql own(String statement) {
    return Sql.of(statement).inPostgres(null);
  }
}
