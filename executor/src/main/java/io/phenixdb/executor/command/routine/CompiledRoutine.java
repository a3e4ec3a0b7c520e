package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What follows from the text of a routine alone: its steps, its parameters and the slots of its
 * names. Confined to the session.
 */
final class CompiledRoutine {
  private final FunctionDefinition function;
  private final ScopeLayout layout = new ScopeLayout();
  private final List<Formal> formals = new ArrayList<>();
  private final Map<Step.Target, Slot> targets = new IdentityHashMap<>(4);
  private final Map<Sql, Optional<Slot>> names = new IdentityHashMap<>(4);
  private @Nullable Body body;

  /**
   * A parameter, or a column of RETURNS TABLE.
   *
   * @param argument its position among the arguments of a call; negative unless it is an input
   * @param alias its name by position, such as {@code $1}; null if the body cannot name it
   */
  record Formal(
      FunctionDefinition.Parameter parameter,
      int argument,
      @Nullable String alias,
      boolean isOutput) {}

  CompiledRoutine(FunctionDefinition function) {
    this.function = function;
    boolean procedural = function.language() == FunctionDefinition.Language.PLPGSQL;
    int given = 0;
    for (FunctionDefinition.Parameter parameter :
        Stream.concat(function.parameters().stream(), function.columns().stream()).toList()) {
      boolean column = formals.size() >= function.parameters().size();
      boolean input = !column && parameter.mode() != FunctionDefinition.Mode.OUT;
      String alias = procedural ? "$" + (formals.size() + 1) : input ? "$" + (given + 1) : null;
      formals.add(new Formal(parameter, input ? given : -1, alias, column || parameter.isOutput()));
      given += input || function.traits().procedure() ? 1 : 0;
    }
  }

  /** It is parsed when it is first needed, which that of an aggregate never is. */
  Body body() {
    if (body == null) {
      body =
          switch (function.language()) {
            case PLPGSQL -> Body.ofPlpgsql(function.body());
            case SQL ->
                Body.ofSql(function.body(), !FunctionDefinition.VOID.equals(function.result()));
          };
    }
    return body;
  }

  List<Formal> formals() {
    return formals;
  }

  /** An outermost scope; see {@link Scope#Scope}. */
  Scope scope(String label, VariableConflict conflict, Map<String, Rows> tables) {
    return new Scope(layout.inner(label), conflict, tables);
  }

  /** The slot of a target in the body. */
  Slot slotOf(Step.Target target) {
    return targets.computeIfAbsent(target, each -> new Slot(each.names()));
  }

  /** The slot of an expression in the body that is only a name; else null. */
  @Nullable Slot slotOf(Sql expression) {
    return names
        .computeIfAbsent(
            expression,
            each -> Optional.of(each.name()).filter(name -> !name.isEmpty()).map(Slot::new))
        .orElse(null);
  }
}
