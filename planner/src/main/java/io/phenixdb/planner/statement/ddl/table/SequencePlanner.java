package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.AlterSequence;
import io.phenixdb.parser.ddl.CreateSequence;
import io.phenixdb.parser.ddl.SequenceOptions;
import io.phenixdb.parser.ddl.SequenceOptions.Option;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans CREATE SEQUENCE and the sequences of identity columns. */
public record SequencePlanner(DdlScope scope) {

  /** Plans CREATE SEQUENCE. */
  public Command plan(CreateSequence statement) {
    QualifiedName name =
        statement.temporary
            ? scope.names().createdTemporary(statement.name)
            : scope.names().created(statement.name);
    if (statement.ifNotExists && scope.isRelation(name)) {
      return DdlScope.skipped(statement.title(), "relation \"" + name.name() + "\" already exists");
    }
    scope.requireFree(statement.name, name);
    SequenceOptions options = statement.options;
    String type = options.type();
    SequenceDefinition sequence =
        define(
            statement,
            scope.newId(),
            name,
            options,
            type == null ? TypeKind.BIGINT : TypeKind.valueOf(type),
            owner(statement.name, options, 0));
    List<CatalogChange> changes = new ArrayList<>();
    if (statement.temporary && !scope.names().hasTemporarySchema()) {
      changes.add(new CatalogChange.CreateSchema(name.schema()));
    }
    changes.add(new CatalogChange.CreateSequence(sequence));
    return DdlScope.changed(statement.title(), changes);
  }

  /** Plans ALTER SEQUENCE. */
  public Command alter(AlterSequence statement) {
    Catalog catalog = scope.catalog();
    SequenceDefinition sequence = scope.names().find(statement.name, catalog::sequence);
    if (sequence == null) {
      String message = "sequence \"" + CatalogNames.last(statement.name) + "\" does not exist";
      if (statement.ifExists) {
        return DdlScope.skipped(statement.title(), message);
      }
      throw StatementErrors.at(statement.name, SqlState.UNDEFINED_OBJECT, message);
    }
    SequenceOptions options = statement.options;
    if (options.owner() != null
        && catalog.table(sequence.ownerTableId()) instanceof TableDefinition table
        && table.columns().stream()
            .anyMatch(each -> each.sequenceId() == sequence.id() && each.identity().isDeclared())) {
      throw StatementErrors.unsupported(
          statement.name, "the sequence of an identity column cannot change its owner", null);
    }
    SequenceDefinition changed =
        altered(
            statement.name,
            sequence,
            options,
            owner(statement.name, options, sequence.ownerTableId()));
    List<Command.RestartSequence> restarts = restarts(statement.name, changed, options);
    return changed.equals(sequence) && !restarts.isEmpty()
        ? restarts.getFirst()
        : new Command.ChangeCatalog(
            statement.title(),
            List.of(new CatalogChange.AlterSequence(changed)),
            null,
            restarts,
            List.of(),
            Map.of());
  }

  /** What RESTART among some options does; nothing without it. */
  public static List<Command.RestartSequence> restarts(
      SqlNode place, SequenceDefinition sequence, SequenceOptions options) {
    if (!options.has(Option.RESTART)) {
      return List.of();
    }
    long value = orElse(options.get(Option.RESTART), sequence.start());
    if (value < sequence.minValue() || value > sequence.maxValue()) {
      throw invalid(
          place,
          "RESTART ("
              + value
              + ") must be between "
              + sequence.minValue()
              + " and "
              + sequence.maxValue());
    }
    return List.of(new Command.RestartSequence(sequence, value));
  }

  /** The id of the table with which the sequence is dropped, or 0. */
  private long owner(SqlIdentifier place, SequenceOptions options, long known) {
    List<String> column = options.owner();
    if (column == null) {
      return known;
    }
    if (column.isEmpty()) {
      return 0;
    }
    if (column.size() == 1) {
      throw StatementErrors.at(
          place, SqlState.SYNTAX_ERROR, "OWNED BY takes a table and its column, or NONE");
    }
    SqlIdentifier table =
        new SqlIdentifier(column.subList(0, column.size() - 1), place.getParserPosition());
    TableDefinition owner = scope.names().table(table);
    int unused =
        CatalogNames.column(owner, new SqlIdentifier(column.getLast(), place.getParserPosition()));
    return owner.id();
  }

