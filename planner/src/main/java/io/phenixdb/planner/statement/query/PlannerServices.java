package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.plan.physical.ConstantEvaluation;
import org.jspecify.annotations.Nullable;

/**
 * What all statements of a planner share.
 *
 * @param constants computes constant expressions
 * @param substitute takes the place of the optimizer, or null
 */
public record PlannerServices(
    GraphSupport graphs,
    ConstantEvaluation constants,
    RegisteredFunctions functions,
    @Nullable QuerySubstitute substitute) {}
