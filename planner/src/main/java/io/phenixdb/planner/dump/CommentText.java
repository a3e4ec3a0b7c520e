package io.phenixdb.planner.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.stream.Stream;

/** The COMMENT ON statements of the objects other than tables and their columns. Immutable. */
record CommentText(Catalog catalog) {
  /** The statements, sorted; none for temporary objects. */
  List<String> statements() {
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
                .flatMap(
                    comment -> object(comment).map(object -> statement(object, comment.text()))))
        .sorted()
        .toList();
  }

  private static String statement(String object, String text) {
    return "COMMENT ON " + object + " IS " + ObjectText.literal(text);
  }

  private Stream<String> object(Comment comment) {
    String part = Identifiers.text(comment.name());
    long id = comment.ownerId();
    return switch (comment.kind()) {
      case SCHEMA -> Stream.of("SCHEMA " + part);
      case VIEW -> view(id).map(name -> "VIEW " + name);
      case VIEW_COLUMN -> view(id).map(name -> "COLUMN " + name + "." + part);
      case SEQUENCE ->
          permanent(requireNonNull(catalog.sequence(id)).name()).map(name -> "SEQUENCE " + name);
      case INDEX ->
          permanent(new QualifiedName(table(id).schema(), comment.name()))
              .map(name -> "INDEX " + name);
      case CONSTRAINT, POLICY ->
          permanent(table(id)).map(name -> comment.kind() + " " + part + " ON " + name);
      case TRIGGER ->
          catalog.triggers().stream()
              .filter(trigger -> trigger.id() == id)
              .flatMap(trigger ->
                  permanent(catalog.relationOf(trigger))
                      .map(name -> "TRIGGER " + Identifiers.text(trigger.name()) + " ON " + name));
    };
  }

  private QualifiedName table(long id) {
    return requireNonNull(catalog.table(id)).name();
  }

  private Stream<String> view(long id) {
    return catalog.views().values().stream()
        .filter(view -> view.id() == id)
        .flatMap(view -> permanent(view.name()));
  }

  private static Stream<String> permanent(QualifiedName name) {
    return DumpScript.isPermanent(name.schema())
        ? Stream.of(ObjectText.name(name))
        : Stream.empty();
  }
}
