package io.phenixdb.sqltests.generator;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A piece of SQL text. A piece may occur in several places of a tree. Immutable. */
public sealed interface Sql {
  Sql NOTHING = of("");
  Sql TRUE = of("TRUE");

  /** A template with <code>{}</code> in the place of each part. */
  record Text(String template, List<Sql> parts) implements Sql {}

  /** A constant, with its spelling as a parameter and the text of its value. */
  record Literal(String written, String parameter, String value) implements Sql {}

  /** A piece that others can replace while a finding is reduced. */
  record Reducible(Sql full, List<Sql> simpler) implements Sql {}

  /** A piece whose constants never become parameters, because it must equal another one. */
  record Fixed(Sql content) implements Sql {}

  /**
   * A piece that the oracles spell in another way.
   *
   * @param postgres null if PostgreSQL cannot express it
   */
  record Extension(Sql own, Sql reference, @Nullable Sql postgres) implements Sql {}

  /** Fills a template. A part that is no {@code Sql} is taken as text. */
  static Sql of(String template, Object... parts) {
    return new Text(
        template,
        Stream.of(parts)
            .map(part -> part instanceof Sql sql ? sql : new Text(part.toString(), List.of()))
            .toList());
  }

  static Sql joined(String separator, List<? extends Sql> parts) {
    return new Text(
        String.join(separator, Collections.nCopies(parts.size(), "{}")), List.copyOf(parts));
  }

  /** A list separated by commas, from which a reduction may remove all items but the first. */
  static Sql list(List<? extends Sql> items) {
    Stream<Sql> others = items.stream().skip(1).map(item -> of(", {}", item).optional());
    Sql all = joined("", Stream.concat(Stream.of(items.getFirst()), others).toList());
    return items.size() == 1 ? all : all.or(list(items.subList(1, items.size())));
  }

  /** The same with simpler pieces that may take its place. */
  default Sql or(Sql... simpler) {
    return new Reducible(this, List.of(simpler));
  }

  /** The same, but a reduction may leave it out. */
  default Sql optional() {
    return or(NOTHING);
  }

  /** A feature of ours that the oracles evaluate by an equivalent in standard SQL. */
  default Sql meaning(Sql equivalent) {
    return new Extension(this, equivalent, equivalent);
  }

  /** A feature of ours, with what PostgreSQL gets in its place, or null for no statement. */
  default Sql inPostgres(@Nullable Sql other) {
    return new Extension(this, this, other);
  }
}
