package io.phenixdb.planner.cache.literal;

import io.phenixdb.planner.optimizer.selectivity.ValueEstimates;
import io.phenixdb.planner.plan.command.PlannedStatement;

/**
 * The plan of a template, and the values for which it was chosen.
 *
 * @param statement takes the template's values as its parameters
 */
public record TemplatePlan(PlannedStatement statement, ValueEstimates estimates) {}
