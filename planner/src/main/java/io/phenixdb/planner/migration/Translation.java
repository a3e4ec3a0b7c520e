package io.phenixdb.planner.migration;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.expression.BitwiseAnd;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.planner.statement.definition.Definitions;
import io.phenixdb.planner.statement.definition.ResolvedText;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites one stored text so that it computes today what an earlier release computed. Used once.
 *
 * <ol>
 *   <li>The text is parsed with the old precedence of {@code &}.
 *   <li>The binder binds it and tells the types of its subexpressions, as far as it gets.
 *   <li>Of the nodes that a rule applies to, the one that was bound first is rewritten. All that it
 *       depends on has its old type by then, so the rule sees what the old binder saw.
 *   <li>Steps 2 and 3 repeat until no rule applies. Each rule rewrites a node at most once.
 * </ol>
 */
final class Translation {
  /** In this order on one node: those that change operands come before those that wrap it. */
  private static final List<Consumer<Site>> RULES =
      List.of(
          ReleasedValues::ownFunctions,
          Corrections::report,
          OperandRules::strings,
          ReleasedCalls::arguments,
          ReleasedValues::rewrite,
          ReleasedCalls::rewrite,
          PatternRules::wordBoundaries,
          PatternRules::firstMatches,
          PatternRules::caseCounts,
          QueryRules::absentRows,
          QueryRules::equalKeys,
          QueryRules::ordinality,
          RefusedForms::memberNames,
          RefusedForms::resultNames,
          RefusedForms::rowNames,
          RefusedForms::unfitStrings,
          RefusedForms::mixedColumns,
          ObjectRules::rewrite,
          TextRules::json,
          TextRules::conversions,
          TextRules::padding,
          SearchRules::rewrite,
          ReleasedCalls::overlaps,
          CommonTypeRules::rewrite,
          OperandRules::results,
          NumberRules::rewrite,
          TimeRules::rewrite,
          TextRules::functions,
          QueryRules::rewrite);

  private final Definitions definitions;
  private final StoredText text;
  private final @Nullable Binding binding;
  private final Semantics semantics;
  private final Set<String> doubts = new LinkedHashSet<>();
  private final Set<Applied> applied = new HashSet<>();

  private record Applied(Trace.Key node, Consumer<Site> rule) {}

  /**
   * The translation.
   *
   * @param binding null for a text that is invalid and had none
   * @param doubts the predicates of sentences that tell why its values may change
   */
  record Result(String sql, @Nullable Binding binding, Set<String> doubts) {}

  Translation(
      Definitions definitions, StoredText text, @Nullable Binding binding, Semantics semantics) {
    this.definitions = definitions;
    this.text = text;
    this.binding = binding;
    this.semantics = semantics;
  }

  Result result() {
    String sql = text.sql();
    if (binding != null && binding.uses(MixedCluster.CURRENT)) {
      return new Result(sql, withoutMarks(binding), doubts);
    }
    try {
      if (text.kind() != Kind.SIGNATURE && text.kind() != Kind.PARTITION_BOUND) {
        sql = translated();
      }
      ResolvedText resolved = definitions.resolve(text.with(sql), binding);
      if (binding == null && !isString()) {
        resolved = definitions.explicit(resolved, ConstantTexts.UNCHANGED);
      }
      return new Result(resolved.text().sql(), resolved.binding(), doubts);
    } catch (RuntimeException e) {
      doubts.add("could not be checked (" + Definitions.fault(e).getMessage() + ")");
      String kept = definitions.tryResolve(text) == null ? sql : text.sql();
      return new Result(
          kept, binding == null ? null : withoutMarks(binding).of(text.ownerId(), kept), doubts);
    }
  }

  private static Binding withoutMarks(Binding old) {
    return new Binding(
        old.ownerId(),
        old.sql(),
        old.references().stream().filter(each -> !MixedCluster.MARKS.contains(each)).toList());
  }

  /** Whether the text is the body of a function that is stored as it was written. */
  private boolean isString() {
    return text.kind() == Kind.BODY
        && text.owner(definitions.context().catalog()) instanceof FunctionDefinition function
        && !function.traits().standardBody();
  }

  private SqlNode parse() {
    return definitions.parse(text);
  }

  private String write(SqlNode tree) {
    return text.kind().isView() || text.kind() == Kind.BODY
        ? CanonicalText.of(tree)
        : CanonicalText.ofExpression(tree);
  }

  private String translated() {
    SqlNode tree = BitwiseAnd.parsing(!isString() || semantics == Semantics.STANDARD, this::parse);
    // The positions of a copy cover those of its operands, so later copies keep them.
    tree = CopyingShuttle.copy(ReleasedFrames.migrated(tree));
    RefusedForms.nameColumns(tree, text.kind() == Kind.VIEW);
    Set<Trace.Key> written = new HashSet<>();
    Site.walk(tree, null, (node, _) -> written.add(Trace.Key.of(node)));
    while (next(tree, written) instanceof Site site) {
      tree = site.edited(tree);
    }
    String sql = write(tree);
    return sql.equals(write(parse())) ? text.sql() : sql;
  }

  /** The site with the next edits, or null if the tree is complete. */
  private @Nullable Site next(SqlNode tree, Set<Trace.Key> written) {
    Trace trace = new Trace(definitions, text, binding, tree);
    List<Site> sites = new ArrayList<>();
    Site.walk(
        tree,
        null,
        (node, parent) -> {
          if (written.contains(Trace.Key.of(node))) {
            sites.add(new Site(node, parent, trace, semantics, doubts));
          }
        });
    sites.sort(Comparator.comparingInt(site -> trace.lastStep(site.node)));
    for (Site site : sites) {
      for (Consumer<Site> rule : RULES) {
        Applied application = new Applied(Trace.Key.of(site.node), rule);
        if (!applied.contains(application)) {
          rule.accept(site);
          if (site.hasEdits()) {
            applied.add(application);
            return site;
          }
        }
      }
    }
    Site root = new Site(tree, null, trace, semantics, doubts);
    DataType target = text.target(definitions.context().catalog());
    if (target != null && Casts.isText(target)) {
      TextRules.asText(root, tree);
    } else if (text.kind() == Kind.INDEX
        && root.type().equals(DataType.NUMERIC)
        && !DataType.NUMERIC.equals(target)) {
      doubts.add("serves no query, because its expression now has the type NUMERIC");
    }
    return root.hasEdits() ? root : null;
  }
}
