package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.graph.GraphPattern.PathVariable;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * The variables of a pattern, as the expressions at one place see them. They have properties, and
 * not the other columns of their tables.
 */
final class PatternScope implements Scope.Variables {
  private final PatternContext context;
  private final PatternValues values;

  /** The single elements that are in sight inside a path; null for whole matches. */
  private final @Nullable List<ElementVariable> inSight;

  private final Map<String, Source> sources = new LinkedHashMap<>();

  private PatternScope(PatternContext context, @Nullable List<ElementVariable> inSight) {
    this.context = context;
    this.values = new PatternValues(context);
    this.inSight = inSight;
  }

  /** The scope of some expressions over whole matches. */
  static PatternScope ofMatch(PatternContext context, List<SqlNode> expressions) {
    return new PatternScope(context, null).declaring(context.pattern().names(), expressions);
  }

  /** The scope of a condition or a cost inside a path. */
  static PatternScope insidePath(
      PatternContext context, List<ElementVariable> elements, SqlNode expression) {
    return new PatternScope(context, elements)
        .declaring(context.pattern().names(), List.of(expression));
  }

  /** The scope of an aggregate, in which a group variable is each of its elements in turn. */
  static PatternScope ofEach(PatternContext context, ElementVariable group, SqlNode aggregate) {
    return new PatternScope(context, List.of(group))
        .declaring(Set.of(group.name), List.of(aggregate));
  }

  /** A variable gets its properties on demand, unless {@code v.*} asks for all of them. */
  private PatternScope declaring(Set<String> variables, List<SqlNode> expressions) {
    variables.forEach(name -> sources.put(name, new Source(name, List.of())));
    for (SqlNode expression : expressions) {
      for (SqlIdentifier star : Calls.names(expression)) {
        String name = star.names.getFirst();
        if (star.isStar()
            && star.names.size() == 2
            && variables.contains(name)
            && context.pattern().element(name) instanceof ElementVariable element
            && (inSight == null ? !element.group : inSight.contains(element))) {
          sources.put(name, new Source(name, properties(readable(element, star), star)));
        }
      }
    }
    return this;
  }

  private List<Column> properties(ElementVariable element, SqlNode place) {
    return context
        .tables()
        .properties(element.kind, element.tables.isEmpty() ? element.labelled : element.tables)
        .stream()
        .map(name -> values.property(element, name, place))
        .toList();
  }

  /** This scope, with a value at least, because a row needs a column. */
  PatternScope withAnyValue(ElementVariable element, SqlNode place) {
    if (values.all().isEmpty()) {
      var unused = values.table(element, place);
    }
    return this;
  }

  PatternValues values() {
    return values;
  }

  /** The scope of a condition over these variables. */
  Scope inside(Scope outer) {
    return outer.child(names(), Clause.WHERE).with(this);
  }

  @Override
  public Namespace names() {
    return new Namespace(List.copyOf(sources.values()), List.of());
  }

  /** Whether a node names one of these variables, which no nearer item of FROM hides. */
  @SuppressWarnings("ReferenceEquality") // another scope has an equal source for the same variable
  boolean declares(String name, SqlNode place, Scope scope) {
    return sources.get(name) instanceof Source own && scope.source(List.of(name), place) == own;
  }

  boolean seesWholeMatches() {
    return inSight == null;
  }

  /** The path that an expression here reads. Raises an error if it may not. */
  PathVariable path(SqlIdentifier name) {
    if (!seesWholeMatches()) {
      throw StatementErrors.unsupported(
          name,
          "path variable " + name + " cannot be read inside a path",
          "write the condition in the WHERE after the pattern");
    }
    return requireNonNull(context.pattern().paths().get(name.getSimple())).requireSingle(name);
  }

  @Override
  public boolean definesAny(ImmutableBitSet ids) {
    return values.defineAny(ids);
  }

  @Override
  public @Nullable RexNode find(SqlIdentifier name, @Nullable Column column) {
    if (name.isSimple() && sources.containsKey(name.getSimple())) {
      return context.pattern().element(name.getSimple()) instanceof ElementVariable element
          ? values.json(readable(element, name), name).reference()
          : new PathFunctions(context, this, name).json(path(name));
    }
    if (name.isSimple()
        && context.tables().isProperty(name.getSimple())
        && !context.outer().knows(name)
        && !context.binder().relations().context().isVariable(name.names)) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_COLUMN,
          "column \"" + name + "\" does not exist",
          "write variable." + name + " for a property");
    }
    return null;
  }

  @Override
  public @Nullable List<String> period(SqlIdentifier name, Scope scope) {
    String variable = name.names.getFirst();
    Catalog catalog = context.binder().relations().context().catalog();
    // The tables of a past graph are copies without periods.
    if (!declares(variable, name, scope)
        || !(context.pattern().element(variable) instanceof ElementVariable element)
        || !(catalog.graph(context.tables().graph().id())
            instanceof PropertyGraphDefinition graph)) {
      return null;
    }
    List<? extends PropertyGraphDefinition.ElementTable> tables =
        element.kind == ElementKind.VERTEX ? graph.vertexTables() : graph.edgeTables();
    List<List<String>> periods =
        element.labelled.stream()
            .flatMap(position -> Stream.ofNullable(catalog.table(tables.get(position).tableId())))
            .map(table -> table.periodColumns(name.names.getLast()))
            .filter(columns -> !columns.isEmpty())
            .distinct()
            .toList();
    if (periods.size() > 1) {
      throw StatementErrors.unsupported(
          name, "the tables of " + variable + " have other columns in that period", "name a label");
    }
    return periods.isEmpty() ? null : periods.getFirst();
  }

  @Override
  public @Nullable Column property(SqlIdentifier name, Scope scope) {
    String variable = name.names.getFirst();
    if (!declares(variable, name, scope)) {
      return null;
    }
    if (!(context.pattern().element(variable) instanceof ElementVariable element)) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_COLUMN,
          "path variable " + variable + " has no properties",
          "use PATH_LENGTH, VERTICES or EDGES");
    }
    return values.property(readable(element, name), name.names.get(1), name);
  }

  @Override
  public @Nullable RexNode call(SqlCall call, Scope scope) {
    return seesWholeMatches()
            && new GroupAggregates(context, this).bind(call, scope) instanceof RexNode aggregate
        ? aggregate
        : new VariableFunctions(context, this).bind(call, scope);
  }

  /** An element of which an expression here reads a value. Raises an error if it may not. */
  ElementVariable readable(ElementVariable element, SqlNode place) {
    if (inSight != null && !inSight.contains(element)) {
      throw StatementErrors.unsupported(
          place,
          "an expression at this place inside a path cannot read variable " + element.name,
          "compare the ends of the path in the WHERE after the pattern");
    }
    if (inSight == null && element.group) {
      throw StatementErrors.at(
          place,
          SqlState.GROUPING_ERROR,
          "variable " + element.name + " refers to all elements of a quantified pattern",
          "aggregate it, as in SUM("
              + element.name
              + ".weight), or use EDGES(p); conditions on each element go inside the brackets");
    }
    if (inSight == null && element.member instanceof PathMember member) {
      if (element.tables.size() != 1 || member.hop() == PatternReader.NOWHERE) {
        throw StatementErrors.unsupported(
            place,
            "variable %s inside a path cannot be read: it can be of %s tables, or lies between two quantified parts"
                .formatted(element.name, element.tables.size()),
            "give it a label that one table has, or use VERTICES(p) and EDGES(p)");
      }
      element.demanded = true;
    }
    return element;
  }
}
