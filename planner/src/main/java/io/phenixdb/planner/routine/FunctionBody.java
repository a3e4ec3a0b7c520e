package io.phenixdb.planner.routine;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlNode;

/** The text of a function in SQL as a syntax tree. Stateless. */
public final class FunctionBody {
  private static final Pattern COUNT =
      Pattern.compile("\\b(LIMIT|OFFSET)(\\s+)([a-z_]\\w*)", Pattern.CASE_INSENSITIVE);

  private FunctionBody() {}

  /**
   * The statement in a body. The grammar takes no names for numbers of rows: a parameter there is
   * read as its number.
   */
  public static SqlNode parse(String body, List<String> parameters) {
    String sql =
        COUNT
            .matcher(body)
            .replaceAll(count -> {
              int index = parameters.indexOf(count.group(3));
              String replacement =
                  index < 0 ? count.group() : count.group(1) + count.group(2) + "$" + (index + 1);
              return Matcher.quoteReplacement(replacement);
            });
    return PhenixParser.parseStatement(sql);
  }

  /** The query that computes the result of a function. */
  public static SqlNode query(FunctionDefinition function) {

    return parse(
        function.body(),
        function.parameters().stream().map(FunctionDefinition.Parameter::name).toList());
  }
}
