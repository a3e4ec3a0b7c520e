package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.destination.TargetCatalog;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes a plan by creating the schema in an empty database in memory. What that database refuses is
 * left out with its error as the reason, so the plan needs no list of PhenixDB's features. Used
 * once.
 */
final class Planner {
  /**
   * The text of money depends on the source's locale, and the others have no equality by which a
   * changed row could be found.
   */
  private static final Pattern KEPT_AS_TEXT =
      Pattern.compile("(money|xml|point|line|lseg|box|path|polygon|circle)(\\[])*");

  private final Schema schema;
  private final Options options;
  private final SqlConnection trial;
  private final List<Definition> leftOut = new ArrayList<>();
  private final Map<String, Boolean> acceptedTypes = new HashMap<>();
  private final Set<TableName> omittedTables = new HashSet<>();

  /**
   * Tables that the target has accepted before. They are created only if something may need them.
   */
  private final Queue<Table> postponed = new ArrayDeque<>();

  /** How much of a plan a step needs. */
  enum Scope {
    TABLES,
    /** Also the late definitions. */
    DEFINITIONS,
    /** Also the catalog that results from them. */
    CATALOG
  }

  private Planner(Schema schema, Options options, SqlConnection trial) {
    this.schema = schema;
    this.options = options;
    this.trial = trial;
  }

  /** Plans the migration of a schema. */
  static Plan plan(Schema schema, Options options, Scope scope) throws SQLException {
    try (Target scratch = new Target("mem:")) {
      return new Planner(schema, options, scratch.control()).plan(scope);
    }
  }

  /** Fails for an option that names nothing, which is most likely a typing error. */
  static void requireKnownNames(Schema schema, Options options) {
    Set<String> names = new HashSet<>();
    schema.definitions().forEach(definition -> names.add(definition.name()));
    for (Table table : schema.tables()) {
      names.add(table.source().toString());
      table.declared().forEach(column -> names.add(table.source() + "." + column.sourceName()));
    }
    Stream.concat(options.asText().stream(), options.excluded().stream())
        .filter(name -> !names.contains(name))
        .findFirst()
        .ifPresent(name -> {
          throw new MigrationException(
              "the source has nothing with the name " + name + ": write it as the plan does");
        });
  }

  private Plan plan(Scope scope) throws SQLException {
    boolean complete = scope != Scope.TABLES;
    List<Table> chosen = chooseTables();
    List<Definition> pending = chooseDefinitions();
    List<Definition> early = createAll(pending, Definition::isEarly);
    List<Table> tables = new ArrayList<>();
    for (Table table : chosen) {
      Table typed =
          table.withDeclared(
              table.declared().stream().map(column -> typed(table, column)).toList());
      if (complete || typed.declared().stream().anyMatch(Column::isGenerated)) {
        createPostponed();
        tables.add(create(typed));
      } else {
        postponed.add(typed);
        tables.add(typed);
      }
    }
    List<Definition> late = complete ? createAll(pending, _ -> true) : List.of();
    for (Definition refused : complete ? pending : List.<Definition>of()) {
      leftOut.add(refused.withRemark(attempt(refused.sql()).orElse("")));
    }

    return new Plan(
        early,
        tables,
        late,
        leftOut,
        sequences(tables),
        schema,
        scope == Scope.CATALOG ? new TargetCatalog(trial).items() : List.of());
  }

  private List<Table> chooseTables() {
    List<Table> chosen = new ArrayList<>();
    for (Table table : schema.tables()) {
      String name = table.source().toString();
      if (options.excluded().contains(name) || table.columns().isEmpty()) {
        omittedTables.add(table.source());
        leftOut.add(
            Definition.leftOut(
                "table", name, table.columns().isEmpty() ? "it stores no column" : "excluded"));
      } else {
        chosen.add(table);
      }
    }
    return chosen;
  }

  private List<Definition> chooseDefinitions() {
    List<Definition> chosen = new ArrayList<>();
    for (Definition definition : schema.definitions()) {
      if (definition.sql().isEmpty()) {
        leftOut.add(definition);
      } else if (options.excluded().contains(definition.name())) {
        leftOut.add(definition.withRemark("excluded"));
      } else if (!omittedTables.contains(definition.table())) {
        chosen.add(definition);
      }
    }
    return chosen;
  }

