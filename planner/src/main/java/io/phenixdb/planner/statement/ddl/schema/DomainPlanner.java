package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.CreateDomain;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.ddl.alter.AddConstraint;
import io.phenixdb.parser.ddl.alter.AlterDomain;
import io.phenixdb.parser.ddl.alter.DropConstraint;
import io.phenixdb.parser.ddl.alter.NamedAction;
import io.phenixdb.parser.ddl.alter.RenameConstraint;
import io.phenixdb.parser.ddl.alter.SetColumnDefault;
import io.phenixdb.parser.ddl.alter.SetColumnNotNull;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.alter.TypePlanner;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.ConstraintPlanner;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Plans CREATE DOMAIN and ALTER DOMAIN. */
public record DomainPlanner(DdlScope scope) {

  /** Plans CREATE DOMAIN. */
  public Command create(CreateDomain statement) {
    var definition = statement.definition;
    QualifiedName name = scope.names().created(definition.name);
    new TypePlanner(scope).requireFree(definition.name, name);

    var properties = definition.properties;
    if (properties.identity() != null || properties.generation() != null) {
      throw StatementErrors.at(
          statement, SqlState.SYNTAX_ERROR, "a domain has no identity and no generated values");
    }
    DataType type = scope.storedType(definition.type);
    long baseId = scope.domainId(definition.type);
    String defaultSql =
        properties.defaultValue() == null
                && scope.catalog().type(baseId) instanceof TypeDefinition base
                && base.dimensionsAbove(type) == 0
            ? base.defaultSql()
            : new ColumnPlanner(scope).defaultText(properties.defaultValue(), type);
    if (scope.names().collation(properties.collation(), type) instanceof Collation collation
        && collation.isLinguistic()) {
      throw StatementErrors.unsupported(
          statement,
          "a domain cannot have a linguistic collation",
          "write COLLATE after each column");
    }
    TypeDefinition domain =
        new TypeDefinition(
            scope.newId(), name, type, !properties.notNull(), defaultSql, List.of(), null, baseId);
    for (TableConstraint constraint : definition.constraints()) {
      domain = with(domain, check(domain, constraint));
    }
    return changed(statement.title(), domain);
  }

  private static Command changed(String title, TypeDefinition domain) {
    return DdlScope.changed(title, List.of(new CatalogChange.PutType(domain)));
  }

  private static TypeDefinition with(TypeDefinition domain, CheckDefinition check) {
    List<CheckDefinition> checks = new ArrayList<>(domain.checks());
    checks.add(check);
    return with(domain, checks);
  }

  private static TypeDefinition with(TypeDefinition domain, List<CheckDefinition> checks) {
    return domain.with(domain.nullable(), domain.defaultSql(), checks);
  }

  /** A condition over the value, planned as that of a table with this one column. */
  private CheckDefinition check(TypeDefinition domain, TableConstraint constraint) {
    if (constraint.constraintKind() != TableConstraint.Kind.CHECK) {
      throw StatementErrors.at(
          constraint, SqlState.SYNTAX_ERROR, "a domain has NOT NULL and CHECK constraints only");
    }
    TableDraft draft = new TableDraft(scope.newId(), domain.name());
    draft.columns.add(new ColumnDefinition(0, TypeDefinition.VALUE, domain.type(), true));
    draft.checks.addAll(domain.checks());
    new ConstraintPlanner(scope).add(draft, constraint, null);
    CheckDefinition planned = draft.checks.removeLast();
    // A generated name is one that no other domain of the schema uses.
    for (TypeDefinition other :
        Catalog.inSchema(scope.catalog().types(), draft.name.schema()).values()) {
      draft.checks.addAll(other.id() == domain.id() ? List.of() : other.checks());
    }
    return constraint.name != null
        ? planned
        : new CheckDefinition(
            Naming.free(
                Naming.joined(domain.name().name(), List.of(), "check"), draft::isConstraint),
            planned.sql());
  }

