package io.phenixdb.planner.statement.definition;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.registered.StoredCalls;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.PlanningErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogDifference;
import io.phenixdb.storage.catalog.DependencyGraph;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/** The stored definitions of a catalog, as the binder sees them. Confined to one statement. */
public record Definitions(PlanningContext context, QueryPlanning queries) {
  private static final String REMEDY = "; drop it and create it again";

  /** The same for another catalog. */
  public Definitions in(Catalog other) {
    return new Definitions(context.unrestrictedIn(other), queries);
  }

  private Catalog catalog() {
    return context.catalog();
  }

  /** Binds an expression with the privileges of the session, for its errors. */
  public void validate(StoredText text) {
    var _ =
        queries.columns(
            ResolvedText.asQuery(text, StoredSql.expression(text.sql()), context, queries));
  }

  /** Binds the condition of a trigger that sees only some of the rows OLD and NEW. */
  public void validateOver(List<String> rows, TableDefinition table, String condition) {
    var _ = queries.columns(ResolvedText.over(rows, table, StoredSql.expression(condition)));
  }

  /** Planners have checked the author's privileges for every text but those of functions. */
  private PlanningContext contextOf(StoredText text) {
    PlanningContext all = context.unrestrictedIn(catalog());
    return text.kind() == Kind.BODY || text.kind() == Kind.PARAMETER_DEFAULT
        ? all.withUser(
            catalog().access().owner(SecuredObject.of(SecuredObject.Kind.FUNCTION, text.ownerId())))
        : all;
  }

  /** Binds a text that the session has written. */
  public ResolvedText resolveNew(StoredText text) {
    return ResolvedText.of(text, contextOf(text), queries);
  }

  /**
   * Binds a text as its users do. Without a binding, its names are looked up from its owner's
   * schema.
   */
  public ResolvedText resolve(StoredText text, @Nullable Binding binding) {
    return ResolvedText.of(text, contextOf(text, binding), queries);
  }

  /** The syntax tree of a text, which may be the body of a function as it was written. */
  public SqlNode parse(StoredText text) {
    return text.kind() == Kind.BODY && text.owner(catalog()) instanceof FunctionDefinition function
        ? StoredSql.body(function)
        : ResolvedText.parse(text);
  }

  /** The context in which {@link #resolve} binds a text. */
  public PlanningContext contextOf(StoredText text, @Nullable Binding binding) {
    return contextOf(text)
        .inside(
            text.owner(catalog()).name(),
            text.kind() == Kind.TRIGGER ? text.partId() : text.ownerId())
        .bound(binding);
  }

  /** The same with the catalog's binding; null for a text that is invalid. */
  public @Nullable ResolvedText tryResolve(StoredText text) {
    try {
      return resolve(text, catalog().binding(text.ownerId(), text.sql()));
    } catch (RuntimeException e) {
      var _ = fault(e);
      return null;
    }
  }

  /** What is wrong with a text. Raises a cancellation or a lack of resources again. */
  public static DatabaseException fault(RuntimeException failure) {
    RuntimeException translated = PlanningErrors.translate(failure);
    if (translated instanceof DatabaseException error
        && Stream.of("40", "53", "57").noneMatch(error.state().code()::startsWith)) {
      return error;
    }
    throw translated;
  }

  /** The INSERT of the rows that the query of a materialized view returns. */
  public static SqlNode filling(TableDefinition view) {
    return Trees.insert(
        view.name(), List.of(), StoredSql.query(Objects.requireNonNull(view.query())));
  }

