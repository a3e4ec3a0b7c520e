package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.TenantProbe;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.Batch;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A modification that names its tenant before it runs. A batch counts for that of its first row.
 */
public record ChargedModification(CompiledModification change, TenantProbe tenant)
    implements CompiledModification {
  @Override
  public ModifyPlan plan() {
    return change.plan();
  }

  @Override
  public ModifyResult run(ExecutionContext context) {
    tenant.tell(context);
    return change.run(context);
  }

  @Override
  public ModifyResult runLast(ExecutionContext context) {
    tenant.tell(context);
    return change.runLast(context);
  }

  @Override
  public List<Batch> runAll(ExecutionContext context, Batch parameters) {
    @Nullable Object[] first = new Object[parameters.width()];
    Arrays.setAll(first, i -> BoxedValues.get(parameters.column(i), 0));
    tenant.tell(context.withOuterRow(first));
    return change.runAll(context, parameters);
  }

  @Override
  public boolean readsAfterWrites() {
    return change.readsAfterWrites();
  }

  @Override
  public boolean isWorthProfiling() {
    return change.isWorthProfiling();
  }

  @Override
  public boolean takesParameterRows(Catalog catalog) {
    return change.takesParameterRows(catalog);
  }

  @Override
  public void preview(ExecutionContext context, BiConsumer<long[], Batch> results) {
    change.preview(context, results);
  }
}
