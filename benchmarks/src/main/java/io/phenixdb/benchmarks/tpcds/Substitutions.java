package io.phenixdb.benchmarks.tpcds;

import io.trino.tpcds.PseudoTableScalingInfos;
import io.trino.tpcds.Scaling;
import io.trino.tpcds.Table;
import io.trino.tpcds.distribution.CategoryClassDistributions;
import io.trino.tpcds.random.RandomNumberStreamImpl;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * The values of one template's variables. They are drawn from the ranges and distributions that the
 * template names, but not with the random numbers of TPC's query generator, and dates are uniform.
 * Confined to one thread.
 */
final class Substitutions {
  private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("y-M-d", Locale.ROOT);

  /** The set of weights that the distribution of cities calls {@code large}. */
  private static final int LARGE_CITIES = 5;

  /** A list repeats a value after this many draws, since a small scale may have too few values. */
  private static final int MAX_DRAWS = 100;

  private final Map<String, Term> definitions = new HashMap<>();
  private final Map<String, List<String>> values = new HashMap<>();
  private final Map<String, Distribution> distributions = new HashMap<>();
  private final double scaleFactor;
  private final Random random;

  Substitutions(double scaleFactor, long seed) {
    this.scaleFactor = scaleFactor;
    this.random = new Random(seed);
  }

  void define(String name, String term) {
    definitions.put(name.toUpperCase(Locale.ROOT), Term.parse(term));
  }

  /** The value of {@code NAME}, or of {@code NAME.2} for the second of a list. */
  String value(String reference) {
    String[] parts = reference.toUpperCase(Locale.ROOT).split("\\.", -1);
    int index = parts.length == 1 ? 0 : Integer.parseInt(parts[1]) - 1;
    Term term = definitions.get(parts[0]);
    if (term == null) {
      throw new IllegalArgumentException("the template does not define " + reference);
    }
    List<String> drawn = values.computeIfAbsent(parts[0], name -> new ArrayList<>());
    boolean unique = term.text().equals("ulist");
    while (drawn.size() <= index) {
      String value = evaluate(unique ? term.argument(0) : term);
      for (int draws = 1; unique && drawn.contains(value) && draws < MAX_DRAWS; draws++) {
        value = evaluate(term.argument(0));
      }
      drawn.add(value);
    }
    return drawn.get(index);
  }

  private String evaluate(Term term) {
    String text = term.text();
    if (term.arguments().isEmpty()) {
      return text.startsWith("[") ? value(text.substring(1, text.length() - 1)) : text;
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "+" -> text(term, 0) + text(term, 1);
      case "/" -> String.valueOf(number(term, 0) / number(term, 1));
      case "random" -> String.valueOf(random.nextInt(number(term, 0), number(term, 1) + 1));
      case "date" ->
          LocalDate.ofEpochDay(random.nextLong(day(term, 0), day(term, 1) + 1)).toString();
      case "rowcount" -> String.valueOf(Math.max(1, rowCount(text(term, 0))));
      case "distmember" -> distribution(text(term, 0)).member(number(term, 1), number(term, 2));
      case "dist" -> draw(text(term, 0), number(term, 1), text(term, 2));
      case "text" -> choice(term.arguments());
      default -> throw new IllegalArgumentException("unknown function in a template: " + text);
    };
  }

  private String text(Term call, int argument) {
    return evaluate(call.argument(argument));
  }

  private int number(Term call, int argument) {
    return Integer.parseInt(text(call, argument));
  }

  private long day(Term call, int argument) {
    return LocalDate.parse(text(call, argument), DATE).toEpochDay();
  }

  private Distribution distribution(String name) {
    return distributions.computeIfAbsent(name, Distribution::named);
  }

  private String draw(String name, int column, String weights) {
    if (!name.endsWith("_class")) {
      int set = weights.equals("large") ? LARGE_CITIES : Integer.parseInt(weights);
      return distribution(name).draw(column, set, random);
    }
    // The generator keeps the classes of a category in its code, not in a file.
    List<String> classes =
        distribution("categories").rows().stream().map(row -> row.values().get(1)).toList();
    return CategoryClassDistributions.pickRandomCategoryClass(
            classes.indexOf(name), new RandomNumberStreamImpl(random.nextInt(1, 1000), 1))
        .getName();
  }

  private String choice(List<Term> pairs) {
    return new Distribution(
            pairs.stream()
                .map(pair -> new Distribution.Row(List.of(text(pair, 0)), List.of(number(pair, 1))))
                .toList())
        .draw(1, 1, random);
  }

  private long rowCount(String name) {
    return switch (name) {
      case "categories" -> distribution(name).rows().size();
      case "active_cities" ->
          PseudoTableScalingInfos.ACTIVE_CITIES.getRowCountForScale(scaleFactor);
      case "active_counties", "active_states" ->
          PseudoTableScalingInfos.ACTIVE_COUNTIES.getRowCountForScale(scaleFactor);
      default ->
          new Scaling(scaleFactor).getRowCount(Table.getTable(name.toLowerCase(Locale.ROOT)));
    };
  }
}
