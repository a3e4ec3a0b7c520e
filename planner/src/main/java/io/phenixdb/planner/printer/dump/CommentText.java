package io.phenixdb.planner.printer.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.stream.Stream;

/** The COMMENT ON statements of the objects other than tables and their columns. Immutable. */
record CommentText(Catalog catalog) {
  /** The statements, sorted; none for temporary objects. */
  List<String> statements() {
    AccessText objects = new AccessText(catalog);
    return Stream.concat(
            catalog.types().values().stream()
                .filter(type -> DumpScript.isPermanent(type.name().schema()))
                .flatMap(type ->
                    Stream.ofNullable(type.comment())
                        .map(text ->
                            statement(
                                (type.isDomain() ? "DOMAIN " : "TYPE ")
                                    + ObjectText.name(type.name()),
                                text))),
            catalog.comments().stream()
                .flatMap(comment ->
                    object(comment, objects).map(object -> statement(object, comment.text()))))
        .sorted()
        .toList();
  }

  private static String statement(String object, String text) {
    return "COMMENT ON " + object + " IS " + ObjectText.literal(text);
  }

  private Stream<String> object(Comment comment, AccessText objects) {
    String part = Identifiers.text(comment.name());
    long id = comment.ownerId();
    return switch (comment.kind()) {
      case SCHEMA, VIEW, SEQUENCE, GRAPH, SERVER, COLLATION ->
          objects.designation(requireNonNull(comment.object()));
      case VIEW_COLUMN ->
          permanent(requireNonNull(catalog.view(id)).name())
              .map(name -> "COLUMN " + name + "." + part);
      case INDEX ->
          permanent(new QualifiedName(table(id).schema(), comment.name()))
              .map(name -> "INDEX " + name);
      case CONSTRAINT, POLICY ->
          permanent(table(id)).map(name -> comment.kind() + " " + part + " ON " + name);
      case TRIGGER ->
          Stream.ofNullable(catalog.trigger(id))
              .flatMap(trigger ->
                  permanent(catalog.relationOf(trigger))
                      .map(name -> "TRIGGER " + Identifiers.text(trigger.name()) + " ON " + name));
    };
  }

  private QualifiedName table(long id) {
    return requireNonNull(catalog.table(id)).name();
  }

  private static Stream<String> permanent(QualifiedName name) {
    return DumpScript.isPermanent(name.schema())
        ? Stream.of(ObjectText.name(name))
        : Stream.empty();
  }
}
