package io.phenixdb.planner.statement.ddl.session;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.rewrite.tiering.TierAge;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.graph.GraphText;
import io.phenixdb.planner.statement.ddl.scope.ForeignOptions;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.scope.TieringText;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TenantColumns;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes catalog definitions as the statements that create them; parsing and planning the text
 * gives an equal definition but for ids. Immutable.
 */
public record DdlText(Catalog catalog) {

  /** {@code CREATE TABLE}, or {@code CREATE MATERIALIZED VIEW}. */
  public String of(TableDefinition table) {
    if (table.query() != null) {
      return "CREATE MATERIALIZED VIEW "
          + ObjectText.name(table.name())
          + table.columns().stream()
              .filter(column -> !column.isHidden())
              .map(column -> Identifiers.text(column.name()))
              .collect(Collectors.joining(", ", " (", ")"))
          + refresh(table.continuous())
          + " AS "
          + table.query()
          + (table.unpopulated() ? " WITH NO DATA" : "")
          + (table.tiering() instanceof TieringDefinition own
              ? ";\nALTER MATERIALIZED VIEW "
                  + ObjectText.name(table.name())
                  + " SET "
                  + TieringText.clause(table, own)
              : "");
    }
    List<String> elements = new ArrayList<>();
    for (ColumnDefinition column : table.columns()) {
      if (!column.isHidden()) {
        elements.add(column(table, column));
      }
    }
    if (table.foreign() instanceof ForeignTable foreign) {
      table.checks().forEach(check -> elements.add(check(check.withNotValid(false))));
      return "CREATE FOREIGN TABLE %s (\n  %s\n) SERVER %s%s"
          .formatted(
              ObjectText.name(table.name()),
              String.join(",\n  ", elements),
              Identifiers.text(catalog.serverOf(table).name()),
              ForeignOptions.text(foreign.options()));
    }
    SystemVersioning versioning = table.versioning();
    if (versioning != null) {
      ColumnDefinition start = table.columns().get(table.ordinalOf(versioning.startColumnId()));
      ColumnDefinition end = table.columns().get(table.ordinalOf(versioning.endColumnId()));
      if (!start.isHidden()) {
        elements.add(
            "PERIOD FOR SYSTEM_TIME ("
                + Identifiers.text(start.name())
                + ", "
                + Identifiers.text(end.name())
                + ")");
      }
    }
    ValidTime time = table.validTime();
    if (time != null) {
      elements.add(
          "PERIOD FOR "
              + Identifiers.text(time.name())
              + ' '
              + ObjectText.columns(
                  table,
                  List.of(
                      table.ordinalOf(time.startColumnId()), table.ordinalOf(time.endColumnId()))));
    }
    if (table.primaryKey() != null) {
      elements.add(key(table, table.primaryKey(), "PRIMARY KEY"));
    }
    for (KeyDefinition key : table.uniqueKeys()) {
      if (!key.companion()
          && catalog.index(new QualifiedName(table.name().schema(), key.name())) == null) {
        elements.add(key(table, key, "UNIQUE"));
      }
    }
    table.foreignKeys().forEach(key -> elements.add(foreignKey(table, key)));
    table.checks().forEach(check -> elements.add(check(check.withNotValid(false))));
    String text =
        "CREATE TABLE "
            + ObjectText.name(table.name())
            + " (\n  "
            + String.join(",\n  ", elements)
            + "\n)";
    TieringDefinition tiering = table.tiering();
    List<String> parents =
        new Inheritance(catalog)
            .parents(table).stream().map(parent -> ObjectText.name(parent.name())).toList();
    return text
        + (parents.isEmpty() ? "" : " INHERITS (" + String.join(", ", parents) + ")")
        + partitioning(table)
        + (tiering == null ? "" : ' ' + TieringText.clause(table, tiering))
        + (versioning == null ? "" : " WITH SYSTEM VERSIONING" + ages(versioning))
        + (tenantOption(table) instanceof String option ? " WITH " + option : "")
        + (distribution(table) instanceof String clause ? ' ' + clause : "");
  }

