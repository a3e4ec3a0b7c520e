package io.phenixdb.planner.literal;

import io.phenixdb.planner.command.PlannedStatement;
import io.phenixdb.planner.selectivity.ValueEstimates;

/**
 * The plan of a template, and the values for which it was chosen.
 *
 * @param statement takes the template's values as its parameters
 */
public record TemplatePlan(PlannedStatement statement, ValueEstimates estimates) {}
