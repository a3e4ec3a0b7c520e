package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes a statement for one reader. Used once. */
public final class Rendering {
  /** Who reads the text. */
  public enum Reader {
    ENGINE,
    /** The engine, with parameters in the place of constants. */
    PREPARED,
    REFERENCE,
    POSTGRES
  }

  private final Reader reader;
  private final Map<Sql, Sql> replacements;
  private final StringBuilder text = new StringBuilder();
  private final List<String> parameters = new ArrayList<>();
  private final List<Sql.Reducible> reducible = new ArrayList<>();
  private boolean expressible = true;

  private Rendering(Reader reader, Map<Sql, Sql> replacements) {
    this.reader = reader;
    this.replacements = replacements;
  }

  /**
   * Writes a statement.
   *
   * @param replacements what a reduction has replaced, by identity
   */
  public static Rendering of(Sql statement, Reader reader, Map<Sql, Sql> replacements) {
    Rendering rendering = new Rendering(reader, replacements);
    rendering.write(statement, reader == Reader.PREPARED);
    return rendering;
  }

  public String text() {
    return text.toString();
  }

  /** The texts of the parameters' values. */
  public List<String> parameters() {
    return List.copyOf(parameters);
  }

  /** Whether the reader can express the statement. */
  public boolean isExpressible() {
    return expressible;
  }

  /** The pieces that can still be made simpler, the outer ones first. */
  public List<Sql.Reducible> reducible() {
    return List.copyOf(reducible);
  }

  private void write(Sql piece, boolean withParameters) {
    if (replacements.get(piece) instanceof Sql replacement) {
      write(replacement, withParameters);
      return;
    }
    switch (piece) {
      case Sql.Text(String template, List<Sql> parts) -> {
        int start = 0;
        for (Sql part : parts) {
          int slot = template.indexOf("{}", start);
          text.append(template, start, slot);
          write(part, withParameters);
          start = slot + 2;
        }
        text.append(template, start, template.length());
      }
      case Sql.Literal literal when withParameters -> {
        text.append(literal.parameter());
        parameters.add(literal.value());
      }
      case Sql.Literal literal -> text.append(literal.written());
      case Sql.Reducible choice -> {
        reducible.add(choice);
        write(choice.full(), withParameters);
      }
      case Sql.Fixed fixed -> write(fixed.content(), false);
      case Sql.Extension extension -> {
        Sql spelling =
            switch (reader) {
              case ENGINE, PREPARED -> extension.own();
              case REFERENCE -> extension.reference();
              case POSTGRES -> extension.postgres();
            };
        expressible &= spelling != null;
        write(spelling == null ? Sql.NOTHING : spelling, withParameters);
      }
    }
  }
}
