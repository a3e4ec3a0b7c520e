<#-- INSERT with ON CONFLICT, UPDATE, DELETE, MERGE, RETURNING. -->

SqlNode InsertStatement() :
{
    final Span s;
    final SqlIdentifier table;
    SqlIdentifier alias = null;
    SqlNodeList columns = null;
    SqlNode source;
    boolean defaultValues = false;
    final List<ColumnTarget> targets = new ArrayList<ColumnTarget>();
    ColumnTarget target;
    InsertStatement.Overriding overriding = InsertStatement.Overriding.NONE;
    ConflictClause conflict = null;
    SqlNodeList returning = null;
}
{
    <INSERT> { s = span(); } <INTO> table = CompoundTableIdentifier()
    [ <AS> alias = SimpleIdentifier() ]
    [
        LOOKAHEAD({ columnListAhead() })
        <LPAREN> target = ColumnTarget(Collections.<String>emptyList()) { targets.add(target); }
        ( <COMMA> target = ColumnTarget(Collections.<String>emptyList()) { targets.add(target); } )*
        <RPAREN> { columns = ColumnTarget.columns(targets); }
    ]
    (
        LOOKAHEAD(2)
        <DEFAULT_> <VALUES> {
            defaultValues = true;
            source = defaultRow();
        }
    |
        [ LOOKAHEAD({ wordAhead("OVERRIDING") }) overriding = Overriding() ]
        source = QueryOnly() { source = ColumnTarget.source(targets, source); }
    )
    [ <ON> conflict = OnConflict(ColumnTarget.tables(table, alias)) ]
    [ returning = ReturningClause() ]
    {
        return new InsertStatement(s.end(this), table, columns, source,
            new InsertStatement.Clauses(alias, defaultValues, overriding, conflict, returning));
    }
}

SqlNodeList RowBeginningWithLiteral() :
{
    final List<SqlNode> items = new ArrayList<SqlNode>();
    final Span s;
    SqlNode item;
}
{
    <LPAREN> { s = span(); }
    item = LiteralItem() { items.add(item); }
    (
        <COMMA>
        (
            LOOKAHEAD({ literalItemAhead(1) }) item = LiteralItem()
        |
            item = Expression(ExprContext.ACCEPT_NONCURSOR)
        |
            item = Default()
        )
        { items.add(item); }
    )*
    <RPAREN>
    { return new SqlNodeList(items, s.end(this)); }
}

SqlNode LiteralItem() :
{
    final SqlNode literal;
}
{
    ( literal = NumericLiteral() | literal = StringLiteral() | literal = SpecialLiteral() )
    { return literal; }
}

InsertStatement.Overriding Overriding() :
{
}
{
    <OVERRIDING>
    (
        <SYSTEM> <VALUE> { return InsertStatement.Overriding.SYSTEM_VALUE; }
    |
        <USER> <VALUE> { return InsertStatement.Overriding.USER_VALUE; }
    )
}

JAVACODE SqlNode defaultRow() {
    return SqlStdOperatorTable.VALUES.createCall(getPos(),
        SqlStdOperatorTable.ROW.createCall(getPos(), SqlStdOperatorTable.DEFAULT.createCall(getPos())));
}

ConflictClause OnConflict(List<String> tables) :
{
    final Span s;
    final List<SqlNode> columns = new ArrayList<SqlNode>();
    SqlNode indexCondition = null;
    SqlIdentifier constraint = null;
    final List<SqlNode> assignments = new ArrayList<SqlNode>();
    SqlNode where = null;
}
{
    <CONFLICT> { s = span(); }
    [
        <LPAREN>
        AddExpression(columns, ExprContext.ACCEPT_NON_QUERY)
        ( <COMMA> AddExpression(columns, ExprContext.ACCEPT_NON_QUERY) )*
        <RPAREN>
        [ indexCondition = Where() ]
    |
        <ON> <CONSTRAINT> constraint = SimpleIdentifier()
    ]
    <DO>
    (
        <NOTHING>
    |
        <UPDATE> <SET>
        {
            if (columns.isEmpty() && constraint == null) {
                throw ParseError.syntax(s.pos(), "DO UPDATE needs to know which key conflicts",
                    "write ON CONFLICT (columns) DO UPDATE");
            }
        }
        AddAssignment(assignments, tables)
        ( <COMMA> AddAssignment(assignments, tables) )*
        [ where = Where() ]
    )
    {
        return new ConflictClause(s.end(this),
            columns.isEmpty() ? null : new SqlNodeList(columns, SqlParserPos.sum(columns)), indexCondition, constraint,
            assignments.isEmpty() ? SqlNodeList.EMPTY : new SqlNodeList(assignments, SqlParserPos.sum(assignments)),
            where);
    }
}

