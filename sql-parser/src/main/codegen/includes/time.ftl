<#-- Time: FOR SYSTEM_TIME, periods, system versioning, DELETE HISTORY. -->

/** table [AS alias] FOR SYSTEM_TIME {AS OF moment | FROM a TO b | BETWEEN a AND b | ALL}. */
SqlNode SystemTime(SqlNode tableRef) :
{
    final Span s;
    final SqlNode first;
    final SqlNode last;
    final List<SqlNode> both;
}
{
    <FOR> { s = span(); } <SYSTEM_TIME>
    (
        <AS> <OF> first = Expression(ExprContext.ACCEPT_SUB_QUERY)
        { return PastTables.of(tableRef, PastTable.Range.AS_OF, first, null, s.end(this)); }
    |
        <FROM> first = Expression(ExprContext.ACCEPT_SUB_QUERY)
        <TO> last = Expression(ExprContext.ACCEPT_SUB_QUERY)
        { return PastTables.of(tableRef, PastTable.Range.FROM_TO, first, last, s.end(this)); }
    |
        <BETWEEN> first = Expression(ExprContext.ACCEPT_SUB_QUERY)
        {
            both = PastTables.bounds(first);
            return PastTables.of(tableRef, PastTable.Range.BETWEEN, both.get(0), both.get(1), s.end(this));
        }
    |
        <ALL> { return PastTables.of(tableRef, PastTable.Range.ALL, null, null, s.end(this)); }
    )
}

/** table, ... [AS OF SYSTEM TIME moment], which is for all of the tables: CockroachDB's words. */
SqlNode TimedFromClause() :
{
    final Span s;
    final SqlNode from;
    final SqlNode moment;
}
{
    from = FromClause()
    [
        LOOKAHEAD({ asOfSystemTimeAhead() })
        <AS> { s = span(); } <OF> <SYSTEM> <TIME> moment = Expression(ExprContext.ACCEPT_SUB_QUERY)
        { return PastTables.everywhere(from, moment, s.end(this)); }
    ]
    { return from; }
}

/** PERIOD FOR name (start, end). */
PeriodDefinition PeriodDefinition() :
{
    final Span s;
    final SqlIdentifier name;
    final SqlIdentifier start;
    final SqlIdentifier end;
}
{
    <PERIOD> { s = span(); } <FOR> name = SimpleIdentifier()
    <LPAREN> start = SimpleIdentifier() <COMMA> end = SimpleIdentifier() <RPAREN>
    { return new PeriodDefinition(s.end(this), name, start, end); }
}

/** FOR PORTION OF period FROM a TO b. */
PortionClause Portion() :
{
    final Span s;
    final SqlIdentifier period;
    final SqlNode from;
    final SqlNode to;
}
{
    <FOR> { s = span(); } <PORTION> <OF> period = SimpleIdentifier()
    <FROM> from = Expression(ExprContext.ACCEPT_SUB_QUERY)
    <TO> to = Expression(ExprContext.ACCEPT_SUB_QUERY)
    { return new PortionClause(s.end(this), period, from, to); }
}

/** (column, ... [, period WITHOUT OVERLAPS]). */
TableConstraint KeyColumns(Span s, TableConstraint.Kind kind, SqlIdentifier name) :
{
    final List<SqlNode> columns = new ArrayList<SqlNode>();
    SqlIdentifier column;
    SqlIdentifier period = null;
    final Span list;
}
{
    <LPAREN> { list = span(); }
    column = SimpleIdentifier() { columns.add(column); }
    ( <COMMA> column = SimpleIdentifier() { columns.add(column); } )*
    [ <WITHOUT> <OVERLAPS> { period = column; columns.remove(columns.size() - 1); } ]
    <RPAREN>
    {
        final SqlNodeList keys = new SqlNodeList(columns, list.end(this));
        if (columns.isEmpty()) {
            throw ParseError.syntax(period.getParserPosition(), "a key needs columns besides its period",
                "write (column, period WITHOUT OVERLAPS)");
        }
        return TableConstraint.key(s.end(this), kind, name, keys, period);
    }
}

/** SYSTEM VERSIONING [(step, ...)]. */
VersioningClause VersioningClause() :
{
    final Span s;
    final List<SqlNode> steps = new ArrayList<SqlNode>();
    SqlNode step;
}
{
    <SYSTEM> { s = span(); } <VERSIONING>
    [
        LOOKAHEAD(1)
        <LPAREN>
        step = TieringStep() { steps.add(step); }
        ( <COMMA> step = TieringStep() { steps.add(step); } )*
        <RPAREN>
    ]
    { return new VersioningClause(s.end(this), new SqlNodeList(steps, s.end(this))); }
}

