package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Draws single SELECT blocks. */
record Selects(Grammar grammar, Draw draw) {
  /**
   * The clauses from FROM to HAVING.
   *
   * @param scope what the select list can read
   * @param featured aggregates and window functions, which the select list should show
   * @param sorted whether the rows still have the order of a subquery
   */
  private record Body(Sql sql, Scope scope, List<Column> featured, boolean sorted) {}

  /** A block with columns of the wanted types, or of any types if none are given. */
  Relation of(Scope outer, List<Type> wanted) {
    if (draw.chance(new Searches(grammar, draw).vectors(outer.outer()).isEmpty() ? 12 : 35)
        && grammar.sources().searchable(outer.failing(false)) instanceof Sources.From searched
        && searched.columns().stream().anyMatch(Column::isRank)) {
      return search(filtered(searched, outer), wanted);
    }
    Sources.From from = grammar.sources().of(outer);
    Body body = filtered(from, outer);
    if (draw.chance(from.sorted() ? 35 : 22)) {
      body = grouped(body, !from.sorted() && draw.chance(80));
    }
    if (draw.chance(18)) {
      body = withWindows(body);
    }
    return finished(body, items(body, wanted));
  }

  /** The best rows by a distance or a score. */
  private Relation search(Body rows, List<Type> wanted) {
    Column rank = draw.of(rows.scope().own().stream().filter(Column::isRank).toList());
    Body body = draw.chance(25) ? withWindows(rows) : rows;
    if (draw.chance(10)) {
      Sql place =
          Sql.of(
              "{}() OVER (ORDER BY {})",
              draw.of("rank", "dense_rank", "row_number"),
              summaries().sortKey(rank));
      body =
          new Body(rows.sql(), rows.scope(), List.of(Column.computed(place, Type.BIGINT)), false);
    }
    List<Column> items = items(body, wanted);
    Sql sql =
        Sql.of(
            "SELECT {}{}{}{}",
            Relation.items(items.stream().map(Column::sql).toList()),
            body.sql(),
            summaries().orderBy(List.of(rank), body.scope()).optional(),
            limit(95));
    return new Relation(sql, items.stream().map(Column::type).toList(), true);
  }

  /** Some rows of a table in an order, in parentheses. */
  Relation sortedTable(Scope outer) {
    Body body = filtered(grammar.sources().named(draw.of(grammar.schema().tables), outer), outer);
    List<Column> items = draw.some(body.scope().own(), 2, 4);
    Sql sql =
        Sql.of(
            "(SELECT {}{}{})",
            Relation.items(items.stream().map(Column::sql).toList()),
            body.sql(),
            summaries().orderBy(sortKeys(body), body.scope()).optional());
    return new Relation(sql, items.stream().map(Column::type).toList(), true);
  }

  /** The groups and totals of the rows that belong to an outer row, in parentheses. */
  Relation totalsOfRelated(Scope outer) {
    Sources.From from = grammar.sources().named(draw.of(grammar.schema().tables), outer);
    Column key = draw.of(from.columns().stream().filter(Column::isName).toList());
    Sql sql =
        Sql.of(
            "(SELECT {} AS c0, count(*) AS c1 FROM {} WHERE {} GROUP BY {} ({}))",
            key.sql(),
            from.sql(),
            grammar.conditions().link(from.columns(), outer.outer(), false),
            draw.of("ROLLUP", "CUBE"),
            key.sql());
    return new Relation(sql, List.of(key.type(), Type.BIGINT));
  }