  /** Tries definitions until no more succeed, which orders them by their dependencies. */
  private List<Definition> createAll(List<Definition> pending, Predicate<Definition> wanted) {
    List<Definition> created = new ArrayList<>();
    int before;
    do {
      before = created.size();
      for (Iterator<Definition> each = pending.iterator(); each.hasNext(); ) {
        Definition definition = each.next();
        if (wanted.test(definition) && attempt(definition.sql()).isEmpty()) {
          created.add(definition);
          each.remove();
        }
      }
    } while (created.size() > before);
    return created;
  }

  private void createPostponed() {
    while (!postponed.isEmpty()) {
      create(postponed.remove());
    }
  }

  /** The counters of the identity columns, and the sequences that the target accepts. */
  private List<Sequence> sequences(List<Table> tables) {
    Set<String> counters = new HashSet<>();
    for (Table table : tables) {
      table.declared().stream()
          .filter(column -> !column.identity().isEmpty())
          .forEach(column ->
              counters.add(
                  Sequence.ofColumn(table.source(), table.target(), column.name()).target()));
    }
    return schema.sequences().stream()
        .filter(sequence ->
            counters.contains(sequence.target())
                || attempt("SELECT nextval(COALESCE(" + sequence.target() + ", ''))").isEmpty())
        .toList();
  }

  private boolean accepts(String type) {
    String sql = "CREATE TABLE \"phenix probe\" (c " + type + ")";
    if (probe(sql).isEmpty()) {
      return true;
    }
    createPostponed(); // It may be the row type of one.
    return probe(sql).isEmpty();
  }

  private Table create(Table given) {
    Table table = given;
    Optional<String> refusal = attempt(table.definition());
    if (refusal.isPresent()) {
      table = withoutRefusedExpressions(table);
      refusal = attempt(table.definition());
    }
    for (Table.Partition partition : table.partitions()) {
      refusal = refusal.or(() -> attempt(partition.sql()));
    }
    if (refusal.isPresent()) {
      throw new MigrationException(
          "table %s cannot be created: %s. With --exclude, the rest is migrated."
              .formatted(table.source(), refusal.get()));
    }
    return table;
  }

  private Column typed(Table table, Column column) {
    String name = table.source() + "." + column.sourceName();
    if (column.isGenerated() && options.excluded().contains(name)) {
      leftOut.add(Definition.leftOut("generated column", name, "excluded"));
      return column.leftOut();
    }
    boolean accepted = acceptedTypes.computeIfAbsent(column.type().sql(), this::accepts);
    if (options.asText().contains(name)) {
      return column.withType(schema.typedValues() ? Column.Type.TEXT : column.type().asText());
    }
    if (accepted && !KEPT_AS_TEXT.matcher(column.type().sql()).matches()) {
      return column;
    }
    String plain = column.type().withoutCollation();
    boolean collated = !plain.equals(column.type().sql());
    return column.withType(
        collated ? Column.Type.changed(plain, column.type().kind()) : Column.Type.TEXT);
  }

  private Table withoutRefusedExpressions(Table table) {
    List<Column> declared = new ArrayList<>();
    for (Column column : table.declared()) {
      List<Column> alone =
          table.declared().stream()
              .filter(other -> !other.isGenerated() || other.equals(column))
              .toList();
      Optional<String> refusal =
          column.isGenerated() ? probe(table.withDeclared(alone).definition()) : Optional.empty();
      refusal.ifPresent(reason ->
          leftOut.add(
              Definition.leftOut(
                  "generated column", table.source() + "." + column.sourceName(), reason)));
      declared.add(refusal.isPresent() ? column.leftOut() : column);
    }
    return table.withDeclared(declared);
  }

  /** Runs a statement, and returns the reason if it is refused. */
  private Optional<String> attempt(String sql) {
    try {
      trial.execute(sql);
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(MigrationException.reason(e));
    }
  }

  /** Like {@link #attempt}, but leaves nothing. */
  private Optional<String> probe(String sql) {
    return attempt("BEGIN")
        .or(() -> {
          Optional<String> refusal = attempt(sql);
          return attempt("ROLLBACK").or(() -> refusal);
        });
  }
}
