package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.operator.Overload;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;

/**
 * Binds calls of built-in scalar functions and operators: by a {@link Form} if the name has one,
 * else by the signatures of the {@link Registry}. Confined to one statement.
 */
public final class Functions {
  private static final Map<String, Form> FORMS = forms();

  /**
   * The parser writes these operators as functions; further types declare them by their symbols.
   */
  private static final Map<String, String> SYMBOLS =
      Map.ofEntries(
          Map.entry("JSON_FIELD", "->"),
          Map.entry("JSONB_EXISTS", "?"),
          Map.entry("JSONB_EXISTS_ANY", "?|"),
          Map.entry("JSONB_EXISTS_ALL", "?&"),
          Map.entry("CONTAINS_ALL", "@>"),
          Map.entry("ARRAYS_OVERLAP", "&&"),
          Map.entry("BITAND", "&"),
          Map.entry("BITOR", "|"),
          Map.entry("BITXOR", "#"),
          Map.entry("BITNOT", "~"),
          Map.entry("LEFTSHIFT", "<<"),
          Map.entry("RIGHTSHIFT", ">>"),
          Map.entry("JSON_PATH_MATCHED", "@@"));

  private final Coercion coercion;
  private final OverloadResolver resolver;
  private final Arithmetic arithmetic;
  private final Supplier<PlanningContext> context;

  /**
   * The functions of one statement.
   *
   * @param context tells where names are looked up at the moment
   */
  public Functions(Coercion coercion, Supplier<PlanningContext> context) {
    this.coercion = coercion;
    this.resolver = new OverloadResolver(coercion);
    this.arithmetic = new Arithmetic(coercion);
    this.context = context;
  }

  private static Map<String, Form> forms() {
    Map<String, Form> forms = new HashMap<>();
    OperatorForms.addTo(forms);
    ValueForms.addTo(forms);
    CastForms.addTo(forms);
    DatetimeForms.addTo(forms);
    JsonForms.addTo(forms);
    StandardForms.addTo(forms);
    CatalogForms.addTo(forms);
    OperatorFunctions.addTo(forms);
    return Map.copyOf(forms);
  }

  /** Whether a scalar function has this name in upper case. */
  public static boolean has(String name) {
    return FORMS.containsKey(name) || Registry.SCALARS.has(name);
  }

  /** A bound call; 42883 if no function of its name takes its arguments. */
  public RexNode call(Call given) {
    requireScalarNames(given);
    Call call =
        PostgresTexts.written(
            coercion, new Call(given.name(), coercion.declared(given.arguments()), given.place()));
    if (new CaselessForms(this, call).bind() instanceof RexNode caseless) {
      return caseless;
    }
    Form form = FORMS.get(call.name());
    RexNode special = form == null ? null : form.bind(this, call);
    return special != null ? special : declared(call);
  }

  /** A call by the declared signatures alone. */
  RexNode declared(Call call) {
    List<Overload<ScalarFunction>> overloads = Registry.SCALARS.named(call.name());
    String symbol = SYMBOLS.get(call.name());
    if (symbol != null) {
      overloads =
          Stream.concat(overloads.stream(), Registry.SCALARS.named(symbol).stream()).toList();
    }
    return resolved(symbol == null ? call : call.renamed(symbol), overloads);
  }

  /** A call of the best of some overloads. */
  RexNode resolved(Call call, List<Overload<ScalarFunction>> overloads) {
    return JsonForms.withOrder(
        this, resolver.resolve(call.name(), overloads, call.arguments(), call.place()));
  }

  /** Converts the arguments. */
  public Coercion coercion() {
    return coercion;
  }

  /** Makes the calls. */
  public Expressions make() {
    return coercion.make();
  }

  Arithmetic arithmetic() {
    return arithmetic;
  }

  /** Where names are looked up at the moment. */
  public PlanningContext context() {
    return context.get();
  }

  private static void requireScalarNames(Call call) {
    boolean buildsObject =
        call.name().equals("JSON_BUILD_OBJECT") || call.name().equals("JSONB_BUILD_OBJECT");
    for (int i = 0; buildsObject && i < call.size(); i += 2) {
      if (call.type(i).row() != null || call.type(i).component() != null) {
        throw StatementErrors.at(
            call.place(),
            SqlState.INVALID_ARGUMENT,
            "the name of a JSON member must be a scalar, not a row or an array");
      }
    }
  }
}
