package io.phenixdb.sqltests.reference;

import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One outcome that SQL allows for a statement. */
sealed interface Possibility {

  /** Judges an outcome as if this were the only possibility. */
  Verdict judge(Outcome outcome);

  /** An error. A plan may skip the row that causes it, unless it is {@code inevitable}. */
  record Failure(String error, boolean inevitable) implements Possibility {
    @Override
    public Verdict judge(Outcome outcome) {
      return outcome.failed() ? Verdict.RIGHT : inevitable ? Verdict.WRONG : Verdict.UNKNOWN;
    }

    @Override
    public String toString() {
      return "error " + error;
    }
  }

  /** A result, with the rows of the changed tables. */
  record Success(
      Rows rows, List<DataType> types, long count, Map<String, List<List<String>>> tables)
      implements Possibility {
    @Override
    public Verdict judge(Outcome outcome) {
      boolean right =
          !outcome.failed()
              && (count == Outcome.NO_COUNT || count == outcome.count())
              && admits(outcome.rows())
              && tables.entrySet().stream()
                  .allMatch(table ->
                      Tolerance.areSame(
                          table.getValue(),
                          outcome.tables().getOrDefault(table.getKey(), List.of())));
      return right ? Verdict.RIGHT : Verdict.WRONG;
    }

    private boolean admits(List<List<String>> actual) {
      if (actual.size() != rows.size()) {
        return false;
      }
      int start = 0;
      for (Rows.Tie tie : rows.ties()) {
        if (!Tolerance.includes(texts(tie), actual.subList(start, start + tie.taken()), types)) {
          return false;
        }
        start += tie.taken();
      }
      return true;
    }

    private List<List<String>> texts(Rows.Tie tie) {
      return tie.candidates().stream().map(row -> Texts.of(row, types)).toList();
    }

    @Override
    public String toString() {
      String shown =
          rows.ties().stream()
              .map(tie ->
                  (tie.taken() < tie.candidates().size() ? tie.taken() + " of " : "") + texts(tie))
              .collect(Collectors.joining(", then ", "rows ", ""));
      return tables.isEmpty() ? shown : shown + ", count " + count + ", tables " + tables;
    }
  }
}
