package io.phenixdb.migration.model;

import java.util.ArrayList;
import java.util.List;

/**
 * Everything that a source defines. A catalog reader fills the lists, which are read-only
 * afterwards.
 *
 * @param tables each after the tables that it inherits from
 * @param facts what must not change, beside what the tables and definitions say
 * @param warnings differences that concern no single object
 * @param typedValues whether each value has a type of its own, as in SQLite. The text of a number
 *     in a column of strings must then be the source's own.
 */
public record Schema(
    List<Table> tables,
    List<Definition> definitions,
    List<Sequence> sequences,
    List<Cascade> cascades,
    List<Fact> facts,
    List<String> warnings,
    boolean typedValues) {

  public Schema() {
    this(false);
  }

  public Schema(boolean typedValues) {
    this(
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        typedValues);
  }
}
