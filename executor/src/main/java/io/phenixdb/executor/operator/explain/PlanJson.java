package io.phenixdb.executor.operator.explain;

import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.read.RemoteUse;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a physical plan as JSON, two spaces an indent. */
final class PlanJson {
  private final PlanDetail detail;
  private final @Nullable QueryProfile profile;
  private final boolean verbose;
  private final StringBuilder out = new StringBuilder();

  private PlanJson(PlanDetail detail) {
    this.detail = detail;
    this.profile = detail.profile();
    this.verbose = detail.verbose();
  }

  static String of(PhysicalPlan plan, PlanDetail detail) {
    PlanJson json = new PlanJson(detail);
    json.append(plan, "");
    return json.out.toString();
  }

  private void append(PhysicalPlan plan, String indent) {
    OperatorText text = OperatorText.of(plan);
    String inner = indent + "  ";
    out.append("{\n").append(inner).append("\"operator\": ").append(quote(text.name()));
    if (!text.subject().isEmpty()) {
      field(inner, "subject", quote(text.subject()));
    }
    text.details().forEach((key, value) -> field(inner, key.replace(' ', '_'), quote(value)));
    field(
        inner,
        "estimated_rows",
        PlanText.count(detail.notes(plan).estimatedRows()).replace("?", "null"));
    if (verbose) {
      field(inner, "cost", PlanText.count(detail.notes(plan).cost()).replace("?", "null"));
      field(inner, "output", strings(OperatorText.names(plan)));
    }
    if (!detail.notes(plan).remarks().isEmpty()) {
      field(inner, "remarks", strings(detail.notes(plan).remarks()));
    }
    OperatorProfile measured = profile == null ? null : profile.find(plan);
    if (measured != null) {
      measured(inner, measured);
    }
    children(inner, "subqueries", SubqueryPlans.of(plan));
    children(inner, "inputs", plan.inputs());
    children(inner, "fallbacks", PlanText.shownFallbacks(plan, profile, verbose));
    out.append('\n').append(indent).append('}');
  }

  private void measured(String indent, OperatorProfile measured) {
    field(indent, "actual_rows", Long.toString(measured.rows()));
    field(indent, "batches", Long.toString(measured.batches()));
    field(indent, "milliseconds", PlanText.millis(measured.nanos()));
    for (Map.Entry<Tier, long[]> entry : measured.scan().perTier().entrySet()) {
      long[] counts = entry.getValue();
      field(
          indent,
          "tier_" + entry.getKey().name().toLowerCase(java.util.Locale.ROOT),
          "{\"rows\": %s, \"bytes\": %s, \"blocks_read\": %s, \"blocks_skipped\": %s}"
              .formatted(counts[0], counts[1], counts[2], counts[3]));
    }
    RemoteUse remote = measured.scan().remote();
    if (remote.requests() > 0 || remote.nanos() > 0) {
      field(
          indent,
          "object_store",
          "{\"requests\": %s, \"bytes\": %s, \"milliseconds_waited\": %s}"
              .formatted(remote.requests(), remote.bytes(), PlanText.millis(remote.nanos())));
    }
    if (measured.parts() > 0) {
      field(indent, "parts", Long.toString(measured.parts()));
    }
    if (measured.spilledBytes() > 0) {
      field(indent, "spilled_bytes", Long.toString(measured.spilledBytes()));
    }
    if (measured.countsVectors()) {
      field(indent, "vectors_scanned", Long.toString(measured.vectorsScanned()));
      field(indent, "vectors_reranked", Long.toString(measured.vectorsRanked()));
    }
    if (measured.countsEdges()) {
      field(indent, "edges_touched", Long.toString(measured.edges()));
    }
  }

  private void children(String indent, String name, List<PhysicalPlan> plans) {
    if (plans.isEmpty()) {
      return;
    }
    field(indent, name, "[");
    for (int i = 0; i < plans.size(); i++) {
      if (i > 0) {
        out.append(", ");
      }
      append(plans.get(i), indent);
    }
    out.append(']');
  }

  private void field(String indent, String name, String value) {
    out.append(",\n").append(indent).append(quote(name)).append(": ").append(value);
  }

  private static String strings(List<String> values) {
    StringBuilder list = new StringBuilder("[");
    for (int i = 0; i < values.size(); i++) {
      list.append(i > 0 ? ", " : "").append(quote(values.get(i)));
    }
    return list.append(']').toString();
  }

  static String quote(String text) {
    StringBuilder quoted = new StringBuilder();
    JsonText.quote(quoted, text);
    return quoted.toString();
  }
}