  /** A subquery that has at most one row, unless the scope allows errors. */
  Sql scalar(Type type, Scope outer) {
    if (type == Type.INT && draw.chance(35) && overSpelling(outer) instanceof Sql subquery) {
      return subquery;
    }
    if (type == Type.INT && !outer.outer().isEmpty() && draw.chance(45)) {
      return outer.mayFail() && draw.chance(40) ? failingForOneRow(outer) : inOrderOfRelated(outer);
    }
    Sources.From from = grammar.sources().of(outer);
    List<Column> keys =
        from.columns().stream().filter(each -> each.role() == Column.Role.KEY).toList();
    Body body = filtered(from, outer);
    Sql last = Sql.NOTHING;
    if (draw.chance(45)) {
      body = grouped(body, false);
    } else if (outer.mayFail() && !keys.isEmpty() && draw.chance(50)) {
      Sql link = grammar.conditions().link(keys, outer.outer(), true);
      body =
          new Body(Sql.of(" FROM {} WHERE {}", from.sql(), link), body.scope(), List.of(), false);
    } else {
      Sql order =
          from.sorted() && draw.chance(70)
              ? Sql.NOTHING
              : summaries().orderBy(sortKeys(body), body.scope());
      last = Sql.of("{} LIMIT 1{}", order, draw.sometimes(10, " OFFSET 1"));
    }
    return Sql.of("(SELECT {}{}{})", items(body, List.of(type)).getFirst().sql(), body.sql(), last);
  }

  /**
   * A subquery whose only outer column has equal values that differ; null without such a column.
   */
  private @Nullable Sql overSpelling(Scope outer) {
    List<Column> spelled =
        outer.outer().stream().filter(each -> each.type().hasSpellings()).toList();
    if (spelled.isEmpty()
        || !(grammar.values().call(Type.INT, Scope.EMPTY.with(List.of(draw.of(spelled))), 0)
            instanceof Sql call)) {
      return null;
    }
    Sources.From from = grammar.sources().named(draw.of(grammar.schema().tables), Scope.EMPTY);
    Sql id = from.columns().getFirst().sql();
    return draw.chance(50)
        ? Sql.of("(SELECT max({} + {}) FROM {})", id, call, from.sql())
        : Sql.of("(SELECT min({}) FROM {} WHERE {} > {})", id, from.sql(), id, call);
  }

  /** A value of the rows that belong to an outer row. It fails for one row of their table. */
  private Sql failingForOneRow(Scope outer) {
    Sources.From from = grammar.sources().named(draw.of(grammar.schema().tables), outer);
    Column id = from.columns().getFirst();
    Sql value = Sql.of("60 / ({} - {})", id.sql(), draw.number(1, 6));
    List<Column> numbers = outer.outer().stream().filter(each -> each.type() == Type.INT).toList();
    if (!numbers.isEmpty() && draw.chance(30)) {
      // Few outer rows have the value 9, but many tables have that key.
      Sql key = draw.of(numbers).sql();
      return Sql.of(
          "(SELECT max({}) FROM {} WHERE {} = {} AND {} < 600 / abs({} - 9))",
          id.sql(),
          from.sql(),
          id.sql(),
          key,
          id.sql(),
          key);
    }
    Sql link = grammar.conditions().link(List.of(id), outer.outer(), true);
    return Sql.of(
        draw.chance(50) ? "(SELECT {} FROM {} WHERE {})" : "(SELECT max({}) FROM {} WHERE {})",
        value,
        from.sql(),
        link);
  }

  /** One of the rows that belong to an outer row, chosen by its position in a sorted subquery. */
  private Sql inOrderOfRelated(Scope outer) {
    Sources.From from = grammar.sources().named(draw.of(grammar.schema().tables), outer);
    Scope scope = outer.failing(false).with(from.columns());
    List<Column> repeated =
        from.columns().stream().filter(each -> each.role() != Column.Role.KEY).toList();
    Body body =
        new Body(
            Sql.of(
                " FROM {} WHERE {}",
                from.sql(),
                grammar.conditions().link(repeated, outer.outer(), false)),
            scope,
            List.of(),
            false);
    Sql rows =
        Sql.of(
            "(SELECT {} AS c0{}{}) AS {}",
            grammar.values().leaf(Type.INT, scope.local()),
            body.sql(),
            summaries().orderBy(sortKeys(body), scope),
            draw.alias("s"));
    return draw.chance(50)
        ? Sql.of("(SELECT c0 FROM {} LIMIT 1{})", rows, draw.sometimes(20, " OFFSET 1"))
        : Sql.of("(SELECT (array_agg(c0))[{}] FROM {})", draw.number(1, 2), rows);
  }

  private Summaries summaries() {
    return new Summaries(grammar, draw);
  }

