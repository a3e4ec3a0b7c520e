package io.phenixdb.executor.command.routine;

import io.phenixdb.parser.routine.Sql;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A routine with the types and plans that it has used in one {@link RoutineEnvironment}. Confined
 * to the statement's thread.
 */
final class LinkedRoutine {
  final RoutineEnvironment environment;
  final CompiledRoutine compiled;
  private final RoutineCache cache;
  private final Map<String, DeclaredType> types = new HashMap<>();
  private final Map<String, Boolean> domains = new HashMap<>();
  private final Map<RoutineSql, RoutinePlan> plans = new HashMap<>();

  /** The plans of {@link #plans} that need no statement. Tight loops look them up. */
  private final Map<Sql, ScalarExpression> expressions = new HashMap<>();

  LinkedRoutine(RoutineEnvironment environment, RoutineCache cache, CompiledRoutine compiled) {
    this.environment = environment;
    this.cache = cache;
    this.compiled = compiled;
  }

  DeclaredType type(String text, Frame frame) {
    DeclaredType type = types.get(text);
    if (type == null) {
      type = frame.collated(cache.type(text, environment.planning(frame)));
      types.put(text, type);
    }
    return type;
  }

  boolean isDomain(String text, Frame frame) {
    Boolean domain = domains.get(text);
    if (domain == null) {
      domain = cache.isDomain(text, environment.planning(frame));
      domains.put(text, domain);
    }
    return domain;
  }

  /** Null unless the expression has been planned and needs no statement. */
  @Nullable ScalarExpression expression(Sql sql, Frame frame, Scope scope) {
    ScalarExpression known = expressions.get(sql);
    return known == null
            && find(RoutineSql.ofExpression(sql), frame, scope) instanceof RoutinePlan plan
        ? plan.expression()
        : known;
  }

  /** The plan that was made last for a statement, if it is recent; else null. */
  @Nullable RoutinePlan find(RoutineSql sql, Frame frame, Scope scope) {
    RoutinePlan plan = plans.get(sql);
    if (plan != null && plan.isRecent()) {
      return plan;
    }
    plan = cache.find(frame, sql, environment.planning(frame), scope);
    return plan == null ? null : noted(sql, plan);
  }

  /** Plans a statement for the variables of a scope. */
  RoutinePlan prepare(RoutineSql sql, Frame frame, Scope scope, RoutineHost host) {
    return noted(sql, cache.prepare(frame, sql, environment.planning(frame), scope, host));
  }

  /** The texts of EXECUTE have no bound, so only the session's cache keeps their plans. */
  private RoutinePlan noted(RoutineSql sql, RoutinePlan plan) {
    if (plan.isKept() && sql.origin() != RoutineSql.Origin.EXECUTE) {
      plans.put(sql, plan);
    }
    if (sql.origin() == RoutineSql.Origin.EXPRESSION) {
      expressions.compute(sql.sql(), (_, _) -> plan.expression());
    }
    return plan;
  }
}
