package io.phenixdb.executor.operator.explain;

import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.read.RemoteUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A physical plan as text: one operator a line, inputs indented below it, or one JSON document.
 *
 * <p>A line is the operator, what it works on, its conditions, and in parentheses the estimate;
 * with a profile also what was measured. Remarks follow on lines of their own, marked {@code --}.
 * The text is stable as long as the plan is; only measured times vary.
 */
public final class PlanText {
  private final RepeatedParts repeated;
  private final PlanDetail detail;
  private final @Nullable QueryProfile profile;
  private final boolean verbose;
  private final List<String> lines = new ArrayList<>();

  private PlanText(PhysicalPlan plan, PlanDetail detail) {
    this.repeated = RepeatedParts.of(plan);
    this.detail = detail;
    this.profile = detail.profile();
    this.verbose = detail.verbose();
  }

  /** The plan as lines, with all that is known of it. */
  public static List<String> lines(
      PhysicalPlan plan, @Nullable QueryProfile profile, boolean verbose) {
    return lines(plan, PlanDetail.of(profile, verbose), ShardRemarks.NONE);
  }

  /** The plan as lines, with the shards that each operator reads. */
  public static List<String> lines(PhysicalPlan plan, PlanDetail detail, ShardRemarks shards) {
    PlanText text = new PlanText(plan, detail);
    text.append(ModifyPlan.shown(plan), 0, "", shards);
    return text.lines;
  }

  /** The plan as one JSON document. */
  public static String json(PhysicalPlan plan, PlanDetail detail) {
    return PlanJson.of(ModifyPlan.shown(plan), detail);
  }

  private void append(PhysicalPlan plan, int depth, String label, ShardRemarks shards) {
    String indent = "  ".repeat(depth);
    lines.add(indent + label + OperatorText.of(plan).line() + " " + figures(plan));
    String deeper = indent + "    ";
    if (verbose) {
      lines.add(deeper + "output: " + String.join(", ", OperatorText.names(plan)));
    }
    for (String remark : detail.notes(plan).remarks()) {
      lines.add(deeper + "-- " + remark);
    }
    shards.of(plan).ifPresent(remark -> lines.add(deeper + "-- " + remark));
    PhysicalPlan first = repeated.first(plan);
    if (first != null) {
      lines.add(deeper + "-- computed once, for several places of the plan");
    }
    OperatorProfile measured = profile == null ? null : profile.find(plan);
    if (measured != null) {
      for (String line : measuredLines(measured)) {
        lines.add(deeper + line);
      }
    }
    for (PhysicalPlan subquery : SubqueryPlans.of(plan)) {
      append(subquery, depth + 1, "subquery: ", shards);
    }
    for (PhysicalPlan input : plan.inputs()) {
      // A fragment reads the shards that its gather names.
      append(input, depth + 1, "", plan instanceof ShardGather ? ShardRemarks.NONE : shards);
    }
    for (PhysicalPlan fallback : shownFallbacks(plan, profile, verbose)) {
      append(fallback, depth + 1, "fallback: ", shards);
    }
  }

  /** The fallbacks that have run, or all in a verbose plan. */
  static List<PhysicalPlan> shownFallbacks(
      PhysicalPlan plan, @Nullable QueryProfile profile, boolean verbose) {
    return plan.fallbacks().stream()
        .filter(fallback -> verbose || (profile != null && profile.find(fallback) != null))
        .toList();
  }

  private String figures(PhysicalPlan plan) {
    PlanNotes notes = detail.notes(plan);
    StringBuilder out = new StringBuilder("(rows=").append(count(notes.estimatedRows()));
    if (verbose) {
      out.append(" cost=").append(count(notes.cost()));
    }
    out.append(')');
    if (profile != null) {
      OperatorProfile measured = profile.find(plan);
      if (measured == null) {
        out.append(" (never executed)");
      } else {
        out.append(" (actual rows=").append(measured.rows());
        out.append(" batches=").append(measured.batches());
        out.append(" time=").append(millis(measured.nanos())).append(" ms");
        if (measured.opens() > 1) {
          out.append(" runs=").append(measured.opens());
        }
        if (measured.parts() > 0) {
          out.append(" parts=").append(measured.parts());
        }
        out.append(')');
      }
    }
    return out.toString();
  }

  private static List<String> measuredLines(OperatorProfile measured) {
    List<String> out = new ArrayList<>();
    for (Map.Entry<Tier, long[]> entry : measured.scan().perTier().entrySet()) {
      long[] counts = entry.getValue();
      out.add(
          "%s: %s rows, %s bytes, %s blocks read, %s skipped"
              .formatted(entry.getKey(), counts[0], counts[1], counts[2], counts[3]));
    }
    RemoteUse remote = measured.scan().remote();
    if (remote.requests() > 0 || remote.nanos() > 0) {
      out.add(
          "object store: %s requests, %s bytes, %s ms waited"
              .formatted(remote.requests(), remote.bytes(), millis(remote.nanos())));
    }
    if (measured.spilledBytes() > 0) {
      out.add("spilled: %s bytes".formatted(measured.spilledBytes()));
    }
    if (measured.countsVectors()) {
      out.add(
          "vectors: %s scanned, %s re-ranked"
              .formatted(measured.vectorsScanned(), measured.vectorsRanked()));
    }
    if (measured.countsEdges()) {
      out.add("edges: %s touched".formatted(measured.edges()));
    }
    return out;
  }

  static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e6);
  }

  static String count(double value) {
    return Double.isFinite(value) ? Long.toString(Math.round(value)) : "?";
  }
}
