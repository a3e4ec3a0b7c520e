package io.phenixdb.executor.operator;

import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.TableReads;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Decides whose counts and statistics the user of a statement is shown: only what it could compute
 * itself. Members of {@code pg_read_all_stats} see all counts and sizes, but no values.
 */
public record StatisticsAccess(ExecutionContext context) {
  /** Whether the user may read every row of a table. A partition counts as its whole table. */
  public boolean mayReadAll(TableDefinition named) {
    Catalog catalog = context.transaction().catalog();
    TableDefinition table = Objects.requireNonNullElse(catalog.partitioned(named.id()), named);
    String user = user();
    String schema = table.name().schema();
    boolean reachable =
        schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)
            ? schema.equals(Catalog.TEMPORARY_SCHEMA_PREFIX + context.sessions().ownId())
            : catalog.access().has(user, Privilege.USAGE, SecuredObject.schema(schema));
    return reachable
        && !context.sessions().isNarrowed()
        && catalog
            .access()
            .has(user, Privilege.SELECT, SecuredObject.of(SecuredObject.Kind.TABLE, table.id()))
        && !RowConditions.bind(user, table, catalog);
  }

  /** Whether the user may know how many rows and bytes a table has. */
  public boolean mayCount(TableDefinition table) {
    return monitors() || mayReadAll(table);
  }

  /** Whether the user may know the totals of all tables. */
  public boolean mayCountAll() {
    return monitors()
        || context.transaction().catalog().tables().values().stream().allMatch(this::mayReadAll);
  }

  /** Whether the user may see the estimates and measurements of a plan. */
  public boolean mayCount(PhysicalPlan plan) {
    return monitors()
        || Footprint.operators(plan).stream().flatMap(this::tablesOf).allMatch(this::mayReadAll);
  }

  private Stream<TableDefinition> tablesOf(PhysicalPlan operator) {
    Catalog catalog = context.transaction().catalog();
    if (TableReads.graph(operator) instanceof PropertyGraphDefinition graph) {
      return Stream.concat(
              graph.vertexTables().stream().map(vertex -> vertex.tableId()),
              graph.edgeTables().stream().map(edge -> edge.tableId()))
          .flatMap(id -> Stream.ofNullable(catalog.table(id)));
    }
    return Stream.ofNullable(TableReads.table(operator));
  }

  private boolean monitors() {
    return !context.sessions().isNarrowed()
        && context.transaction().catalog().access().actsAs(user(), PredefinedRole.READ_ALL_STATS);
  }

  private String user() {
    return context.sessions().rightsOf(context.user());
  }
}
