package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.AlterType;
import io.phenixdb.parser.ddl.CreateEnum;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.FunctionBodies;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans enumerations, and the renaming of all types that users have defined. */
public record TypePlanner(DdlScope scope) {
  private static final int MAX_LABEL_CHARACTERS = 63;

  /** Plans CREATE TYPE ... AS ENUM. */
  public Command create(CreateEnum statement) {
    QualifiedName name = scope.names().created(statement.name);
    requireFree(statement.name, name);
    List<String> labels = new ArrayList<>();
    for (SqlNode node : statement.labels) {
      String label = label(node);
      if (labels.contains(label)) {
        throw StatementErrors.at(
            node,
            SqlState.UNIQUE_VIOLATION,
            "the label \"" + label + "\" is specified more than once");
      }
      labels.add(label);
    }
    EnumType enumeration =
        new EnumType(scope.newId(), name.name(), ObjectText.name(name), EnumType.labels(labels));
    return put(statement.title(), TypeDefinition.of(name, enumeration));
  }

  private static Command put(String title, TypeDefinition type) {
    return DdlScope.changed(title, List.of(new CatalogChange.PutType(type)));
  }

  /** Refuses a name that a type has already (42710). */
  public void requireFree(SqlNode place, QualifiedName name) {
    if (scope.catalog().type(name) != null) {
      throw StatementErrors.at(
          place, SqlState.DUPLICATE_OBJECT, "type \"" + name.name() + "\" already exists");
    }
  }

  private static String label(SqlNode node) {
    String label = Options.text(node, node);
    if (label.isEmpty() || label.length() > MAX_LABEL_CHARACTERS) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_NAME,
          "a label has 1 to " + MAX_LABEL_CHARACTERS + " characters: \"" + label + "\"");
    }
    return label;
  }

  /** The type of a name; 42704 when there is none. */
  public TypeDefinition find(SqlIdentifier name) {
    TypeDefinition type = scope.names().findType(name);
    if (type == null) {
      throw StatementErrors.at(name, SqlState.UNDEFINED_OBJECT, missing(name));
    }
    return type;
  }

  static String missing(SqlIdentifier name) {
    return "type \"" + CatalogNames.text(name) + "\" does not exist";
  }

  /** Plans ALTER TYPE. */
  public Command alter(AlterType statement) {
    TypeDefinition type = find(statement.name);
    EnumType enumeration = type.type().enumeration();
    if (statement.action == AlterType.Action.RENAME
        || statement.action == AlterType.Action.SET_SCHEMA) {
      return rename(statement, type);
    }
    if (enumeration == null || type.isDomain()) {
      throw StatementErrors.at(
          statement.name,
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + type.name().name() + "\" is no enumeration");
    }
    String label = Options.text(statement.subject, statement.subject);
    SqlNode other = statement.other;
    boolean renames = statement.action == AlterType.Action.RENAME_LABEL;
    String added = renames && other != null ? label(other) : label(statement.subject);
    if (enumeration.position(added) >= 0) {
      String message = "enum label \"" + added + "\" already exists";
      if (statement.ifNotExists) {
        return DdlScope.skipped(statement.title(), message);
      }
      throw StatementErrors.at(statement.subject, SqlState.DUPLICATE_OBJECT, message);
    }
    if (!renames) {
      EnumType more = enumeration.with(added, place(statement, enumeration, other));
      return put(
          statement.title(), TypeDefinition.of(type.name(), more).withComment(type.comment()));
    }
    EnumType renamed = enumeration.renamed(position(enumeration, statement.subject, label), added);
    return renamed(
        statement, TypeDefinition.of(type.name(), renamed).withComment(type.comment()), label);
  }

  private Command rename(AlterType statement, TypeDefinition type) {
    String word = CatalogNames.last((SqlIdentifier) statement.subject);
    QualifiedName name =
        statement.action == AlterType.Action.RENAME
            ? new QualifiedName(type.name().schema(), word)
            : new QualifiedName(scope.context().schemaNamed(word), type.name().name());
    if (statement.action == AlterType.Action.SET_SCHEMA && name.equals(type.name())) {
      return DdlScope.changed(statement.title(), List.of());
    }
    scope.names().requireOwnSchema(statement.subject, name.schema());
    new AccessCheck(scope.context()).requireCreate(name.schema());
    requireFree(statement.subject, name);
    return renamed(statement, named(type, name), type.name().name());
  }

  /** A type of any kind under another name. */
  public static TypeDefinition named(TypeDefinition type, QualifiedName name) {
    if (type.isDomain()) {
      return type.named(name);
    }
    TypeDefinition renamed =
        type.type().enumeration() instanceof EnumType enumeration
            ? TypeDefinition.of(
                name,
                new EnumType(type.id(), name.name(), ObjectText.name(name), enumeration.labels()))
            : CompositePlanner.definition(
                type.id(), name, Objects.requireNonNull(type.type().row()).fields());
    return renamed.withComment(type.comment());
  }

  private Command renamed(AlterType statement, TypeDefinition type, String oldName) {
    return new Command.ChangeCatalog(
        statement.title(),
        List.of(new CatalogChange.PutType(type)),
        FunctionBodies.warning(scope.catalog(), oldName, _ -> true));
  }

  private static int place(AlterType statement, EnumType enumeration, @Nullable SqlNode neighbour) {
    if (neighbour == null) {
      return enumeration.labels().size();
    }
    int position = position(enumeration, neighbour, Options.text(neighbour, neighbour));
    return statement.action == AlterType.Action.ADD_AFTER ? position + 1 : position;
  }

  private static int position(EnumType enumeration, SqlNode place, String label) {
    int position = enumeration.position(label);
    if (position < 0) {
      throw StatementErrors.at(
          place, SqlState.INVALID_ARGUMENT, "\"" + label + "\" is not an existing enum label");
    }
    return position;
  }
}