  /** The option that declares the tenant column of a table, in parentheses; null without one. */
  public static @Nullable String tenantOption(TableDefinition table) {
    return TenantColumns.declared(table) instanceof ColumnDefinition column
        ? "(" + TenantColumns.OPTION + " = " + ObjectText.literal(column.name()) + ")"
        : null;
  }

  /** The DISTRIBUTED clause of a table, or null if it has none that can be written. */
  public @Nullable String distribution(TableDefinition table) {
    Distribution distribution = catalog.sharding().of(table.id());
    if (distribution == null
        || (distribution.isPartitioned() && distribution.columnIds().isEmpty())) {
      return null;
    }
    String columns =
        ObjectText.columns(table, Arrays.stream(distribution.ordinals(table)).boxed().toList());
    return switch (distribution.kind()) {
      case HASH -> "DISTRIBUTED BY " + columns;
      case SIMILARITY -> "DISTRIBUTED BY SIMILARITY " + columns;
      case REPLICATED -> "DISTRIBUTED REPLICATED";
    };
  }

  private static String partitioning(TableDefinition table) {
    return table.partitioning() == null ? "" : new PartitionConditions(table).clause();
  }

  /** The REFRESH clause with a blank before it; empty for none. */
  public static String refresh(@Nullable ContinuousAggregate continuous) {
    if (continuous == null) {
      return "";
    }
    ContinuousAggregate.Age age = continuous.finalAfter();
    long every = continuous.everyMicros();
    return " REFRESH CONTINUOUS"
        + (every == 0 ? "" : " EVERY " + new TierAge(0, every).sql())
        + (age == null ? "" : " FINAL AFTER " + new TierAge(age.months(), age.micros()).sql());
  }

  /** The rules of a history with a blank before them; empty for none. */
  public static String ages(SystemVersioning versioning) {
    return versioning.ages().isEmpty() ? "" : ' ' + TieringText.steps(versioning.ages());
  }

  private String column(TableDefinition table, ColumnDefinition column) {
    StringBuilder text = new StringBuilder(Identifiers.text(column.name()));
    text.append(' ').append(type(column.type(), column.domainId()));
    if (table.foreign() instanceof ForeignTable foreign) {
      text.append(ForeignOptions.text(foreign.optionsOf(column)));
    }

    if (column.collation() != null) {
      text.append(" COLLATE ").append(name(column.collation()));
    }
    if (column.identity() != IdentityKind.NONE) {
      text.append(" GENERATED ").append(column.identity().words()).append(" AS IDENTITY");
      SequenceDefinition sequence = catalog.sequence(column.sequenceId());
      if (sequence != null && (sequence.start() != 1 || sequence.increment() != 1)) {
        text.append(" (START WITH ")
            .append(sequence.start())
            .append(" INCREMENT BY ")
            .append(sequence.increment())
            .append(')');
      }
    } else if (SystemVersioning.words(table, column) != null) {
      text.append(" GENERATED ALWAYS AS ").append(SystemVersioning.words(table, column));
    } else if (column.isGenerated()) {
      text.append(" GENERATED ALWAYS AS (").append(column.generationSql()).append(") STORED");
    } else if (column.defaultSql() != null) {
      text.append(" DEFAULT ").append(column.defaultSql());
    }
    if (!column.nullable()) {
      text.append(" NOT NULL");
    }
    return text.toString();
  }

  private String type(DataType type, long domainId) {
    TypeDefinition domain = catalog.type(domainId);
    return domain == null
        ? type.toString()
        : ObjectText.name(domain.name()) + " ARRAY".repeat(domain.dimensionsAbove(type));
  }

