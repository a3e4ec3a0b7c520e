package io.phenixdb.planner.statement.ddl.session;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.names;

import io.phenixdb.parser.dml.CopyStatement;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.optimizer.adapter.file.OptionTexts;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.ShownResults;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.dml.ModificationPlanner;
import io.phenixdb.planner.statement.dml.TriggeredViews;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/** Plans COPY FROM and TO. */
public record CopyPlanner(DdlScope scope) {

  /** Plans COPY. */
  public PlannedStatement plan(CopyStatement statement) {
    SqlNode file = statement.file;
    Map<FileOption, List<String>> options = options(statement.options);
    List<String> formats = options.remove(FileOption.FORMAT);
    String format = formats == null ? "" : formats.getFirst();
    DdlScope.requireNoParameters(statement.condition, "the WHERE of COPY");
    if (statement.from) {
      return from(statement, format, new FileOptions(options));
    }
    if (statement.condition != null) {
      throw StatementErrors.at(
          statement.condition,
          SqlState.SYNTAX_ERROR,
          "COPY TO has no WHERE",
          "write COPY (SELECT ... WHERE ...) TO");
    }
    SqlNode source = statement.isQuery() ? statement.source : tableQuery(statement);
    if (scope.queries() instanceof StatementScope statementScope
        && ModificationPlanner.plan(source, statementScope)
            instanceof PlannedStatement.Modification change) {
      if (file != null || change.columns().isEmpty()) {
        throw StatementErrors.unsupported(
            source, "COPY of a statement that changes rows needs RETURNING and TO STDOUT", null);
      }
      return ShownResults.followedBy(
          change, rows -> records(ShownResults.of(rows), format, new FileOptions(options)));
    }
    PlannedStatement.Query query = ShownResults.of(scope.queries().query(source));
    return file == null
        ? records(query, format, new FileOptions(options))
        : new Command.CopyTo(query, file(file), format, new FileOptions(options));
  }

  /** The rows of STDOUT are the result: a text for each record. */
  private static PlannedStatement.Query records(
      PlannedStatement.Query query, String format, FileOptions options) {
    if (format.equalsIgnoreCase(PhysicalPlan.Records.BINARY)) {
      return binary(query, options);
    }
    String label = "copy";
    List<String> names = query.columns().stream().map(ResultColumn::label).toList();
    PhysicalPlan plan =
        new PhysicalPlan.Records(
            query.plan(),
            names,
            format.isEmpty() ? "text" : format,
            options,
            List.of(new PlanColumn(label, DataType.VARCHAR, false)),
            query.plan().notes());
    return new PlannedStatement.Query(
        plan,
        List.of(new ResultColumn(label, DataType.VARCHAR, false, "", "", "", false)),
        query.parameters());
  }

  /** The rows as they are: doors that have a binary form of values write them so. */
  private static PlannedStatement.Query binary(PlannedStatement.Query query, FileOptions options) {
    options.requireOnly(Set.of(), "binary data");
    List<String> names = query.columns().stream().map(ResultColumn::label).toList();
    PhysicalPlan plan =
        new PhysicalPlan.Records(
            query.plan(),
            names,
            PhysicalPlan.Records.BINARY,
            options,
            query.plan().columns(),
            query.plan().notes());
    return new PlannedStatement.Query(plan, query.columns(), query.parameters());
  }

  private Command from(CopyStatement statement, String format, FileOptions options) {
    if (statement.isQuery()) {
      throw StatementErrors.at(
          statement.source, SqlState.SYNTAX_ERROR, "COPY FROM needs a table, not a query");
    }
    SqlNode file = statement.file;
    SqlIdentifier name = (SqlIdentifier) statement.source;
    PartitionedRelation relation = target(name);
    TableDefinition table = relation.table();
    return new Command.CopyFrom(
        table,
        relation.view() instanceof ViewDefinition partition ? partition.id() : 0,
        columns(relation, statement),
        statement.columns != null,
        file == null ? null : file(file),
        statement.data,
        format,
        options,
        ordinals -> StatementTree.of(insert(relation, ordinals, statement.condition)));
  }