/** ROW START or ROW END. */
SqlNode RowTimeWords() :
{
}
{
    <ROW>
    (
        <START> { return SqlLiteral.createSymbol(RowTime.START, getPos()); }
    |
        <END> { return SqlLiteral.createSymbol(RowTime.END, getPos()); }
    )
}

SqlNode InsertHistoryStatement() :
{
    final Span s;
    final SqlIdentifier table;
    final SqlNode query;
}
{
    <INSERT> { s = span(); } SimpleIdentifier() <INTO> table = CompoundIdentifier() query = QueryOnly()
    { return new InsertHistory(s.end(this), table, query); }
}

SqlNode DeleteHistoryStatement() :
{
    final Span s;
    final SqlIdentifier table;
    SqlNode where = null;
    SqlNode before = null;
}
{
    <DELETE> { s = span(); } SimpleIdentifier() <FROM> table = CompoundIdentifier()
    [ <BEFORE> [ LOOKAHEAD(1) <SYSTEM_TIME> ] before = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
    [ where = Where() ]
    { return new DeleteHistory(s.end(this), table, before, where); }
}

/** REFRESH CONTINUOUS [EVERY interval] [FINAL AFTER interval], or TimescaleDB's words for the first two. */
ContinuousRefresh ContinuousRefresh() :
{
    final Span s;
    final List<SqlNode> options = new ArrayList<SqlNode>();
    final SqlIdentifier option;
    SqlNode every = null;
    SqlNode finalAfter = null;
    SqlNode finalBefore = null;
}
{
    <REFRESH> { s = span(); } option = SimpleIdentifier() { ContinuousRefresh.requireWord(option); }
    [ <EVERY> every = Interval() ]
    [ LOOKAHEAD(2) <FINAL> <AFTER> finalAfter = Interval() ]
    [ <FINAL> <BEFORE> finalBefore = StringLiteral() ]
    { return new ContinuousRefresh(s.end(this), every, finalAfter, finalBefore); }
|
    <WITH> { s = span(); } <LPAREN>
    AddViewOption(options) ( <COMMA> AddViewOption(options) )*
    <RPAREN>
    { return ContinuousRefresh.ofOptions(s.end(this), options); }
}

/** name[.name] [= value]. */
void AddViewOption(List<SqlNode> options) :
{
    final SqlIdentifier name;
    SqlNode value = null;
}
{
    name = CompoundIdentifier() [ <EQ> value = OptionValue() ]
    { options.add(ContinuousRefresh.option(name, value)); }
}

/** PARTITION BY {RANGE | LIST | HASH} (expression, ...) [interval]. */
PartitionClause Partitioning() :
{
    final Span s;
    final SqlIdentifier method;
    final SqlNodeList key;
    SqlNode width = null;
}
{
    <PARTITION> { s = span(); } <BY>
    ( <RANGE> { method = new SqlIdentifier("range", getPos()); } | method = SimpleIdentifier() )
    key = PartitionKey()
    [ width = Interval() ]
    { return PartitionClause.of(s.end(this), method, key, width); }
}

SqlNodeList PartitionKey() :
{
    final Span s;
    final List<SqlNode> parts = new ArrayList<SqlNode>();
}
{
    <LPAREN> { s = span(); }
    AddPartitionKeyPart(parts) ( <COMMA> AddPartitionKeyPart(parts) )*
    <RPAREN>
    { return new SqlNodeList(parts, s.end(this)); }
}

void AddPartitionKeyPart(List<SqlNode> parts) :
{
    final SqlIdentifier operatorClass;
}
{
    AddExpression(parts, ExprContext.ACCEPT_NON_QUERY)
    [
        operatorClass = CompoundIdentifier() {
            final String name = Util.last(operatorClass.names);
            if (!IndexSpellings.isDefaultOrder(name) || name.contains("_pattern_")) {
                parts.add(HashClasses.key(parts.remove(parts.size() - 1), operatorClass));
            }
        }
    ]
}

SqlNodeList PartitionValues() :
{
    final Span s;
    final List<SqlNode> values = new ArrayList<SqlNode>();
}
{
    <LPAREN> { s = span(); }
    AddExpression(values, ExprContext.ACCEPT_NON_QUERY)
    ( <COMMA> AddExpression(values, ExprContext.ACCEPT_NON_QUERY) )*
    <RPAREN>
    { return new SqlNodeList(values, s.end(this)); }
}

/** FOR VALUES {FROM (...) TO (...) | IN (...) | WITH (MODULUS m, REMAINDER r)} or DEFAULT. */
PartitionBound PartitionBound() :
{
    final int modulus;
    final int remainder;
    final Span s;
    final SqlNodeList values;
    SqlNodeList to = null;
}
{
    <DEFAULT_> { return new PartitionBound(getPos(), null, null); }
|
    <FOR> { s = span(); } <VALUES>
    (
        <FROM> values = PartitionValues() <TO> to = PartitionValues()
    |
        <IN> values = PartitionValues()
    |
        <WITH> <LPAREN> modulus = NumberBehind("MODULUS") <COMMA> remainder = NumberBehind("REMAINDER") <RPAREN>
        { return new PartitionBound(s.end(this), new PartitionBound.Remainder(modulus, remainder)); }
    )
    { return new PartitionBound(s.end(this), values, to); }
}

int NumberBehind(String word) :
{
    final SqlIdentifier found;
    final int number;
}
{
    found = SimpleIdentifier() number = UnsignedIntLiteral()
    {
        if (!found.getSimple().equalsIgnoreCase(word)) {
            throw ParseError.syntax(found.getParserPosition(), word + " is expected here",
                "write WITH (MODULUS 4, REMAINDER 0)");
        }
        return number;
    }
}

/** A constraint, or column [WITH OPTIONS] with its constraints: of a table whose columns are given. */
void AddColumnOptions(List<SqlNode> list) :
{
    final SqlNode constraint;
    final SqlIdentifier name;
    ColumnDefinition.Properties properties = ColumnDefinition.Properties.NONE;
}
{
    constraint = NamedTableConstraint() { list.add(constraint); }
|
    name = SimpleIdentifier() [ <WITH> <OPTIONS> ]
    ( LOOKAHEAD(1) properties = ColumnProperty(name, properties) )*
    {
        if (properties.defaultValue() != null || properties.identity() != null || properties.generation() != null) {
            throw ParseError.unsupported(name.getParserPosition(),
                "a partition has no defaults or generated values of its own", "declare them for its table");
        }
        if (properties.notNull()) {
            list.add(name);
        }
        list.addAll(properties.constraints());
    }
}

/** What follows CREATE TABLE name PARTITION OF. */
Statement PartitionOfTail(Span s, SqlIdentifier name, boolean ifNotExists, boolean temporary) :
{
    final SqlIdentifier table;
    final List<SqlNode> constraints = new ArrayList<SqlNode>();
    final PartitionBound bound;
    PartitionClause partitioning = null;
}
{
    table = CompoundIdentifier()
    [ <LPAREN> AddColumnOptions(constraints) ( <COMMA> AddColumnOptions(constraints) )* <RPAREN> ]
    bound = PartitionBound()
    [ partitioning = Partitioning() ]
    ( LOOKAHEAD({ storageClauseAhead() }) StorageClause(new SqlNodeList(getPos())) )*
    {
        return new PartitionStatement(s.end(this),
            ifNotExists ? PartitionStatement.Action.CREATE_IF_ABSENT : PartitionStatement.Action.CREATE,
            table, name, bound,
            new PartitionStatement.Creation(temporary, new SqlNodeList(constraints, s.pos()), partitioning));
    }
}

/** ATTACH PARTITION name bound, or DETACH PARTITION name [CONCURRENTLY], behind ALTER TABLE table. */
Statement AttachmentTail(Span s, SqlIdentifier table) :
{
    final SqlIdentifier name;
    final PartitionBound bound;
}
{
    LOOKAHEAD({ wordAhead("ATTACH") })
    SimpleIdentifier() <PARTITION> name = CompoundIdentifier() bound = PartitionBound()
    { return new PartitionStatement(s.end(this), PartitionStatement.Action.ATTACH, table, name, bound, PartitionStatement.Creation.NONE); }
|
    SimpleIdentifier() <PARTITION> name = CompoundIdentifier()
    [ LOOKAHEAD({ wordAhead("CONCURRENTLY") }) SimpleIdentifier() ]
    { return new PartitionStatement(s.end(this), PartitionStatement.Action.DETACH, table, name, null, PartitionStatement.Creation.NONE); }
}

/** ADVANCE CONSUMER name ON table TO commit. */
Statement AdvanceConsumerStatement() :
{
    final Span s;
    final SqlNode consumer;
    final SqlIdentifier table;
    final SqlNode commit;
}
{
    SimpleIdentifier() { s = span(); } SimpleIdentifier()
    ( consumer = StringLiteral() | consumer = DynamicParam() )
    <ON> table = CompoundIdentifier()
    <TO> commit = Expression(ExprContext.ACCEPT_SUB_QUERY)
    { return new AdvanceConsumer(s.end(this), consumer, table, commit); }
}
