package io.phenixdb.planner.ddl.schema;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.routine.CreateFunction;
import io.phenixdb.parser.routine.DropRoutine;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.ddl.alter.DropSet;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.routine.FunctionBody;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans CREATE FUNCTION and DROP FUNCTION. */
public final class FunctionPlanner {
  private final DdlScope scope;

  /** Plans with the catalog and the names of a statement. */
  public FunctionPlanner(DdlScope scope) {
    this.scope = scope;
  }

  /** Plans CREATE FUNCTION. */
  public Command create(CreateFunction statement) {
    CreateFunction.Clauses clauses = statement.clauses();
    SqlIdentifier written = new SqlIdentifier(clauses.name(), statement.getParserPosition());
    QualifiedName name = scope.names().created(written);
    FunctionDefinition known = scope.catalog().functions().get(name);
    if (known != null) {
      requireReplaceable(statement, known);
    }
    clauses.parameters().forEach(parameter -> checkType(parameter.type()));
    clauses.columns().forEach(column -> checkType(column.type()));
    if (clauses.result() != null && !clauses.rows()) {
      checkType(clauses.result());
    }
    if (!clauses.procedural()) {
      checkQuery(statement);
    }
    FunctionDefinition function =
        new FunctionDefinition(
            known == null ? scope.newId() : known.id(),
            name,
            clauses.parameters().stream().map(FunctionPlanner::parameter).toList(),
            clauses.result(),
            clauses.columns().stream().map(FunctionPlanner::parameter).toList(),
            clauses.rows(),
            clauses.procedural()
                ? FunctionDefinition.Language.PLPGSQL
                : FunctionDefinition.Language.SQL,
            clauses.body(),
            clauses.strict(),
            null);
    return DdlScope.changed(statement.title(), List.of(new CatalogChange.PutFunction(function)));
  }

  /** A function takes the place of one with parameters of the same types alone. */
  private static void requireReplaceable(CreateFunction statement, FunctionDefinition known) {
    List<String> types = known.parameters().stream().map(Parameter::type).toList();
    CreateFunction.Clauses clauses = statement.clauses();
    if (!types.equals(clauses.parameters().stream().map(CreateFunction.Parameter::type).toList())) {
      throw StatementErrors.unsupported(
          statement,
          "there is a function "
              + known.name().name()
              + "("
              + String.join(", ", types)
              + "); two functions of one name are not supported",
          "drop it first, or take another name");
    }
    if (!clauses.replace()) {
      throw StatementErrors.at(
          statement,
          SqlState.DUPLICATE_FUNCTION,
          "function \"" + known.name().name() + "\" already exists",
          "write CREATE OR REPLACE FUNCTION");
    }
  }

  private static Parameter parameter(CreateFunction.Parameter parameter) {
    return new Parameter(parameter.name(), parameter.type(), parameter.defaultSql());
  }

  /** Refuses a type that there is not. */
  private void checkType(String type) {
    SqlCall cast = (SqlCall) PhenixParser.parseExpression("CAST(NULL AS " + type + ")");
    var unused = scope.queries().type((SqlDataTypeSpec) cast.operand(1));
  }

  private static void checkQuery(CreateFunction place) {
    List<String> names =
        place.clauses().parameters().stream().map(CreateFunction.Parameter::name).toList();
    SqlNode query = FunctionBody.parse(place.clauses().body(), names);
    if (!query.isA(SqlKind.QUERY) && query.getKind() != SqlKind.ORDER_BY) {
      throw StatementErrors.unsupported(
          place,
          "a function in SQL is one query; it cannot change rows",
          "let the application run the statements, or a trigger");
    }
  }

  /** Plans DROP FUNCTION. */
  public Command drop(DropRoutine statement) {
    DropSet drops = new DropSet(scope, statement.cascade());
    List<String> missing = new ArrayList<>();
    for (List<String> names : statement.names()) {
      FunctionDefinition function = find(names);
      if (function == null) {
        missing.add("function \"" + String.join(".", names) + "\" does not exist");
        continue;
      }
      drops.add(function);
    }
    if (!missing.isEmpty() && !statement.ifExists()) {
      throw StatementErrors.at(statement, SqlState.UNDEFINED_FUNCTION, missing.getFirst());
    }
    List<CatalogChange> changes = drops.changes(statement);
    return changes.isEmpty()
        ? DdlScope.skipped(statement.title(), String.join("; ", missing))
        : DdlScope.changed(statement.title(), changes);
  }

  @Nullable FunctionDefinition find(List<String> names) {
    return scope.context().find(names, scope.catalog().functions()::get);
  }
}