  /** A table, a partition, or a view whose INSTEAD OF trigger takes the rows. */
  private PartitionedRelation target(SqlIdentifier name) {
    if (PartitionedRelation.partition(name, scope) instanceof PartitionedRelation partition) {
      return partition;
    }
    TableDefinition view =
        scope.queries() instanceof StatementScope queries
            ? TriggeredViews.forInsert(name, queries)
            : null;
    return new PartitionedRelation(view != null ? view : scope.names().filledByUsers(name), null);
  }

  private static SqlNode insert(
      PartitionedRelation relation, List<Integer> ordinals, @Nullable SqlNode condition) {
    TableDefinition table = relation.table();
    List<String> names = ordinals.stream().map(i -> table.columns().get(i).name()).toList();
    List<SqlNode> values = new ArrayList<>();
    for (int ordinal : ordinals) {
      SqlNode value = Trees.parameter(values.size());
      values.add(
          condition == null
              ? value
              : Trees.cast(value, unbounded(table.columns().get(ordinal).type())));
    }
    SqlNode rows =
        condition == null
            ? Trees.values(List.of(Trees.row(values)))
            : select(Trees.star())
                .from(select(Trees.aliased(values, names)).build(), table.name().name())
                .where(condition)
                .build();
    return Trees.insert(relation.name(), names, rows);
  }

  /** A cast would cut a string that is too long, where the assignment refuses it. */
  private static DataType unbounded(DataType type) {
    return switch (type.kind()) {
      case CHAR, VARCHAR -> DataType.VARCHAR;
      case VARBINARY -> DataType.VARBINARY;
      case ARRAY -> DataType.array(unbounded(Objects.requireNonNull(type.component())));
      default -> type;
    };
  }

  /** The columns of a file: those listed, or all but generated columns. */
  private static List<Integer> columns(PartitionedRelation relation, CopyStatement statement) {
    TableDefinition table = relation.table();
    SqlNodeList listed = statement.columns;
    if (listed != null) {
      return CatalogNames.columns(table, listed);
    }
    return relation.columns().stream()
        .filter(column -> !column.isGenerated())
        .map(column -> table.ordinalOf(column.id()))
        .toList();
  }

  private SqlNode tableQuery(CopyStatement statement) {
    SqlIdentifier name = (SqlIdentifier) statement.source;
    TableDefinition table = scope.names().findTable(name);
    SqlNodeList listed = statement.columns;
    List<String> columns = new ArrayList<>();
    if (table != null) {
      List<Integer> ordinals = columns(new PartitionedRelation(table, null), statement);
      ordinals.forEach(i -> columns.add(table.columns().get(i).name()));
    } else if (listed != null) {
      listed.forEach(node -> columns.add(((SqlIdentifier) node).getSimple()));
    }
    SqlIdentifier own = OnlyName.withPartitions(name);
    return columns.isEmpty() ? Selects.all(own) : select(names(columns)).from(own).build();
  }

  private static String file(SqlNode file) {
    if (file instanceof SqlCharStringLiteral literal) {
      return literal.getValueAs(String.class);
    }
    throw StatementErrors.unsupported(
        file, "the file of COPY must be a string literal", "write COPY t FROM 'file.csv'");
  }

  private static Map<FileOption, List<String>> options(SqlNodeList nodes) {
    Map<FileOption, List<String>> options = new EnumMap<>(FileOption.class);
    for (SqlNode node : nodes) {
      OptionEntry entry = (OptionEntry) node;
      String name = Options.name(entry);
      if (name.equals("freeze")) {
        continue; // rows are as frozen as they can be
      }
      FileOption option = FileOption.named(name);
      if (option == null) {
        throw StatementErrors.at(
            entry,
            SqlState.INVALID_ARGUMENT,
            "COPY has no option " + name,
            "the options are " + FileOption.list(Arrays.asList(FileOption.values())));
      }
      if (options.put(option, OptionTexts.of(entry.value)) != null) {
        throw StatementErrors.at(entry, SqlState.SYNTAX_ERROR, "option " + name + " appears twice");
      }
    }
    return options;
  }
}
