package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.expression.Evaluator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A compiled ON CONFLICT clause.
 *
 * @param key position among the table's keys, or -1 for any key
 * @param shared values over the existing row's columns and then the proposed row's
 * @param update null for DO NOTHING; else the new row over the same columns and the shared values
 * @param where over both rows, or null
 * @param reachable what row policies demand of existing rows, over their columns, or null
 */
public record ConflictRule(
    int key,
    List<Evaluator> shared,
    @Nullable List<Evaluator> update,
    @Nullable Evaluator where,
    @Nullable Evaluator reachable) {}
