package io.phenixdb.benchmarks.text;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Something that ranks documents by the weighted BM25 scores of their fields. For one thread. */
interface FieldSystem extends AutoCloseable {
  /** The fields of each document. */
  List<String> FIELDS = List.of("title", "body", "tags");

  /** The weight of each field. */
  List<Integer> WEIGHTS = List.of(3, 1, 2);

  /** Its name in results. */
  String name();

  /** Indexes documents, which are numbered from 0. */
  void index(List<List<String>> documents) throws IOException, SQLException;

  /** The numbers of the ten best documents that have a word of a question, best first. */
  List<Integer> best(String question) throws IOException, SQLException;

  @Override
  void close() throws IOException, SQLException;
}
