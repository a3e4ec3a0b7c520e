package io.phenixdb.executor.expression;

import io.phenixdb.executor.expression.lock.CancellableWait;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.shard.ShardNumbers;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The statement services that expression evaluators use. Confined to the statement's thread. */
public interface EvaluationContext {

  /**
   * A parameter's value in the layout of its type: Long, Double, byte[], float[], Object[]. A
   * routine may also pass an expanded array or text.
   */
  @Nullable Object parameter(int index);

  /** When the statement began. */
  Instant statementStart();

  /** The instant that CURRENT_TIMESTAMP and its kin report: the start of the transaction. */
  default Instant now() {
    return statementStart();
  }

  /** The session's time zone. */
  ZoneId zone();

  /** How the session reads dates and times. Any thread may ask. */
  DatetimeInput datetimeInput();

  /** The styles in which values are written as text. Any thread may ask. */
  default TextOutput textOutput() {
    return TextOutput.postgres(zone());
  }

  String user();

  /** The name that SQL shows for a user. The empty one stands for the bootstrap superuser. */
  default String roleName(String user) {
    return user;
  }

  /** SESSION_USER. */
  String sessionUser();

  String schema();

  /** What the session calls a schema of the catalog, as the setting catalog_names says. */
  String schemaName(String schema);

  /** Computes PostgreSQL's functions about the catalog. */
  CatalogCalls catalogCalls();

  /** The name of the database, CURRENT_CATALOG. */
  String catalogName();

  /** What VERSION() reports. */
  String version();

  /** The value of a setting as SHOW prints it; 42704 for an unknown name. */
  default String setting(String name) {
    if (settingOrNull(name) instanceof String value) {
      return value;
    }
    throw SettingDefinition.unknown(name);
  }

  /** The same, but null for an unknown name. */
  @Nullable String settingOrNull(String name);

  /**
   * Takes {@code count} consecutive values of a sequence and returns the first; the others follow
   * at {@link #sequenceIncrement}.
   */
  long nextSequenceValues(long sequenceId, int count);

  /**
   * Sets the next value of a sequence, or the last one if that counts as taken. A rollback does not
   * undo it. 22003 outside the sequence's bounds.
   */
  void setSequenceValue(long sequenceId, long value, boolean taken);

  /** Where a sequence stands. */
  SequencePlace sequencePlace(long sequenceId);

  /** The value that the session took from a sequence last; 55000 when there was none. */
  long currentSequenceValue(long sequenceId);

  /** The value that the session took last from any sequence; 55000 when there was none. */
  long lastSequenceValue();

  /** The definition of a sequence; null if there is none with this id. */
  @Nullable SequenceDefinition sequence(long sequenceId);

  /** The step between values of a sequence. */
  long sequenceIncrement(long sequenceId);

  /** What the statement may do to sessions. */
  SessionControl sessions();

  /** How many triggers are running around the statement. */
  default int triggerDepth() {
    return 0;
  }

  /** Exports the snapshot of the statement, and returns its identifier. */
  String exportSnapshot();

  /** A vector index by its name, with or without a schema; 42704 when there is none. */
  VectorIndexProbe vectorIndex(String name);

  /** A query of the full-text index with an id, the same for all of the statement. */
  TextReader.Prepared textQuery(long indexId, QueryText text);

  /** The rows of an index's table that some arrays of tenants or row ids leave; null for all. */
  QueryText.@Nullable Tenants tenants(long indexId, List<ColumnVector> arrays);

  /** How likely edges of a graph's edge table are to lead on, by the id of the graph. */
  LearnedEdges learnedEdges(long graphId, int edgeTable);

  /** The shards of a partitioned table's rows. */
  ShardNumbers shardNumbers(long tableId);

  /** What an evaluator remembers from one batch to the next; by default nothing. */
  default DictionaryMemo memo(Evaluator evaluator) {
    return new DictionaryMemo();
  }

  /** Raises 57014 when the statement was cancelled or ran out of time. */
  void checkCancelled();

  /** How the statement sleeps. */
  CancellableWait cancellation();

  /** A value that need be computed only once in a statement; keys are compared by identity. */
  default <T> T once(Object key, Supplier<T> compute) {
    return compute.get();
  }
}
