package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.AggregateDefinition;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of pg_aggregate. Stateless. */
final class UserAggregateRows {
  private UserAggregateRows() {}

  static void add(CatalogObjects objects, TypeNames types, CatalogRows rows) {
    rows.wanted()
        .functions()
        .forEach((oid, function) -> {
          if (function.traits().aggregate() instanceof AggregateDefinition aggregate) {
            rows.add(
                "aggfnoid",
                oid,
                "aggkind",
                'n',
                "aggtransfn",
                oid(aggregate.transition()),
                "aggfinalfn",
                aggregate.finish() instanceof AggregateDefinition.Step finish ? oid(finish) : 0,
                "aggfinalmodify",
                'r',
                "aggmfinalmodify",
                'r',
                "aggtranstype",
                Objects.requireNonNullElse(types.find(aggregate.stateType()), 0L),
                "agginitval",
                aggregate.initial());
          }
        });
  }

  private static long oid(AggregateDefinition.Step step) {
    return step.builtIn() instanceof String name
        ? new NamedIds().of(ObjectIds.FIRST_OWN, name)
        : ObjectIds.of(step.functionId());
  }

  /** The name of a built-in function that an aggregate calls, or null. */
  static @Nullable String builtInName(CatalogObjects objects, long oid) {
    return objects.catalog().functions().stream()
        .flatMap(function -> Stream.ofNullable(function.traits().aggregate()))
        .flatMap(aggregate -> aggregate.steps().stream())
        .filter(step -> step.builtIn() != null && oid(step) == oid)
        .map(AggregateDefinition.Step::builtIn)
        .findFirst()
        .orElse(null);
  }
}
