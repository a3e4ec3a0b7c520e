package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.dml.ModificationShuttle;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.rewrite.routine.VariableParameters;
import io.phenixdb.planner.rewrite.routine.Variables;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.dml.ModificationPlanner;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.Nullable;

/**
 * Binds the statements of BEGIN ATOMIC when the routine is created, so that a later change of
 * columns does not change which names are parameters. A parameter is written as its number, and a
 * column that hides one gets its table.
 *
 * <pre>{@code
 * UPDATE task SET done = true WHERE id = nr   ->   UPDATE task SET done = TRUE WHERE id = $1
 * }</pre>
 *
 * @param used takes the objects and columns that the statements name
 */
record AtomicBody(FunctionDefinition function, DdlScope scope, Set<Reference> used)
    implements Variables {
  /** The body as it is stored. One that defines objects cannot be bound before it runs. */
  String text(List<SqlNode> statements) {
    try {
      return statements.stream()
              .anyMatch(tree -> tree instanceof Statement && !(tree instanceof WithStatement))
          ? function.body()
          : explicit(statements);
    } catch (DatabaseException error) {
      if (!countsWhenRun(error)) {
        throw error;
      }
      return function.body();
    }
  }

  /** Privileges always do. A dump creates the triggers and keys for a write after the routines. */
  private boolean countsWhenRun(DatabaseException error) {
    return switch (error.state()) {
      case INSUFFICIENT_PRIVILEGE -> true;
      case OBJECT_NOT_IN_PREREQUISITE_STATE, FEATURE_NOT_SUPPORTED, INVALID_COLUMN_REFERENCE ->
          !scope.context().session().checksFunctionBodies();
      default -> false;
    };
  }

  private String explicit(List<SqlNode> statements) {
    List<String> written = statements.stream().map(CanonicalText::of).toList();
    List<String> explicit =
        statements.stream()
            .map(tree -> new Rewriter(resolved(CopyingShuttle.copy(tree))).in(tree))
            .map(CanonicalText::of)
            .toList();
    return explicit.equals(written) ? function.body() : String.join(";\n", explicit);
  }

  private final class Rewriter extends ModificationShuttle {
    private final ResolvedNames names;

    Rewriter(ResolvedNames names) {
      this.names = names;
    }

    @Override
    public SqlNode visit(SqlIdentifier name) {
      if (names.variables.get(name) != null) {
        return Trees.name(numbered(name.names));
      }
      return name.isSimple()
              && position(name.getSimple()) >= 0
              && names.columns.get(name) instanceof List<List<String>> found
              && !HiddenColumns.isHidden(found.getFirst().getFirst())
          ? Trees.name(found.getFirst())
          : name;
    }

    /** An item of a select list keeps its name. */
    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      if (call instanceof SqlSelect select) {
        select
            .getSelectList()
            .replaceAll(item ->
                item instanceof SqlIdentifier name
                        && !name.isStar()
                        && names.variables.get(name) != null
                    ? Trees.as(name, name.names.getLast())
                    : item);
      }
      return super.visit(call);
    }
  }

  private ResolvedNames resolved(SqlNode statement) {
    ResolvedNames names = new ResolvedNames();
    PlanningContext context =
        scope.context().recordingTo(names).withVariables(new VariableParameters(this));
    StatementScope planning = (StatementScope) scope.queries().in(context);
    if (ModificationPlanner.plan(statement, planning) == null) {
      var _ = planning.columns(statement);
    }
    used.addAll(names.references);
    return names;
  }

  /** The name of a parameter, or of a field of one, with the number of the parameter. */
  private List<String> numbered(List<String> name) {
    boolean qualified =
        name.size() > 1
            && name.getFirst().equals(function.name().name())
            && position(name.get(1)) >= 0;
    List<String> parts = new ArrayList<>(name.subList(qualified ? 1 : 0, name.size()));
    parts.set(0, "$" + (position(parts.getFirst()) + 1));
    return parts;
  }

  private int position(String name) {
    List<FunctionDefinition.Parameter> inputs = function.inputs();
    return IntStream.range(0, inputs.size())
        .filter(i -> name.equals(inputs.get(i).name()) || name.equals("$" + (i + 1)))
        .findFirst()
        .orElse(-1);
  }

  @Override
  public @Nullable DeclaredType typeOf(List<String> names) {
    List<String> parts = numbered(names);
    int position = position(parts.getFirst());
    if (position < 0) {
      return null;
    }
    DeclaredType type =
        new RoutineTypes(scope.context(), scope.queries())
            .of(function.inputs().get(position).type());
    if (parts.size() == 1) {
      return type;
    }
    return parts.size() == 2 && type instanceof DeclaredType.Row row
        ? row.fields().stream()
            .filter(field -> field.name().equals(parts.getLast()))
            .findFirst()
            .map(field -> new DeclaredType.Scalar(field.type()))
            .orElse(null)
        : null;
  }

  @Override
  public VariableConflict conflict() {
    return VariableConflict.USE_COLUMN;
  }

  @Override
  public Map<String, DeclaredType.Row> tables() {
    return Map.of();
  }
}
