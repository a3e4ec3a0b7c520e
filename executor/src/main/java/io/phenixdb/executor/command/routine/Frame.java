package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.expression.JsonPrecedence;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.context.DefinitionScope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The call frame of a routine. Confined to the statement's thread. */
final class Frame {
  private final InterpretedFunction function;
  private final long owner;
  private final boolean topLevel;
  private int openHandlers;

  /** The step that runs, or null before the first. */
  @Nullable Step step;

  /** The text of its latest EXECUTE, once that is computed. */
  @Nullable String executed;

  /** Gives the context of the WHEN condition that this evaluates, or null. */
  private @Nullable UnaryOperator<PlanningContext> condition;

  /**
   * A call.
   *
   * @param owner the id of the routine, or of the trigger that fires it
   * @param topLevel whether nothing but CALL and DO has led to it
   */
  Frame(InterpretedFunction function, long owner, boolean topLevel) {
    this.function = function;
    this.owner = owner;
    this.topLevel = topLevel;
  }

  /** The frame for a trigger's WHEN condition, which is a stored definition of its table. */
  static Frame ofCondition(
      InterpretedFunction function,
      long owner,
      TableDefinition table,
      Function<Catalog, @Nullable Binding> binding) {
    Frame frame = new Frame(function, owner, false);
    frame.condition =
        session -> session.inside(table.name(), owner).bound(binding.apply(session.catalog()));
    return frame;
  }

  InterpretedFunction function() {
    return function;
  }

  FunctionDefinition definition() {
    return function.definition();
  }

  /** A declared type. Unless it has its own collation, it takes that of the call's arguments. */
  DeclaredType collated(DeclaredType type) {
    return function.collation() != null
            && type instanceof DeclaredType.Scalar scalar
            && scalar.type().anyCollation() == null
        ? new DeclaredType.Scalar(Collation.apply(function.collation(), scalar.type()))
        : type;
  }

  long owner() {
    return owner;
  }

  boolean isProcedural() {
    return definition().language() == FunctionDefinition.Language.PLPGSQL;
  }

  boolean writes() {
    return definition().isVolatile();
  }

  /** Whether no statement around it reads or writes rows. */
  boolean isTopLevel() {
    return topLevel;
  }

  /** Whether COMMIT and ROLLBACK are allowed now. */
  boolean endsTransactions() {
    FunctionDefinition.Options options = definition().traits();
    return topLevel && openHandlers == 0 && !options.definer() && options.settings().isEmpty();
  }

  /** Does something inside a block with exception handlers, or a loop over changed rows. */
  <T extends @Nullable Object> T guarded(Supplier<T> work) {
    openHandlers++;
    try {
      return work.get();
    } finally {
      openHandlers--;
    }
  }

  /** Whether its statements have the {@link JsonPrecedence} of stored texts. */
  boolean bindsJsonTightly() {
    return condition != null || definition().bindsJsonTightly();
  }

  /** What its statements are planned with. */
  PlanningContext planning(PlanningContext session) {
    if (condition != null) {
      return condition.apply(session);
    }
    return definition().traits().standardBody()
        ? ofBody(session).bound(definition().id(), definition().body())
        : ofBody(session);
  }

  private PlanningContext ofBody(PlanningContext session) {
    FunctionDefinition.Options options = definition().traits();
    if (!(function.site() instanceof InterpretedFunction.Site site)) {
      return session;
    }
    PlanningContext acting = options.definer() ? session : session.withUser(site.user());
    return options.settings().containsKey("search_path")
        ? acting
        : acting.inside(new DefinitionScope(site.schemas(), definition().id()));
  }
}
