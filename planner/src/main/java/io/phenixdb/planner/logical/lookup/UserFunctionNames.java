package io.phenixdb.planner.logical.lookup;

import io.phenixdb.parser.tree.BuiltInName;
import io.phenixdb.planner.catalog.context.DefinitionScope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Decides whether a call means a function that a user has created, and which one. Stateless. */
public final class UserFunctionNames {
  private UserFunctionNames() {}

  /** The first of the {@link #candidates} of a node, or null. */
  public static @Nullable FunctionDefinition find(SqlNode node, PlanningContext context) {
    List<FunctionDefinition> candidates = candidates(node, context);
    return candidates.isEmpty() ? null : candidates.getFirst();
  }

  /**
   * The user-defined functions that a node may call, in the order of the search path. The binder
   * decides by the arguments between them and a built-in function. With an empty search path, and
   * in a stored definition that is older than they are, a built-in name has none.
   */
  public static List<FunctionDefinition> candidates(SqlNode node, PlanningContext context) {
    if (!(node instanceof SqlCall call) || !(call.getOperator() instanceof SqlFunction function)) {
      return List.of();
    }
    List<String> names = names(function);
    if (names.isEmpty() || BuiltInName.isOf(function)) {
      return List.of();
    }
    if (context.resolution().binding() instanceof Binding binding) {
      return bound(names, binding, context);
    }
    if (context.prefersBuiltIns(names) && BuiltInNames.contains(names.getFirst())) {
      return List.of();
    }
    List<FunctionDefinition> found = named(names, context);
    DefinitionScope definition = context.definition();
    if (names.size() > 1 || found.isEmpty()) {
      return found;
    }
    if (definition == null) {
      return withLaterSchemas(found, context);
    }
    boolean hidesBuiltIn =
        definition.isNewerThan(found.getFirst())
            && definition.schemas().contains(found.getFirst().name().schema());
    return hidesBuiltIn || !BuiltInNames.contains(names.getFirst()) ? found : List.of();
  }

  /** Adds the overloads of the rest of the path that no earlier one with the same inputs hides. */
  private static List<FunctionDefinition> withLaterSchemas(
      List<FunctionDefinition> first, PlanningContext context) {
    List<FunctionDefinition> all = new ArrayList<>(first);
    for (String schema : context.laterSchemas()) {
      for (FunctionDefinition later :
          context.catalog().overloads(new QualifiedName(schema, first.getFirst().name().name()))) {
        if (context.mayUse(schema)
            && all.stream().noneMatch(each -> inputTypes(each).equals(inputTypes(later)))) {
          all.add(later);
        }
      }
    }
    return all;
  }

  private static List<String> inputTypes(FunctionDefinition function) {
    return function.inputs().stream().map(FunctionDefinition.Parameter::type).toList();
  }

  /** Whether a call that has a user's function as a candidate may also mean a built-in one. */
  public static boolean mayBeBuiltIn(SqlCall call, PlanningContext context) {
    List<String> names = names((SqlFunction) call.getOperator());
    return context.resolution().binding() == null
        && names.size() == 1
        && BuiltInNames.contains(names.getFirst());
  }

  /** A bound text sees only the overloads that it has called from the start. */
  private static List<FunctionDefinition> bound(
      List<String> names, Binding binding, PlanningContext context) {
    String schema = names.size() == 1 ? Catalog.DEFAULT_SCHEMA : context.schemaOf(names);
    List<FunctionDefinition> used =
        context.catalog().overloads(new QualifiedName(schema, names.getLast())).stream()
            .filter(each -> binding.uses(Reference.to(each.id())))
            .toList();
    return !used.isEmpty() && names.size() == 1 && meansBuiltIn(names.getFirst(), binding)
        ? List.of()
        : used;
  }

  /**
   * A text qualifies its calls of a user's function if a built-in one has that name. One that does
   * not was stored before the built-in function existed.
   */
  private static boolean meansBuiltIn(String name, Binding binding) {
    return BuiltInNames.contains(name)
        && Pattern.compile(
                "\\.\\s*\"?" + Pattern.quote(name) + "\"?\\s*\\(", Pattern.CASE_INSENSITIVE)
            .matcher(binding.sql())
            .find();
  }

  /**
   * None for a function with a syntax of its own, except for two aggregates that are not built in.
   */
  private static List<String> names(SqlFunction function) {
    if (function.getSqlIdentifier() instanceof SqlIdentifier name) {
      return name.names;
    }
    return switch (function.getKind()) {
      case GROUP_CONCAT, ARRAY_CONCAT_AGG -> List.of(function.getName().toLowerCase(Locale.ROOT));
      default -> List.of();
    };
  }

  /**
   * The functions and procedures of a name. A statement also finds those of the default schema when
   * it is not on the search path, unless they have a built-in name. A temporary one needs its
   * schema. So neither can replace one that a definer's function calls.
   */
  public static List<FunctionDefinition> named(List<String> names, PlanningContext context) {
    Catalog catalog = context.catalog();
    FunctionDefinition oldest =
        context.find(
            names,
            name ->
                catalog.hasFunction(name)
                        && (names.size() > 1 || !name.schema().equals(context.temporarySchema()))
                    ? catalog.overloads(name).getFirst()
                    : null);
    if (oldest != null) {
      return catalog.overloads(oldest.name());
    }
    return names.size() == 1
            && context.definition() == null
            && !BuiltInNames.contains(names.getFirst())
        ? catalog.overloads(new QualifiedName(Catalog.DEFAULT_SCHEMA, names.getFirst()))
        : List.of();
  }

  /** A call with the same arguments under another name. */
  public static SqlCall renamed(SqlCall call, List<String> names) {
    SqlParserPos position = call.getParserPosition();
    return new SqlUnresolvedFunction(
            new SqlIdentifier(names, position),
            null,
            null,
            null,
            null,
            SqlFunctionCategory.USER_DEFINED_FUNCTION)
        .createCall(call.getFunctionQuantifier(), position, call.getOperandList());
  }
}
