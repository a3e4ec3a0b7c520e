package io.phenixdb.planner.printer.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.scope.TieringText;
import io.phenixdb.planner.statement.ddl.session.DdlText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The statements that add to a plain table what CREATE TABLE in a dump leaves out. Immutable. */
record TableStatements(TableDefinition table, Catalog catalog) {

  String alter(String action) {
    return "ALTER TABLE " + ObjectText.name(table.name()) + " " + action;
  }

  /** The period, and its keys in the place of the plain keys of their names. */
  List<String> period() {
    ValidTime time = table.validTime();
    if (time == null) {
      return List.of();
    }
    List<Integer> ends =
        List.of(table.ordinalOf(time.startColumnId()), table.ordinalOf(time.endColumnId()));
    List<String> statements = new ArrayList<>();
    statements.add(
        alter(
            "ADD PERIOD FOR "
                + Identifiers.text(time.name())
                + " "
                + ObjectText.columns(table, ends)));
    for (KeyDefinition key : table.declaredKeys()) {
      if (time.keys().stream().anyMatch(each -> each.name().equals(key.name()))) {
        statements.add(alter("DROP CONSTRAINT " + Identifiers.text(key.name())));
        statements.add(
            alter(
                "ADD "
                    + DdlText.key(
                        table, key, key.equals(table.primaryKey()) ? "PRIMARY KEY" : "UNIQUE")));
      }
    }
    return statements;
  }

  /** Its parents and its type. The table has all of their columns and checks by then. */
  List<String> lineage() {
    return Stream.concat(
            new Inheritance(catalog)
                .parents(table).stream()
                    .map(parent -> alter("INHERIT " + ObjectText.name(parent.name()))),
            Stream.ofNullable(catalog.type(Lineage.of(table).typeId()))
                .map(type -> alter("OF " + ObjectText.name(type.name()))))
        .toList();
  }

  /** The declaration of the tenant column, if there is one. */
  List<String> tenant() {
    return Stream.ofNullable(DdlText.tenantOption(table))
        .map(option -> alter("SET " + option))
        .toList();
  }

  /** The TIERING clause and the tier policies. */
  List<String> tiering() {
    List<String> statements = new ArrayList<>();
    if (table.tiering() instanceof TieringDefinition tiering && hasAge(tiering)) {
      statements.add(
          new DdlText(catalog).alterOnly(table) + " SET " + TieringText.clause(table, tiering));
    }
    tierPolicies().forEach(policy -> statements.add(new DdlText(catalog).of(policy)));
    return statements;
  }

  /** Whether the TIERING column is a time; release 0cf23f79 let its type be changed. */
  boolean hasAge(TieringDefinition tiering) {
    return TieringDefinition.givesAge(table.columns().get(tiering.column()).type());
  }

  List<TierPolicy> tierPolicies() {
    return catalog.tierPolicies().stream()
        .filter(policy -> policy.tableId() == table.id())
        .sorted(Comparator.comparing(TierPolicy::name))
        .toList();
  }

  /** Makes the table the materialized view that it stands for. */
  String materialization(DumpState state) {
    String finalBefore = table.continuous() == null ? null : state.finalBefore(table);
    return "CREATE MATERIALIZED VIEW "
        + ObjectText.name(table.name())
        + " ON PREBUILT TABLE"
        + DdlText.refresh(table.continuous())
        + (finalBefore == null ? "" : " FINAL BEFORE " + ObjectText.literal(finalBefore))
        + " AS "
        + table.query();
  }

  String identity(ColumnDefinition column) {
    SequenceDefinition sequence = requireNonNull(catalog.sequence(column.sequenceId()));
    return alter(
        "ALTER COLUMN %s ADD GENERATED %s AS IDENTITY (SEQUENCE NAME %s START WITH %s INCREMENT BY %s MINVALUE %s MAXVALUE %s%s)"
            .formatted(
                Identifiers.text(column.name()),
                column.identity().words(),
                ObjectText.name(sequence.name()),
                sequence.start(),
                sequence.increment(),
                sequence.minValue(),
                sequence.maxValue(),
                sequence.cycle() ? " CYCLE" : ""));
  }

  /** Gives a column the default of its sequence, which exists. */
  List<String> serial(ColumnDefinition column) {
    String sequence = ObjectText.name(requireNonNull(catalog.sequence(column.sequenceId())).name());
    String name = Identifiers.text(column.name());
    return List.of(
        "ALTER SEQUENCE " + sequence + " OWNED BY " + ObjectText.name(table.name()) + "." + name,
        alter(
            "ALTER COLUMN " + name + " SET DEFAULT nextval(" + ObjectText.literal(sequence) + ")"));
  }

  List<String> comments() {
    List<String> statements = new ArrayList<>();
    String name = ObjectText.name(table.name());
    if (table.comment() != null) {
      statements.add("COMMENT ON TABLE " + name + " IS " + ObjectText.literal(table.comment()));
    }
    for (ColumnDefinition column : table.columns()) {
      if (column.comment() != null) {
        statements.add(
            "COMMENT ON COLUMN "
                + name
                + "."
                + Identifiers.text(column.name())
                + " IS "
                + ObjectText.literal(column.comment()));
      }
    }
    return statements;
  }

  /** The indexes of all kinds. */
  List<String> indexes() {
    DdlText text = new DdlText(catalog);
    return Stream.of(
            catalog.indexesOf(table.id()).stream().map(text::of),
            catalog.vectorIndexesOf(table.id()).stream().map(text::of),
            catalog.textIndexesOf(table.id()).stream().map(text::of))
        .flatMap(statements -> statements)
        .toList();
  }
}