  /** Sets the sequences of identity columns back to their starts. */
  public static List<Command.RestartSequence> restartOwned(Catalog catalog, Set<Long> tableIds) {
    return tableIds.stream()
        .sorted()
        .flatMap(id -> catalog.sequencesOf(id).stream())
        .map(sequence -> new Command.RestartSequence(sequence, sequence.start()))
        .toList();
  }

  /**
   * A sequence with the options that the text leaves open filled in.
   *
   * @param kind SMALLINT, INTEGER or BIGINT: it bounds the values
   */
  static SequenceDefinition define(
      SqlNode place,
      long id,
      QualifiedName name,
      SequenceOptions options,
      TypeKind kind,
      long ownerTableId) {
    long increment = orElse(options.get(Option.INCREMENT), 1);
    boolean ascending = increment > 0;
    long least = leastOf(kind);
    long greatest = -(least + 1);
    long minimum = orElse(options.get(Option.MINIMUM), ascending ? 1 : least);
    long maximum = orElse(options.get(Option.MAXIMUM), ascending ? greatest : -1);
    long start = orElse(options.get(Option.START), ascending ? minimum : maximum);
    if (increment == 0) {
      throw invalid(place, "INCREMENT must not be zero");
    }
    if (minimum < least || maximum > greatest) {
      throw invalid(
          place, "the bounds " + minimum + " to " + maximum + " exceed those of the type " + kind);
    }
    if (minimum >= maximum) {
      throw invalid(
          place, "MINVALUE (" + minimum + ") must be less than MAXVALUE (" + maximum + ")");
    }
    if (start < minimum || start > maximum) {
      throw invalid(place, "START (" + start + ") must be between " + minimum + " and " + maximum);
    }
    return new SequenceDefinition(
        id,
        name,
        start,
        increment,
        minimum,
        maximum,
        options.get(Option.CYCLE) != null,
        ownerTableId,
        kind);
  }

  /** A sequence with other options; those that the text leaves open stay. */
  public static SequenceDefinition altered(
      SqlNode place, SequenceDefinition sequence, SequenceOptions options, long ownerTableId) {
    TypeKind before = sequence.kind();
    String type = options.type();
    TypeKind after = type == null ? before : TypeKind.valueOf(type);
    SequenceDefinition typed = widened(sequence, before, after);
    SequenceOptions all = options;
    all = kept(all, Option.START, typed.start());
    all = kept(all, Option.INCREMENT, typed.increment());
    all = kept(all, Option.MINIMUM, typed.minValue());
    all = kept(all, Option.MAXIMUM, typed.maxValue());
    all = kept(all, Option.CYCLE, typed.cycle() ? 1L : null);
    return define(place, sequence.id(), sequence.name(), all, after, ownerTableId);
  }

  private static SequenceOptions kept(
      SequenceOptions options, Option option, @Nullable Long value) {
    return options.has(option) ? options : options.with(option, value);
  }

  /** The sequence of an identity column that gets a larger type: bounds of the old type grow. */
  public static SequenceDefinition widened(
      SequenceDefinition sequence, TypeKind from, TypeKind to) {
    long least = sequence.minValue() == leastOf(from) ? leastOf(to) : sequence.minValue();
    long greatest =
        sequence.maxValue() == -(leastOf(from) + 1) ? -(leastOf(to) + 1) : sequence.maxValue();
    return new SequenceDefinition(
        sequence.id(),
        sequence.name(),
        sequence.start(),
        sequence.increment(),
        least,
        greatest,
        sequence.cycle(),
        sequence.ownerTableId(),
        to);
  }

  private static long leastOf(TypeKind kind) {
    return switch (kind) {
      case SMALLINT -> Short.MIN_VALUE;
      case INTEGER -> Integer.MIN_VALUE;
      default -> Long.MIN_VALUE;
    };
  }

  private static long orElse(@Nullable Long value, long otherwise) {
    return value == null ? otherwise : value;
  }

  private static DatabaseException invalid(SqlNode place, String message) {
    return StatementErrors.at(place, SqlState.INVALID_ARGUMENT, message);
  }
}
