package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Reference;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexNode;

/**
 * Keeps the meaning of calls in the definitions that release a6149935 and earlier stored, because
 * generated columns and indexes hold their results. These read {@code $1} in a replacement as a
 * group, ignored the flag g where one match is returned, and took Java's three-letter zone IDs.
 * Stateless.
 */
final class ReleasedCalls {
  /** The position of the flags, by function. */
  private static final Map<String, Integer> FLAGS =
      Map.of(
          "REGEXP_LIKE",
          2,
          "REGEXP_MATCH",
          2,
          "REGEXP_SPLIT_TO_ARRAY",
          2,
          "REGEXP_COUNT",
          3,
          "REGEXP_SUBSTR",
          4,
          "REGEXP_INSTR",
          5);

  private static final Set<String> ZONED =
      Set.of("TIMEZONE", "DATE_TRUNC", "TIME_BUCKET", "MAKE_TIMESTAMPTZ");

  /** Those of Java's zone IDs that were read as PostgreSQL's abbreviations. */
  private static final Set<String> ABBREVIATIONS =
      Set.of("BST", "CST", "EST", "HST", "JST", "MST", "PST");

  private ReleasedCalls() {}

  /** A call as the release that stored its text understood it. */
  static Call asStored(Call call, PlanningContext context, Expressions make) {
    Call released = released(call, make);
    if (released.equals(call) || isStoredByRelease(context)) {
      return released;
    }
    context.note(names -> names.use(Reference.POSTGRES_CALLS));
    return call;
  }

  private static boolean isStoredByRelease(PlanningContext context) {
    return context.resolution().binding() instanceof Binding binding
        ? !binding.uses(Reference.POSTGRES_CALLS)
        : context.definition() != null && context.resolution().recorder() != null;
  }

  private static Call released(Call call, Expressions make) {
    if (call.name().equals("REGEXP_REPLACE") && call.size() > 2) {
      return call.text(2) instanceof String replacement && !replacement.contains("$")
          ? call
          : call.renamed(PatternFunction.REGEXP_REPLACE_DOLLARS.name());
    }
    if (FLAGS.get(call.name()) instanceof Integer at
        && at < call.size()
        && call.text(at) instanceof String flags
        && flags.contains("g")) {
      return with(call, at, make.text(flags.replace("g", "")));
    }
    for (int i = 0; ZONED.contains(call.name()) && i < call.size(); i++) {
      String id = call.text(i) instanceof String text ? text.toUpperCase(Locale.ROOT) : "";
      if (!ABBREVIATIONS.contains(id) && ZoneId.SHORT_IDS.get(id) instanceof String region) {
        return with(call, i, make.text(region));
      }
    }
    return call;
  }

  private static Call with(Call call, int index, RexNode argument) {
    List<RexNode> arguments = new ArrayList<>(call.arguments());
    arguments.set(index, argument);
    return new Call(call.name(), arguments, call.place());
  }
}