  /** A key as a constraint; {@code words} is PRIMARY KEY or UNIQUE. */
  public static String key(TableDefinition table, KeyDefinition key, String words) {
    String text =
        "CONSTRAINT "
            + Identifiers.text(key.name())
            + ' '
            + words
            + (key.nullsNotDistinct() ? " NULLS NOT DISTINCT " : " ");
    ValidTime time = table.validTime();
    boolean apart =
        time != null && time.keys().stream().anyMatch(each -> each.name().equals(key.name()));
    if (time == null || !apart) {
      return text + ObjectText.columns(table, key.columns());
    }
    // The start of the period is the last column.
    String columns = ObjectText.columns(table, key.columns().subList(0, key.columns().size() - 1));
    return text
        + columns.substring(0, columns.length() - 1)
        + ", "
        + Identifiers.text(time.name())
        + " WITHOUT OVERLAPS)";
  }

  /** A check as a constraint. */
  public static String check(CheckDefinition check) {
    return "CONSTRAINT "
        + Identifiers.text(check.name())
        + " CHECK ("
        + check.sql()
        + ")"
        + (check.noInherit() ? " NO INHERIT" : "")
        + (check.notValid() ? " NOT VALID" : "");
  }

  /** A foreign key as a constraint. */
  public String foreignKey(TableDefinition table, ForeignKeyDefinition key) {
    TableDefinition referenced =
        key.referencedTableId() == table.id() ? table : table(key.referencedTableId());
    String text =
        "CONSTRAINT "
            + Identifiers.text(key.name())
            + " FOREIGN KEY "
            + ObjectText.columns(table, key.columns())
            + " REFERENCES "
            + ObjectText.name(referenced.name())
            + ' '
            + ObjectText.columns(referenced, key.referencedColumns());
    return text
        + (key.matchFull() ? " MATCH FULL" : "")
        + action("DELETE", key.onDelete())
        + (key.setOnDelete() == null
            ? ""
            : " " + ObjectText.columns(table, key.columnsSetOnDelete()))
        + action("UPDATE", key.onUpdate())
        + timing(key);
  }

  /** The clauses that say when a foreign key is checked, each with a blank before it. */
  public static String timing(ForeignKeyDefinition key) {
    return (key.deferrable() ? " DEFERRABLE" : "")
        + (key.deferred() ? " INITIALLY DEFERRED" : "")
        + (key.notValid() ? " NOT VALID" : "");
  }

  private static String action(String event, @Nullable ReferentialAction action) {
    return switch (action) {
      case null -> "";
      case NO_ACTION -> "";
      case CASCADE -> " ON " + event + " CASCADE";
      case SET_NULL -> " ON " + event + " SET NULL";
      case SET_DEFAULT -> " ON " + event + " SET DEFAULT";
      case RESTRICT -> " ON " + event + " RESTRICT";
    };
  }

  private TableDefinition table(long id) {
    return Objects.requireNonNull(catalog.table(id), () -> "table " + id);
  }

  /** The start of an ALTER TABLE that leaves a table's children as they are. */
  public String alterOnly(TableDefinition table) {
    return "ALTER TABLE " + new Inheritance(catalog).only(table) + ObjectText.name(table.name());
  }

  /** {@code ALTER TABLE ... ADD TIER POLICY}. */
  public String of(TierPolicy policy) {
    return alterOnly(table(policy.tableId()))
        + " ADD TIER POLICY "
        + Identifiers.text(policy.name())
        + " MOVE TO "
        + policy.target().name()
        + " AFTER "
        + new TierAge(policy.afterMonths(), policy.afterMicros()).sql()
        + (policy.ofNoAccess() ? " OF NO ACCESS" : "")
        + (policy.condition() == null ? "" : " WHERE " + policy.condition());
  }

  /** {@code CREATE VIEW}. */
  public String of(ViewDefinition view) {
    if (catalog.partitioned(view.id()) instanceof TableDefinition table) {
      return new PartitionText(new PartitionedRelation(table, view), catalog).withConstraints();
    }
    String columns =
        view.columnNames().isEmpty()
            ? ""
            : view.columnNames().stream()
                .map(Identifiers::text)
                .collect(Collectors.joining(", ", " (", ")"));
    List<String> options = new ArrayList<>();
    if (view.barrier()) {
      options.add("security_barrier = true");
    }
    if (view.invoker()) {
      options.add("security_invoker = true");
    }
    String check = view.check() == null ? "" : " WITH " + view.check() + " CHECK OPTION";
    return "CREATE VIEW "
        + ObjectText.name(view.name())
        + columns
        + (options.isEmpty() ? "" : " WITH (" + String.join(", ", options) + ")")
        + " AS "
        + view.sql()
        + check;
  }