/** column, column[subscript], column[first:last], column.field, and longer paths. */
ColumnTarget ColumnTarget(List<String> tables) :
{
    final SqlIdentifier name;
    final List<SqlNode> steps = new ArrayList<SqlNode>();
    SqlNode subscript;
    SqlIdentifier field;
}
{
    name = CompoundIdentifier()
    (
        <LBRACKET> subscript = Subscript() <RBRACKET> { steps.add(PartAssignment.subscript(subscript)); }
        ( <DOT> field = SimpleIdentifier() { steps.add(PartAssignment.field(field)); } )*
    )*
    { return ColumnTarget.of(name, steps, tables); }
}

void AddAssignment(List<SqlNode> list, List<String> tables) :
{
    final ColumnTarget target;
    SqlNode value;
    final SqlNodeList columns;
    final SqlNodeList values;
}
{
    columns = ParenthesizedSimpleIdentifierList() <EQ>
    [ <ROW> ] values = ParenthesizedQueryOrCommaListWithDefault(ExprContext.ACCEPT_SUB_QUERY)
    { list.addAll(RowAssignment.of(columns, values)); }
|
    target = ColumnTarget(tables) <EQ>
    ( value = Default() | value = Expression(ExprContext.ACCEPT_SUB_QUERY) )
    { target.assign(list, value, tables.get(tables.size() - 1)); }
}

SqlNodeList ReturningClause() :
{
    final Span s;
    final List<SqlNode> list = new ArrayList<SqlNode>();
}
{
    <RETURNING> { s = span(); }
    AddSelectItem(list)
    ( <COMMA> AddSelectItem(list) )*
    { return new SqlNodeList(list, s.end(this)); }
}

SqlNode UpdateStatement() :
{
    final Span s;
    final SqlIdentifier table;
    SqlIdentifier alias = null;
    final List<SqlNode> assignments = new ArrayList<SqlNode>();
    SqlNode from = null;
    SqlNode where = null;
    SqlNodeList returning = null;
    PortionClause portion = null;
}
{
    <UPDATE> { s = span(); } table = TableWithHeirs()
    [ portion = Portion() ]
    [ LOOKAHEAD(2, { getToken(1).kind != SET }) [ <AS> ] alias = SimpleIdentifier() ]
    <SET> AddAssignment(assignments, ColumnTarget.tables(table, alias))
    ( <COMMA> AddAssignment(assignments, ColumnTarget.tables(table, alias)) )*
    [ <FROM> from = FromClause()
    ]
    [ where = ChangedRows() ]
    [ returning = ReturningClause() ]
    {
        final List<SqlNode> columns = new ArrayList<SqlNode>();
        final List<SqlNode> values = new ArrayList<SqlNode>();
        for (SqlNode assignment : assignments) {
            columns.add(((Assignment) assignment).column);
            values.add(((Assignment) assignment).value);
        }
        return new UpdateStatement(s.end(this), new UpdateStatement.UpdateTarget(table, alias, from, portion),
            new SqlNodeList(columns, SqlParserPos.sum(columns)),
            new SqlNodeList(values, SqlParserPos.sum(values)), where, returning);
    }
}

SqlNode DeleteStatement() :
{
    final Span s;
    final SqlIdentifier table;
    SqlIdentifier alias = null;
    SqlNode using = null;
    SqlNode where = null;
    SqlNodeList returning = null;
    PortionClause portion = null;
}
{
    <DELETE> { s = span(); } <FROM> table = TableWithHeirs()
    [ portion = Portion() ]
    [ LOOKAHEAD(2) [ <AS> ] alias = SimpleIdentifier() ]
    [
        <USING> using = FromClause()
    ]
    [ where = ChangedRows() ]
    [ returning = ReturningClause() ]
    { return new DeleteStatement(s.end(this), new DeleteStatement.DeleteTarget(table, alias, using, portion), where,
        returning); }
}

