package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The input of the host program {@code Console}, and what it must answer.
 *
 * @param answers texts or regular expressions, one for each line of output
 */
record Dialogue(List<String> input, List<String> answers) {
  /** Statements that reach each library that the artifacts hold or always bring. */
  static final Dialogue COMMON_FEATURES =
      of(
          """
          jdbc:phenix:common
          CREATE TABLE doc (id INT PRIMARY KEY, body TEXT, info JSONB, v VECTOR(2))
          INSERT INTO doc VALUES (1, 'cats run', '{"a": 7}', '[1, 0]'), (2, '猫', '{}', '[0, 1]')
          CREATE FULLTEXT INDEX words ON doc (body) WITH (language = 'english')
          ALTER TABLE doc SET TIER COLD WHERE id > 0
          SELECT id FROM doc WHERE MATCH (body) AGAINST ('running cat') > 0 => 1
          SELECT id FROM doc WHERE MATCH (body) AGAINST ('kat~1' IN BOOLEAN MODE) > 0 => 1
          SELECT body || '!' FROM doc ORDER BY v <=> VECTOR '[0.1, 1]' LIMIT 1 => 猫!
          SELECT a.info ->> 'a' FROM doc a JOIN doc b ON b.id = a.id + 1 => 7
          SELECT JSON_VALUE(info, '$.a') FROM doc WHERE body ~ 'c.ts' => 7
          SELECT XPATH('/a/text()', '<a>b</a>')::TEXT => {b}
          COPY doc TO 'doc.parquet'
          SELECT COUNT(*) FROM read_parquet('doc.parquet') => 2
          CHECK DATABASE => no rows
          SELECT nothing FROM doc => 42703 .*
          """);

  /** A line is a URL or a statement, with {@code =>} and the answer unless that is "ok". */
  static Dialogue of(String script) {
    List<String> input = new ArrayList<>();
    List<String> answers = new ArrayList<>();
    for (String line : script.lines().toList()) {
      String[] parts = line.split(" => ", 2);
      input.add(parts[0]);
      answers.add(parts.length == 2 ? parts[1] : "ok");
    }
    return new Dialogue(input, answers);
  }

  Dialogue then(Dialogue next) {
    return new Dialogue(
        Stream.concat(input.stream(), next.input.stream()).toList(),
        Stream.concat(answers.stream(), next.answers.stream()).toList());
  }

  /** Runs a host with some arguments of {@code java}, checks its output and returns it. */
  List<String> holdWith(Host host, String... arguments) throws Exception {
    List<String> output = host.run(input, arguments);
    assertLinesMatch(answers, output, String.join("\n", output));
    return output;
  }
}