  /** Plans ALTER DOMAIN. */
  public Command alter(AlterDomain statement) {
    TypeDefinition domain = new TypePlanner(scope).find(statement.name);
    if (!domain.isDomain()) {
      throw StatementErrors.at(
          statement.name,
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + domain.name().name() + "\" is not a domain");
    }
    String title = statement.title();
    return switch (statement.action) {
      case SetColumnDefault set -> {
        String text = new ColumnPlanner(scope).defaultText(set.value, domain.type());
        yield changed(title, domain.with(domain.nullable(), text, domain.checks()));
      }
      case SetColumnNotNull set -> {
        TypeDefinition after = domain.with(!set.notNull, domain.defaultSql(), domain.checks());
        yield set.notNull ? verified(title, after) : changed(title, after);
      }
      case AddConstraint add when add.constraint.timing.notValid() ->
          changed(title, with(domain, check(domain, add.constraint).withNotValid(true)));
      case NamedAction validate ->
          verified(title, replaced(domain, validate.name, check -> check.withNotValid(false)));
      case RenameConstraint rename -> {
        String name = CatalogNames.last(rename.newName);
        if (domain.checks().stream().anyMatch(check -> check.name().equals(name))) {
          throw StatementErrors.at(
              rename, SqlState.DUPLICATE_OBJECT, "constraint \"" + name + "\" already exists");
        }
        yield changed(title, replaced(domain, rename.constraint, check -> check.named(name)));
      }
      case AddConstraint add -> verified(title, with(domain, check(domain, add.constraint)));
      case DropConstraint drop -> without(title, domain, drop);
      default -> throw new IllegalStateException("no action of a domain: " + statement);
    };
  }

  private static TypeDefinition replaced(
      TypeDefinition domain, SqlIdentifier constraint, UnaryOperator<CheckDefinition> change) {
    String name = CatalogNames.last(constraint);
    if (domain.checks().stream().noneMatch(check -> check.name().equals(name))) {
      throw StatementErrors.at(constraint, SqlState.UNDEFINED_OBJECT, missing(name, domain));
    }
    return with(
        domain,
        domain.checks().stream()
            .map(check -> check.name().equals(name) ? change.apply(check) : check)
            .toList());
  }

  private static String missing(String constraint, TypeDefinition domain) {
    return "constraint \""
        + constraint
        + "\" of domain \""
        + domain.name().name()
        + "\" does not exist";
  }

  /** Whether values of a type, their elements or their fields must satisfy a domain. */
  private boolean satisfies(DataType type, long domainId, TypeDefinition domain) {
    return Stream.concat(Stream.of(domainId), type.fieldDomains())
        .anyMatch(id ->
            id == domain.id()
                || (scope.catalog().type(id) instanceof TypeDefinition other
                    && satisfies(other.type(), other.baseId(), domain)));
  }

  private Command without(String title, TypeDefinition domain, DropConstraint drop) {
    String name = CatalogNames.last(drop.constraint);
    List<CheckDefinition> rest =
        domain.checks().stream().filter(check -> !check.name().equals(name)).toList();
    if (rest.size() < domain.checks().size()) {
      return changed(title, with(domain, rest));
    }
    String message = missing(name, domain);
    if (drop.ifExists) {
      return DdlScope.skipped(title, message);
    }
    throw StatementErrors.at(drop.constraint, SqlState.UNDEFINED_OBJECT, message);
  }

  /** The change, and an UPDATE of each column of the domain to what it is, which checks it. */
  private Command verified(String title, TypeDefinition domain) {
    List<Command.Fill> updates = new ArrayList<>();
    for (TableDefinition table : scope.catalog().tablesHolding(domain.id())) {
      for (ColumnDefinition column : table.columns()) {
        if (!table.isForeign() && satisfies(column.type(), column.domainId(), domain)) {
          SqlNode same = column.isGenerated() ? Trees.defaultValue() : Trees.name(column.name());
          updates.add(
              StatementTree.fill(table.name(), Map.of(column.name(), same), _ -> List.of()));
        }
      }
    }
    return updates.isEmpty()
        ? changed(title, domain)
        : new Command.ChangeAndFill(List.of(new CatalogChange.PutType(domain)), updates);
  }
}
