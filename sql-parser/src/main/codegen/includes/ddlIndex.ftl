<#-- Indexes: ordinary ones, vector indexes and pgvector's spelling of them. -->

Statement CreateIndexStatement(Span s) :
{
    boolean unique = false;
    final boolean ifNotExists;
    SqlIdentifier name = null;
    final SqlIdentifier table;
    SqlIdentifier method = null;
    final List<SqlNode> columns = new ArrayList<SqlNode>();
    SqlNodeList include = null;
    final KeyOptions nulls;
    final SqlNodeList options;
    SqlNode where = null;
}
{
    [ <UNIQUE> { unique = true; } ]
    <INDEX>
    [ LOOKAHEAD({ wordAhead("CONCURRENTLY") }) SimpleIdentifier() ]
    ifNotExists = IfNotExists()
    [ name = SimpleIdentifier() ]
    <ON> [ <ONLY> ] table = CompoundIdentifier()
    [ <USING> method = SimpleIdentifier() ]
    <LPAREN>
    AddIndexColumn(columns)
    ( <COMMA> AddIndexColumn(columns) )*
    <RPAREN>
    [ <INCLUDE> include = ParenthesizedSimpleIdentifierList() ]
    nulls = NullsDistinct()
    options = WithOptions()
    [ where = Where() ]
    {
        return IndexSpellings.resolve(new CreateIndex(s.end(this), new CreateIndex.Clauses(name, table, unique,
            ifNotExists, method, new SqlNodeList(columns, SqlParserPos.sum(columns)), include,
            options.isEmpty() ? null : options, where, nulls.nullsNotDistinct())));
    }
}

void AddIndexColumn(List<SqlNode> list) :
{
    SqlNode e;
    final SqlIdentifier collation;
    final SqlNodeList options;
    SqlIdentifier operatorClass = null;
    boolean descending = false;
    boolean nullsFirst = false;
    final Span s;
}
{
    (
        LOOKAHEAD({ getToken(2).kind == LPAREN || getToken(2).kind == DOT })
        e = Expression(ExprContext.ACCEPT_SUB_QUERY) { s = Span.of(e); }
    |
        e = SimpleIdentifier() { s = Span.of(e); }
    |
        <LPAREN> { s = span(); } e = Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN>
    )
    [ <COLLATE> collation = CollationName() { e = CollateOperator.of(e, collation); } ]
    [
        LOOKAHEAD(1, { operatorClassAhead() }) operatorClass = SimpleIdentifier()
        [ options = OptionList() { IndexSpellings.checkClassOptions(options); } ]
    ]
    [ <ASC> | <DESC> { descending = true; nullsFirst = true; } ]
    [ <NULLS> ( <FIRST> { nullsFirst = true; } | <LAST> { nullsFirst = false; } ) ]
    { list.add(new IndexColumn(s.end(this), e, operatorClass, descending, nullsFirst)); }
}

Statement CreateVectorIndexStatement(Span s) :
{
    final boolean ifNotExists;
    SqlIdentifier name = null;
    final SqlIdentifier table;
    final SqlNode column;
    SqlNodeList include = null;
    CreateVectorIndex.Method method = CreateVectorIndex.Method.RPI;
    DistanceMetric metric = null;
    SqlNode accuracy = null;
    SqlNodeList options = null;
    SqlNode where = null;
}
{
    <VECTOR> <INDEX> ifNotExists = IfNotExists()
    [ name = SimpleIdentifier() ]
    <ON> table = CompoundIdentifier()
    <LPAREN> column = Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN>
    [ <INCLUDE> include = ParenthesizedSimpleIdentifierList() ]
    [ <USING> method = VectorIndexMethod() ]
    [ <DISTANCE> metric = Metric() ]
    [ LOOKAHEAD(2) <WITH> <TARGET> <ACCURACY> accuracy = UnsignedNumericLiteral() ]
    [ <WITH> options = OptionList() ]
    [ where = Where() ]
    {
        return new CreateVectorIndex(s.end(this), new CreateVectorIndex.Clauses(name, table, column, ifNotExists,
            include, method, metric, IndexSpellings.checkAccuracy(accuracy), options, where));
    }
}

CreateVectorIndex.Method VectorIndexMethod() :
{
    final SqlIdentifier name;
}
{
    name = SimpleIdentifier() { return IndexSpellings.method(name); }
}