  /** {@code CREATE TIER}. */
  public static String of(TierDefinition tier) {
    return "CREATE TIER IF NOT EXISTS %s WITH (location = %s%s)"
        .formatted(
            Identifiers.text(tier.name()),
            ObjectText.literal(tier.location()),
            tier.mirror() == null
                ? ""
                : ", mirror = '" + tier.mirror().name().toLowerCase(Locale.ROOT) + "'");
  }

  /** {@code CREATE SEQUENCE}. */
  public String of(SequenceDefinition sequence) {
    return "CREATE SEQUENCE "
        + ObjectText.name(sequence.name())
        + (sequence.kind() == TypeKind.BIGINT ? "" : " AS " + sequence.kind())
        + " START WITH "
        + sequence.start()
        + " INCREMENT BY "
        + sequence.increment()
        + " MINVALUE "
        + sequence.minValue()
        + " MAXVALUE "
        + sequence.maxValue()
        + (sequence.cycle() ? " CYCLE" : "");
  }

  /** {@code CREATE TYPE} or {@code CREATE DOMAIN}. */
  public String of(TypeDefinition type) {
    EnumType enumeration = type.type().enumeration();
    if (enumeration != null && !type.isDomain()) {
      return "CREATE TYPE "
          + ObjectText.name(type.name())
          + enumeration.labels().stream()
              .map(label -> ObjectText.literal(label.text()))
              .collect(Collectors.joining(", ", " AS ENUM (", ")"));
    }
    RowType row = type.type().row();
    if (row != null && !type.isDomain()) {
      return "CREATE TYPE "
          + ObjectText.name(type.name())
          + row.fields().stream()
              .map(field ->
                  Identifiers.text(field.name()) + " " + type(field.type(), field.domainId()))
              .collect(Collectors.joining(", ", " AS (", ")"));
    }
    StringBuilder text = new StringBuilder("CREATE DOMAIN ");
    text.append(ObjectText.name(type.name()))
        .append(" AS ")
        .append(type(type.type(), type.baseId()));
    if (type.defaultSql() != null) {
      text.append(" DEFAULT ").append(type.defaultSql());
    }
    if (!type.nullable()) {
      text.append(" NOT NULL");
    }
    for (CheckDefinition check : type.checks()) {
      text.append(" CONSTRAINT ")
          .append(Identifiers.text(check.name()))
          .append(" CHECK (")
          .append(check.sql())
          .append(')');
    }
    return text.toString();
  }

  /** {@code CREATE INDEX}, or {@code ALTER TABLE} for the constraint that an index stands for. */
  public String of(IndexDefinition index) {
    TableDefinition table = table(index.tableId());
    String name = Identifiers.text(index.name().name());
    String condition = index.condition(table);
    IndexClauses options = index.traits();
    String method =
        options.method() != null
            ? " USING " + options.method()
            : index.isInverted(table) ? " USING gin" : "";
    if (index.constraint() instanceof IndexConstraint constraint) {
      return "ALTER TABLE "
          + ObjectText.name(table.name())
          + " ADD CONSTRAINT "
          + name
          + " "
          + constraint.kind().words()
          + method
          + keys(index, table)
          + (condition == null ? "" : " WHERE (" + condition + ")")
          + constraint.timing();
    }
    return (index.unique() ? "CREATE UNIQUE INDEX " : "CREATE INDEX ")
        + name
        + " ON "
        + ObjectText.name(table.name())
        + method
        + keys(index, table)
        + (options.included().isEmpty()
            ? ""
            : " INCLUDE " + ObjectText.columns(table, options.included()))
        + (index.hasEqualNulls(table) ? " NULLS NOT DISTINCT" : "")
        + parameters(options.parameters())
        + (condition == null ? "" : " WHERE " + condition);
  }