  private Body filtered(Sources.From from, Scope outer) {
    Scope scope = outer.with(from.columns());
    Sql where = from.sorted() && draw.chance(50) ? Sql.NOTHING : grammar.conditions().where(scope);
    return new Body(Sql.of(" FROM {}{}", from.sql(), where), scope, List.of(), from.sorted());
  }

  private Body grouped(Body input, boolean withKeys) {
    Scope rows = input.scope();
    List<Column> keys =
        withKeys
            ? draw.some(rows.own(), 1, draw.chance(70) ? 1 : 3).stream()
                .map(Selects::asKey)
                .toList()
            : List.of();
    List<Column> calls = new ArrayList<>(draw.times(1, 2, () -> summaries().aggregate(rows)));
    if (input.sorted() && !withKeys && summaries().inInputOrder(rows) instanceof Column list) {
      calls = new ArrayList<>(List.of(list));
    }
    Sql list = Sql.joined(", ", keys.stream().map(Column::sql).toList());
    Sql groupBy = withKeys ? Sql.of(" GROUP BY {}", list) : Sql.NOTHING;
    if (withKeys && draw.chance(20)) {
      String sets =
          draw.of(
              "ROLLUP ({})",
              "ROLLUP ({})",
              "CUBE ({})",
              "GROUPING SETS (({}), (), ())",
              "GROUPING SETS (ROLLUP ({}), ()), GROUPING SETS ((), ())");
      Sql clause = Sql.of(" GROUP BY " + sets, list);
      groupBy = (mayHaveRelabeledKey(keys) ? clause.inPostgres(null) : clause).or(groupBy);
      calls.add(Column.computed(Sql.of("CAST(grouping({}) AS INT)", list), Type.INT));
    }
    Scope groups = rows.with(Scope.concat(keys, calls));
    Sql having =
        draw.sometimes(
            withKeys ? 25 : 8,
            () -> having(grammar.conditions().of(groups.failing(false), 1), keys));
    // Without an aggregate, the block would not be a single group.
    Sql single = withKeys ? Sql.NOTHING : Sql.of(" GROUP BY ()").optional();
    return new Body(Sql.of("{}{}{}{}", input.sql(), groupBy, single, having), groups, calls, false);
  }

  /**
   * PostgreSQL applies a condition without aggregates to the rows instead of the groups, even if it
   * tells equal keys apart. An aggregate prevents that.
   */
  private static Sql having(Sql condition, List<Column> keys) {
    Sql having = Sql.of(" HAVING {}", condition);
    return keys.stream().anyMatch(key -> key.type().hasSpellings())
        ? having.inPostgres(Sql.of("{} OR count(*) < 0", having))
        : having;
  }

  /**
   * PostgreSQL 18 can confuse a key with its cast to NUMERIC, and then gives NULL for the cast in a
   * grouping set that has it.
   */
  private static boolean mayHaveRelabeledKey(List<Column> keys) {
    return keys.stream().anyMatch(key -> key.type() == Type.DECIMAL)
        && keys.stream().anyMatch(key -> key.type() == Type.NUMERIC && !key.isName());
  }

  private static Column asKey(Column column) {
    return column.isName()
        ? new Column(column.sql(), column.type(), column.link(), Column.Role.KEY)
        : new Column(new Sql.Fixed(column.sql()), column.type(), "", column.role());
  }

  private Body withWindows(Body input) {
    List<Column> windows =
        draw.times(1, 2, () -> summaries().window(input.scope(), input.sorted()));
    if (windows.size() > 1) {
      // Equal windows order their ties alike, and parameters would make them differ.
      windows =
          windows.stream()
              .map(each -> Column.computed(new Sql.Fixed(each.sql()), each.type()))
              .toList();
    }
    return new Body(
        input.sql(),
        input.scope().with(Scope.concat(input.scope().own(), windows)),
        windows,
        false);
  }

