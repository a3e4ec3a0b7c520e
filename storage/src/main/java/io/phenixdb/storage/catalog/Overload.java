package io.phenixdb.storage.catalog;

import java.util.List;

/** Orders functions by name, and those of one name by age. */
record Overload(QualifiedName name, long id) implements Comparable<Overload> {
  static Overload of(FunctionDefinition function) {
    return new Overload(function.name(), function.id());
  }

  static List<FunctionDefinition> named(
      ObjectIndex<Overload, FunctionDefinition> all, QualifiedName name) {
    return List.copyOf(
        all.byName()
            .subMap(new Overload(name, Long.MIN_VALUE), new Overload(name, Long.MAX_VALUE))
            .values());
  }

  static List<FunctionDefinition> inSchema(
      ObjectIndex<Overload, FunctionDefinition> all, String schema) {
    return List.copyOf(
        all.byName()
            .subMap(
                new Overload(QualifiedName.firstIn(schema), 0),
                new Overload(QualifiedName.firstAfter(schema), 0))
            .values());
  }

  @Override
  public int compareTo(Overload other) {
    int byName = name.compareTo(other.name);
    return byName != 0 ? byName : Long.compare(id, other.id);
  }
}