  private static String keys(IndexDefinition index, TableDefinition table) {
    List<ColumnDefinition> columns = index.keyColumns(table);
    StringJoiner keys = new StringJoiner(", ", " (", ")");
    for (int i = 0; i < columns.size(); i++) {
      ColumnDefinition column = columns.get(i);
      keys.add(
          sql(column)
              + index.traits().key(i).sql()
              + (index.constraint() == null ? "" : index.constraint().operatorClause(i)));
    }
    return keys.toString();
  }

  private static String sql(ColumnDefinition indexed) {
    return indexed.isHidden()
        ? "(" + indexed.generationSql() + ")"
        : Identifiers.text(indexed.name());
  }

  private static String parameters(Map<String, String> parameters) {
    return parameters.isEmpty()
        ? ""
        : new TreeMap<>(parameters)
            .entrySet().stream()
                .map(option -> Identifiers.text(option.getKey()) + " = " + value(option.getValue()))
                .collect(Collectors.joining(", ", " WITH (", ")"));
  }

  private static String name(Collation collation) {
    return BuiltInCollations.isBuiltIn(collation)
        ? Identifiers.text(collation.name().name())
        : ObjectText.name(collation.name());
  }

  /** {@code CREATE COLLATION}. */
  public static String of(Collation collation) {
    return "CREATE COLLATION "
        + name(collation)
        + (collation.isLinguistic()
            ? " (provider = icu, locale = %s, deterministic = %s)"
                .formatted(ObjectText.literal(collation.locale()), collation.deterministic())
            : " (locale = 'C')");
  }

  /** {@code CREATE VECTOR INDEX}. */
  public String of(VectorIndexDefinition index) {
    TableDefinition table = table(index.tableId());
    String text =
        "CREATE VECTOR INDEX "
            + Identifiers.text(index.name().name())
            + " ON "
            + ObjectText.name(table.name())
            + ' '
            + "("
            + sql(table.columns().get(index.column()))
            + ")"
            + (index.includedColumns().isEmpty()
                ? ""
                : " INCLUDE " + ObjectText.columns(table, index.includedColumns()))
            + " USING "
            + index.method()
            + " DISTANCE "
            + index.distance()
            + " WITH TARGET ACCURACY "
            + index.targetAccuracyPercent();
    return text + parameters(index.options()) + where(index, table);
  }

  private static String where(SearchIndexDefinition index, TableDefinition table) {
    return index.predicate() instanceof IndexPredicate predicate
        ? " WHERE " + predicate.sql(table, Identifiers::text)
        : "";
  }

  /** {@code CREATE FULLTEXT INDEX}. */
  public String of(TextIndexDefinition index) {
    TableDefinition table = table(index.tableId());
    ColumnDefinition first = table.columns().get(index.columns().getFirst());
    if (first.isHidden()) {
      return "CREATE INDEX %s ON %s USING gin (%s)"
          .formatted(
              Identifiers.text(index.name().name()), ObjectText.name(table.name()), sql(first));
    }
    StringBuilder options = new StringBuilder();
    if (index.options() instanceof TextOptions analysis) {
      analysis
          .written()
          .forEach(
              (name, value) -> options.append(", " + name + " = " + ObjectText.literal(value)));
    }
    return "CREATE FULLTEXT INDEX "
        + Identifiers.text(index.name().name())
        + " ON "
        + ObjectText.name(table.name())
        + ' '
        + ObjectText.columns(table, index.columns())
        + " WITH (language = "
        + ObjectText.literal(index.language())
        + options
        + ")"
        + where(index, table);
  }

  private static String value(String text) {
    return text.matches("-?[0-9]+(\\.[0-9]+)?") ? text : ObjectText.literal(text);
  }

  /** {@code CREATE PROPERTY GRAPH}. */
  public String of(PropertyGraphDefinition graph) {
    return new GraphText(catalog).of(graph);
  }
}
