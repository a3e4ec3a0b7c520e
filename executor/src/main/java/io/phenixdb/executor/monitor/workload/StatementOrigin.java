package io.phenixdb.executor.monitor.workload;

import io.phenixdb.planner.cache.parameter.ParameterCasts;
import java.util.List;

/**
 * The context in which a statement was planned.
 *
 * @param role the current role
 * @param privilegesOf the user whose privileges that role has
 * @param laterSchemas the search path after {@code schema}
 */
public record StatementOrigin(
    String role,
    String privilegesOf,
    String schema,
    List<String> laterSchemas,
    ParameterCasts casts,
    long catalogVersion) {}
