package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.routine.Block;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;

/** Declares variables and gives them values. Confined to one call. */
final class Assignments {
  private static final int MAX_SUBSCRIPT = 1 << 24;

  private final Statements statements;

  Assignments(Statements statements) {
    this.statements = statements;
  }

  void declare(Block.Declaration declaration, Scope scope) {
    switch (declaration) {
      case Block.Alias alias -> scope.declare(alias.name(), scope.require(List.of(alias.target())));
      case Block.Cursor cursor -> scope.declare(cursor.name(), new Variable.Scalar(cursor));
      case Block.Variable variable -> scope.declare(variable.name(), variable(variable, scope));
    }
  }

  private Variable variable(Block.Variable declared, Scope scope) {
    Variable variable = Variable.of(declared.name(), type(declared.type(), scope));
    statements.constrain(variable, declared.type());
    if (variable instanceof Variable.Fields row) {
      row.typeText = declared.type();
    }
    if (declared.value() instanceof Sql value) {
      assign(variable, value, scope);
    }
    variable.restrict(declared.constant(), declared.notNull());
    return variable;
  }

  /** Looks the type of each row variable up again if its table or composite type has changed. */
  void followDefinitions(Catalog before, Catalog now, Scope scope) {
    scope.forEachRow(row -> {
      if (row.typeText instanceof String text
          && row.declared().named() instanceof RowType named
          && !(now.table(named.id()) instanceof TableDefinition table
              ? table.equals(before.table(named.id()))
              : now.type(named.id()) instanceof TypeDefinition type
                  && type.equals(before.type(named.id())))) {
        try {
          if (type(text, scope) instanceof DeclaredType.Row current
              && !current.equals(row.declared())) {
            row.redeclare(current);
            statements.constrain(row, text);
          }
        } catch (DatabaseException _) {
          // A variable outlives a type that has been dropped or renamed.
        }
      }
    });
  }

  private DeclaredType type(String text, Scope scope) {
    if (text.indexOf('%') >= 0) {
      TypeReference reference = TypeReference.of(text);
      if (!reference.names().isEmpty()
          && scope.typeOf(reference.names()) instanceof DeclaredType type) {
        return reference.array() ? type.asArray() : type;
      }
    }
    return statements.type(text);
  }

  void assign(Step.Assign assign, Scope scope) {
    Variable target = target(assign.target(), scope);
    if (assign.element() instanceof Step.Element element
        && target instanceof Variable.Scalar array
        && array.type().type().component() instanceof DataType component) {
      int index = index(statements.number(element.subscript(), scope, "a subscript"));
      array.setElement(
          index, statements.value(element.value(), scope).as(component, statements.context()));
    } else if (target instanceof Variable.Scalar growing
        && growing.canGrow()
        && statements.appendedTo(growing, assign.value(), scope) instanceof Value suffix) {
      growing.append(suffix.boxed());
    } else {
      assign(target, assign.value(), scope);
    }
  }

  private Variable target(Step.Target target, Scope scope) {
    return statements.compiled().slotOf(target).require(scope);
  }

  private void assign(Variable target, Sql value, Scope scope) {
    if (target instanceof Variable.Fields fields) {
      fields.assign(row(value, fields.declared(), scope), statements.context());
    } else {
      set(target, statements.value(value, scope));
    }
  }

  /** The row that an expression gives, which may be a variable. A text is read as a wanted type. */
  Row row(Sql expression, DeclaredType.Row wanted, Scope scope) {
    return statements.compiled().slotOf(expression) instanceof Slot name
            && name.in(scope) instanceof Variable.Fields fields
        ? fields.get()
        : Row.of(statements.value(expression, scope), wanted, statements.context());
  }

  private static int index(long subscript) {
    if (subscript < 1 || subscript > MAX_SUBSCRIPT) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR,
          "subscript " + subscript + " is not between 1 and " + MAX_SUBSCRIPT);
    }
    return (int) subscript - 1;
  }

  /** Gives a row to one variable that is a row, or its values to several variables. */
  void assign(List<Step.Target> targets, Row row, Scope scope) {
    for (int i = 0; i < targets.size(); i++) {
      Variable target = target(targets.get(i), scope);
      if (targets.size() == 1 && target instanceof Variable.Fields fields) {
        fields.assign(row, statements.context());
      } else {
        set(target, row.get(i));
      }
    }
  }

  void assign(Step.Target target, Value value, Scope scope) {
    set(target(target, scope), value);
  }

  void set(Variable target, Value value) {
    target.assign(
        target instanceof Variable.Scalar scalar
            ? statements.named(value, scalar.type().reference())
            : value,
        statements.context());
  }

  /** Runs the query of a cursor; the caller closes the rows. */
  Rows rows(Step.Open open, Scope scope) {
    if (open.query() instanceof Step.Source query) {
      return statements.all(query, scope);
    }
    Block.Cursor cursor = scope.cursor(open.cursor()).query();
    if (!(cursor.placed(open.arguments()) instanceof List<Sql> values)) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "cursor \"" + open.cursor() + "\" needs one argument for each parameter");
    }
    Scope inner = scope.declaring(open.cursor()).inner(open.cursor());
    for (int i = 0; i < values.size(); i++) {
      Block.Variable parameter = cursor.parameters().get(i);
      assign(inner.declare(parameter.name(), variable(parameter, scope)), values.get(i), scope);
    }
    return statements.all(Step.Source.of(cursor.query()), inner);
  }
}
