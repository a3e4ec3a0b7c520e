package io.phenixdb.sqltests.generator;

import java.nio.file.Path;
import java.util.List;

/** Draws one schema, and then statements over it. Confined to one thread. */
public final class Generator {
  /** Creates the table that a foreign table reads. */
  public static final String SOURCE_TABLE = Copies.SOURCE_TABLE;

  private final Draw draw;
  private final Grammar grammar;
  private final List<Sql> definitions;
  private final boolean hasShards;

  /**
   * What statements may use outside of the database.
   *
   * @param folder for files
   * @param sourceUrl another database, in which {@link #SOURCE_TABLE} has run
   */
  public record Surroundings(
      Path folder, String sourceUrl, boolean hasChangeFeed, boolean hasShards) {}

  /** Draws the schema. */
  public Generator(long seed, Surroundings surroundings) {
    this.draw = new Draw(seed);
    this.grammar = new Grammar(draw, new Schema());
    this.definitions = new Definitions(grammar).statements(surroundings);
    this.hasShards = surroundings.hasShards();
  }

  /** The statements that create the objects and fill the tables. The last one may set a role. */
  public List<Sql> definitions() {
    return hasPolicies()
        ? Scope.concat(definitions, List.of(Sql.of("SET ROLE reader")))
        : definitions;
  }

  /** Whether the statements run as a role that policies restrict, and that owns nothing. */
  public boolean hasPolicies() {
    return grammar.schema().tables.stream().anyMatch(table -> table.has(Table.Trait.POLICY));
  }

  /** A query. Most are small, because most faults need only two features. */
  public Sql query() {
    draw.begin(draw.number(1, draw.chance(70) ? 3 : 6));
    if (draw.chance(2)) {
      Sources.From from =
          grammar
              .sources()
              .named(
                  draw.of(grammar.schema().tables)
                      .without(Table.Trait.HISTORY)
                      .without(Table.Trait.STORED),
                  Scope.EMPTY);
      Scope scope = Scope.EMPTY.with(from.columns());
      Sql order = new Summaries(grammar, draw).orderBy(draw.some(scope.own(), 1, 2), scope);
      Sql item = draw.of(scope.own()).sql();
      return Sql.of(
          "SELECT {} FROM {}{}{}{} FOR UPDATE",
          item,
          from.sql(),
          grammar.conditions().where(scope),
          order,
          grammar.selects().limit(50));
    }
    if (draw.chance(1)) {
      Sql query = grammar.queries().of(Scope.EMPTY, List.of(Type.INT)).sql();
      Sql counted = Sql.of("SELECT count(c0) FROM ({}) AS q", query);
      return Sql.of("COPY ({}) TO STDOUT", counted).meaning(counted);
    }
    return grammar.queries().of(Scope.EMPTY.failing(draw.chance(25)), List.of()).sql();
  }

  /** An INSERT, UPDATE, DELETE or MERGE. */
  public Sql modification() {
    draw.begin(draw.number(0, 3));
    return new Changes(grammar, draw).any();
  }

  /** A command that moves rows or collects statistics, to run outside of a transaction. */
  public Sql maintenance() {
    if (hasShards && draw.chance(25)) {
      return new Shards(draw).move(draw.of(grammar.schema().tables));
    }
    String table = draw.of(grammar.schema().tables).name();
    String command =
        draw.of(
            "CHECKPOINT",
            "ANALYZE",
            "ALTER TABLE " + table + " SET TIER " + draw.of("WARM", "COLD") + " WHERE id % 2 = 0");
    return Sql.of(command).inPostgres(null);
  }
}