SqlNode MergeStatement() :
{
    final Span s;
    final SqlIdentifier table;
    SqlIdentifier alias = null;
    SqlNode source;
    final SqlNode condition;
    final List<SqlNode> actions = new ArrayList<SqlNode>();
    SqlNode action;
    SqlNodeList returning = null;
}
{
    <MERGE> { s = span(); } <INTO> table = TableWithHeirs()
    [ LOOKAHEAD(2) [ <AS> ] alias = SimpleIdentifier() ]
    <USING> source = TableRef()
    ( LOOKAHEAD({ joinAhead() || getToken(1).kind == ASOF }) source = JoinTable(source) )*
    <ON> condition = Expression(ExprContext.ACCEPT_SUB_QUERY)
    ( LOOKAHEAD(1) action = MergeWhen(ColumnTarget.tables(table, alias)) { actions.add(action); } )+
    [ returning = ReturningClause() ]
    {
        return new MergeStatement(s.end(this), new MergeStatement.Clauses(table, alias, source, condition,
            new SqlNodeList(actions, SqlParserPos.sum(actions)), returning));
    }
}

SqlNode MergeWhen(List<String> tables) :
{
    final Span s;
    MergeAction.Match match = MergeAction.Match.MATCHED;
    SqlNode condition = null;
    final SqlNode action;
}
{
    <WHEN> { s = span(); }
    (
        <MATCHED>
    |
        <NOT> <MATCHED> { match = MergeAction.Match.NOT_MATCHED; }
        [ <BY> ( <TARGET> | <SOURCE> { match = MergeAction.Match.NOT_MATCHED_BY_SOURCE; } ) ]
    )
    [ <AND> condition = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
    <THEN>
    (
        LOOKAHEAD({ match != MergeAction.Match.NOT_MATCHED })
        action = MatchedAction(s, match, condition, tables)
    |
        action = NotMatchedAction(s, condition)
    )
    { return action; }
}

SqlNode MatchedAction(Span s, MergeAction.Match match, SqlNode condition, List<String> tables) :
{
    MergeAction.Kind kind;
    final List<SqlNode> assignments = new ArrayList<SqlNode>();
}
{
    (
        <UPDATE> { kind = MergeAction.Kind.UPDATE; } <SET>
        AddAssignment(assignments, tables)
        ( <COMMA> AddAssignment(assignments, tables) )*
    |
        <DELETE> { kind = MergeAction.Kind.DELETE; }
    |
        <DO> <NOTHING> { kind = MergeAction.Kind.NOTHING; }
    )
    {
        return new MergeAction(s.end(this), match, condition, kind,
            assignments.isEmpty() ? SqlNodeList.EMPTY : new SqlNodeList(assignments, SqlParserPos.sum(assignments)),
            null, SqlNodeList.EMPTY);
    }
}

SqlNode NotMatchedAction(Span s, SqlNode condition) :
{
    SqlNodeList columns = null;
    SqlNodeList values = SqlNodeList.EMPTY;
    InsertStatement.Overriding overriding = InsertStatement.Overriding.NONE;
    MergeAction.Kind kind;
}
{
    (
        <INSERT> { kind = MergeAction.Kind.INSERT; }
        (
            <DEFAULT_> <VALUES> { values = SqlNodeList.of(SqlStdOperatorTable.DEFAULT.createCall(getPos())); }
        |
            [ columns = ParenthesizedSimpleIdentifierList() ]
            [ overriding = Overriding() ]
            <VALUES> values = ParenthesizedQueryOrCommaListWithDefault(ExprContext.ACCEPT_NONCURSOR)
        )
    |
        <DO> <NOTHING> { kind = MergeAction.Kind.NOTHING; }
    )
    {
        return new MergeAction(s.end(this), MergeAction.Match.NOT_MATCHED, condition, kind, SqlNodeList.EMPTY,
            columns, values).with(overriding);
    }
}

SqlNode ChangedRows() :
{
    final SqlNode condition;
}
{
    <WHERE> {
        if (getToken(1).kind == CURRENT && getToken(2).kind == OF) {
            throw ParseError.unsupported(getPos(), "WHERE CURRENT OF is not supported",
                "fetch the key or the ctid of the row, and compare that");
        }
    }
    condition = Expression(ExprContext.ACCEPT_SUB_QUERY) { return condition; }
}
