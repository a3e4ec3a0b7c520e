package io.phenixdb.planner.cache.literal;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.parser.grammar.Literal;
import io.phenixdb.parser.grammar.LiteralScanner;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.runtime.memory.Caches;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which literals of a statement become parameters. Thread-safe.
 *
 * <p>The <em>shape</em> of a statement is its text without literals. The first statement of a shape
 * is planned as it is. In later ones, values that are compared or assigned become parameters.
 * Another literal becomes one once it has varied, so the unit of DATE_TRUNC or the length in a cast
 * usually stays. A literal that occurs in the definition of an index always stays, because the
 * planner must see it to use that index.
 */
public final class StatementShapes {
  private static final int MAX_SHAPES = 2_000;
  private static final int MAX_CHARACTERS = 20_000;
  private static final int MAX_LITERALS = 256;

  private final Cache<String, Shape> shapes = Caches.builder().maximumSize(MAX_SHAPES).build();
  private volatile IndexLiterals indexLiterals = new IndexLiterals(List.of(), Set.of());

  /** The texts of the literals in partial indexes and generated columns of a catalog version. */
  private record IndexLiterals(List<TableDefinition> tables, Set<String> texts) {}

  private static final class Shape {
    final String text;
    final List<Literal> first;

    /** By position, whether the literal has differed from the first. A lost update is repeated. */
    final boolean[] varies;

    /** Set when parameters in other places than values have failed. */
    volatile boolean valuesOnly;

    Shape(String text, List<Literal> first) {
      this.text = text;
      this.first = first;
      this.varies = new boolean[first.size()];
    }
  }

  /** The template of a statement, or null when it is to be planned as it is. */
  public @Nullable LiteralTemplate template(String sql, Catalog catalog) {
    List<Literal> literals =
        sql.length() > MAX_CHARACTERS || catalog.version() < 0
            ? List.of()
            : LiteralScanner.ofStatement(sql);
    if (literals.isEmpty() || literals.size() > MAX_LITERALS) {
      return null;
    }
    Shape shape =
        shapes.get(LiteralTemplate.blanked(sql, literals), text -> new Shape(text, literals));
    Set<String> kept = indexLiterals(catalog);
    List<Literal> replaced = new ArrayList<>(literals.size());
    boolean differs = false;
    for (int i = 0; i < literals.size(); i++) {
      Literal literal = literals.get(i);
      if (!literal.text().equals(shape.first.get(i).text())) {
        shape.varies[i] = true;
      }
      differs |= shape.varies[i];
      boolean wanted =
          literal.role() == Literal.Role.VALUE
              || (shape.varies[i] && !shape.valuesOnly && !isRepeatedString(literal, literals));
      if (wanted && LiteralTemplate.canReplace(literal) && !kept.contains(literal.text())) {
        replaced.add(literal);
      }
    }
    if (!differs || replaced.isEmpty()) {
      return null;
    }
    // The same string object makes the later comparisons of keys cheap.
    String text =
        replaced.size() == literals.size() ? shape.text : LiteralTemplate.blanked(sql, replaced);
    return LiteralTemplate.of(sql, text, replaced);
  }

  /**
   * Two parameters would hide that two calls are the same, as in a MATCH that filters and sorts.
   */
  private static boolean isRepeatedString(Literal literal, List<Literal> all) {
    return literal.kind() == Literal.Kind.STRING
        && all.stream()
            .anyMatch(other ->
                other.start() != literal.start()
                    && other.role() == Literal.Role.OTHER
                    && other.text().equals(literal.text()));
  }

  /** Takes note that a template cannot stand for its statement. */
  void reject(LiteralTemplate template) {
    String sql = template.sql();
    Shape shape =
        shapes.getIfPresent(LiteralTemplate.blanked(sql, LiteralScanner.ofStatement(sql)));
    if (shape != null) {
      shape.valuesOnly = true;
    }
  }

  private Set<String> indexLiterals(Catalog catalog) {
    IndexLiterals known = indexLiterals;
    List<TableDefinition> tables = catalog.tablesWithExpressions();
    if (known.tables != tables) {
      Set<String> texts = new HashSet<>();
      for (TableDefinition table : tables) {
        for (ColumnDefinition column : table.columns()) {
          String expression = column.generationSql();
          if (expression != null) {
            LiteralScanner.ofExpression(expression).stream()
                .filter(
                    literal -> literal.role() == Literal.Role.VALUE || column.isIndexCondition())
                .forEach(literal -> texts.add(literal.text()));
          }
        }
      }
      known = new IndexLiterals(tables, texts);
      indexLiterals = known;
    }
    return known.texts;
  }
}