  private List<Column> items(Body body, List<Type> wanted) {
    if (wanted.isEmpty()) {
      List<Column> others =
          draw.times(
              body.featured().isEmpty() ? 1 : 0, 3, () -> grammar.values().any(body.scope()));
      if (draw.grows(15)) {
        Type type = draw.chance(50) ? Type.INT : grammar.values().type(body.scope());
        others =
            Scope.concat(
                others, List.of(Column.computed(scalar(type, body.scope().nested()), type)));
      }
      return Scope.concat(others, body.featured()).stream()
          .map(item -> typed(item.sql(), item.type()))
          .toList();
    }
    return wanted.stream().map(type -> typed(item(body, type), type)).toList();
  }

  private static Column typed(Sql item, Type type) {
    return Column.computed(item.or(type.nullValue()), type);
  }

  private Sql item(Body body, Type type) {
    for (Column column : draw.shuffled(body.featured())) {
      if (column.type() == type) {
        return column.sql();
      }
      if (type == Type.INT && column.type() == Type.BIGINT) {
        return type.cast(column.sql());
      }
      if (type == Type.INT && column.type() == Type.INTS) {
        return Sql.of("({})[{}]", column.sql(), draw.number(1, 2));
      }
    }
    return grammar.values().of(type, body.scope());
  }

  /** Often a rank or a unique column first, which an index can serve. */
  private List<Column> sortKeys(Body body) {
    List<Column> columns = body.scope().own();
    List<Column> ranks = columns.stream().filter(Column::isRank).toList();
    List<Column> unique = columns.stream().filter(each -> each.role() == Column.Role.KEY).toList();
    if (!ranks.isEmpty() && draw.chance(70)) {
      return Scope.concat(List.of(draw.of(ranks)), draw.some(columns, 0, draw.of(List.of(0, 2))));
    }
    // After a unique column, further keys matter only where a join repeats its rows.
    if (unique.stream().filter(each -> each.link().endsWith(".id")).count() > 1
        && draw.chance(60)) {
      return Scope.concat(
          List.of(draw.chance(60) ? unique.getFirst() : draw.of(unique)), draw.some(columns, 1, 3));
    }
    Column first = draw.of(!unique.isEmpty() && draw.chance(35) ? unique : columns);
    return Scope.concat(List.of(first), draw.some(columns, 0, draw.of(List.of(0, 2))));
  }

  private Relation finished(Body body, List<Column> items) {
    List<Type> types = items.stream().map(Column::type).toList();
    Sql list = Relation.items(items.stream().map(Column::sql).toList());
    if (draw.chance(10)) {
      Sql distinct = Sql.of("SELECT {}{}{}", Sql.of("DISTINCT ").optional(), list, body.sql());
      return grammar.queries().sortedByOutputs(new Relation(distinct, types));
    }
    if (body.sorted() && draw.chance(50)) {
      return new Relation(Sql.of("SELECT {}{}{}", list, body.sql(), limit(60)), types, true);
    }
    if (draw.chance(body.scope().outer().isEmpty() ? 30 : 45)) {
      return new Relation(Sql.of("SELECT {}{}{}", list, body.sql(), limit(8)), types);
    }
    List<Column> keys = sortKeys(body);
    Sql distinct = Sql.NOTHING;
    if (draw.chance(12) && draw.of(body.scope().own()) instanceof Column group && group.isName()) {
      keys = Scope.concat(List.of(group), keys);
      distinct = Sql.of("DISTINCT ON ({}) ", group.sql()).optional();
    }
    Sql limit =
        draw.chance(5)
            ? Sql.of(" FETCH FIRST {} ROWS WITH TIES", draw.number(1, 4)).optional()
            : limit(55);
    Sql order = summaries().orderBy(keys, body.scope()).optional();
    return new Relation(
        Sql.of("SELECT {}{}{}{}{}", distinct, list, body.sql(), order, limit), types, true);
  }

  Sql limit(int percent) {
    Supplier<Sql> count = () -> Type.INT.literal(draw.of("1", "1", "2", "3", "3", "5", "8"));
    return draw.sometimes(
        percent,
        () ->
            Sql.of(
                " LIMIT {}{}",
                draw.chance(2) ? "0" : count.get(),
                draw.sometimes(20, () -> Sql.of(" OFFSET {}", count.get()))));
  }
}