  /**
   * A stored expression to be copied into a new one. A call gets its schema if the session would
   * find another function.
   */
  public SqlNode copyOf(long ownerId, String sql) {
    PlanningContext stored = context.bound(ownerId, sql);
    SqlShuttle qualifying =
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlCall written) {
            SqlCall call = (SqlCall) Objects.requireNonNull(super.visit(written));
            FunctionDefinition meant = UserFunctionNames.find(call, stored);
            String schema =
                meant == null ? SystemTableDefinitions.PG_CATALOG : meant.name().schema();
            return Objects.equals(meant, UserFunctionNames.find(call, context))
                    && (meant == null || !UserFunctionNames.mayBeBuiltIn(call, context))
                ? call
                : UserFunctionNames.renamed(call, List.of(schema, call.getOperator().getName()));
          }
        };
    return Objects.requireNonNull(StoredSql.expression(sql).accept(qualifying));
  }

  /** A query with the full names of its objects. */
  public SqlNode qualified(SqlNode query) {
    return new NameWriter(
            new ResolvedText(
                new StoredText(Kind.VIEW, 0, 0, "", ""),
                query,
                queries.in(context.unrestrictedIn(catalog())).resolvedNames(query),
                context),
            catalog())
        .tree();
  }

  /** A text as it is stored; see {@link ExplicitText}. */
  public ResolvedText explicit(ResolvedText written, ConstantTexts constants) {
    try {
      ExplicitText first = new ExplicitText(written, constants, true);
      ResolvedText explicit = respelled(written, first.write());
      if (first.needsAnotherPass()) {
        explicit = respelled(explicit, new ExplicitText(explicit, constants, true).write());
      }
      if (explicit.shape().equals(written.shape())) {
        return explicit;
      }
    } catch (DatabaseException e) {
      var _ = fault(e);
    }
    // The text expands into other syntax, whose column names do not exist in the text itself.
    return respelled(written, new ExplicitText(written, constants, false).write());
  }

  private ResolvedText respelled(ResolvedText old, String sql) {
    return sql.equals(old.text().sql())
        ? old
        : ResolvedText.of(
            old.text().with(sql),
            old.context().bound(old.binding().of(old.text().ownerId(), sql)),
            queries);
  }

  /** The text that has the same meaning after a change; see {@link RenamedText}. */
  public static String renamed(
      ResolvedText old, CatalogDifference difference, ConstantTexts constants) {
    return new RenamedText(old, difference, constants).write();
  }

  /**
   * What a text uses. One without a binding is bound for the answer; an invalid one uses nothing.
   */
  public List<Reference> references(StoredText text) {
    return catalog().binding(text.ownerId(), text.sql()) instanceof Binding binding
        ? binding.references()
        : tryResolve(text) instanceof ResolvedText resolved
            ? resolved.binding().references()
            : List.of();
  }

  /** The texts that use an object or a column directly. */
  public List<StoredText> dependents(Reference used) {
    DependencyGraph graph = catalog().dependencies();
    return Stream.concat(
            graph.dependentsOf(used.objectId()).stream(), graph.unboundOwners().stream())
        .distinct()
        .flatMap(id -> StoredTexts.of(catalog(), id).stream())
        .filter(text -> references(text).contains(used))
        .toList();
  }

  /** The id of an object, and those of the views and graphs that use it, directly or not. */
  public Set<Long> withViews(long objectId) {
    Set<Long> found = new LinkedHashSet<>(List.of(objectId));
    for (Deque<Long> open = new ArrayDeque<>(found); !open.isEmpty(); ) {
      long id = open.pop();
      catalog().graphsOf(id).stream().map(SchemaMember::id).filter(found::add).forEach(open::add);
      for (StoredText text : dependents(Reference.to(id))) {
        if (text.kind().isView() && found.add(text.ownerId())) {
          open.add(text.ownerId());
        }
      }
    }
    return found;
  }

  /** Whether an expression over the rows of a table reads a column. */
  public boolean reads(long tableId, @Nullable String sql, String column) {
    return sql != null
        && references(new StoredText(Kind.CHECK, tableId, 0, "", sql))
            .contains(new Reference(tableId, column));
  }

  /** A sentence for each definition that is invalid, or whose meaning depends on the session. */
  public List<String> problems(ConstantTexts constants) {
    return StoredTexts.owners(catalog()).stream()
        .flatMap(id -> StoredTexts.of(catalog(), id).stream())
        .flatMap(text ->
            Stream.ofNullable(problem(text, constants))
                .map(problem -> text.title(catalog()) + " " + problem))
        .distinct()
        .toList();
  }

  private @Nullable String problem(StoredText text, ConstantTexts constants) {
    Binding binding = catalog().binding(text.ownerId(), text.sql());
    try {
      ResolvedText now = resolve(text, binding);
      if (!new ExplicitText(now, constants, false)
          .write()
          .equals(new ExplicitText(now, ConstantTexts.UNCHANGED, false).write())) {
        return "is ambiguous: the value of a constant depends on the session" + REMEDY;
      }
      return null;
    } catch (RuntimeException e) {
      DatabaseException fault = fault(e);
      return StoredCalls.isMissingFunction(fault)
          ? "cannot be used, because " + fault.getMessage()
          : "is invalid (" + fault.getMessage() + ")" + REMEDY;
    }
  }
}
