<#-- Operators that stand for functions, intervals in words, text behind the name of its type. -->

FunctionOperator FunctionOperatorSymbol() :
{
}
{
    <LAMBDA> { return FunctionOperator.FIELD; }
|   <FIELD_TEXT_OPERATOR> { return FunctionOperator.FIELD_TEXT; }
|   <PATH_OPERATOR> { return FunctionOperator.PATH; }
|   <PATH_TEXT_OPERATOR> { return FunctionOperator.PATH_TEXT; }
|   <REMOVE_PATH_OPERATOR> { return FunctionOperator.REMOVE_PATH; }
|   <HAS_OPERATOR> { return FunctionOperator.HAS; }
|   <HAS_ANY_OPERATOR> { return FunctionOperator.HAS_ANY; }
|   <HAS_ALL_OPERATOR> { return FunctionOperator.HAS_ALL; }
|   LOOKAHEAD(2) <HOOK> <VERTICAL_BAR> { return FunctionOperator.HAS_ANY; }
|   LOOKAHEAD(2) <HOOK> <AMPERSAND> { return FunctionOperator.HAS_ALL; }
|   <HOOK> { return FunctionOperator.HAS; }
|   ( <PATH_EXISTS_OPERATOR> | <PATH_EXISTS_OPERATOR_ESCAPED> ) { return FunctionOperator.PATH_EXISTS; }
|   <PATH_MATCH_OPERATOR> { return FunctionOperator.PATH_MATCH; }
|   <STARTS_WITH_OPERATOR> { return FunctionOperator.STARTS_WITH; }
|   <CONTAINS_OPERATOR> { return FunctionOperator.CONTAINS; }
|   <CONTAINED_OPERATOR> { return FunctionOperator.CONTAINED; }
|   <OVERLAP_OPERATOR> { return FunctionOperator.OVERLAP; }
|   ( <TYPE_OPERATOR> | <AT_SIGN> ) { return FunctionOperator.ofType(token.image); }
|   <VERTICAL_BAR> { return FunctionOperator.BIT_OR; }
|   <HASH_OPERATOR> { return FunctionOperator.BIT_XOR; }
|   LOOKAHEAD(2) <GT> <GT> { return FunctionOperator.SHIFT_RIGHT; }
}

/** period CONTAINS moment. Before anything but an expression, the word is an alias. */
void Contains(List<Object> list, ExprContext exprContext, Span s) :
{
}
{
    <CONTAINS> {
        checkNonQueryExpression(exprContext);
        list.add(new SqlParserUtil.ToTreeListItem(SqlStdOperatorTable.CONTAINS, getPos()));
    }
    AddExpression2b(list, ExprContext.ACCEPT_SUB_QUERY)
}

/** a -> b and other operators that are calls of functions. */
void FunctionOperation(List<Object> list, ExprContext exprContext, Span s) :
{
    SqlOperator op;
}
{
    op = FunctionOperatorSymbol()
    [ ( <ANY> | <SOME> | <ALL> ) { op = new QuantifiedOperator(op, getToken(0).kind == ALL); } ]
    {
        checkNonQueryExpression(exprContext);
        list.add(new SqlParserUtil.ToTreeListItem(op, getPos()));
    }
    AddExpression2b(list, ExprContext.ACCEPT_SUB_QUERY)
}

/** moment AT TIME ZONE 'zone'. */
void AtTimeZone(List<Object> list, ExprContext exprContext, Span s) :
{
}
{
    <AT> <TIME> <ZONE> {
        checkNonQueryExpression(exprContext);
        list.add(new SqlParserUtil.ToTreeListItem(FunctionOperator.AT_TIME_ZONE, getPos()));
    }
    AddExpression2b(list, ExprContext.ACCEPT_SUB_QUERY)
}

/** text COLLATE name. */
void Collate(List<Object> list, ExprContext exprContext, Span s) :
{
    final SqlIdentifier name;
}
{
    <COLLATE> {
        checkNonQueryExpression(exprContext);
        list.add(new SqlParserUtil.ToTreeListItem(CollateOperator.INSTANCE, getPos()));
    }
    name = CollationName() { list.add(CollateOperator.operand(name)); }
}

SqlIdentifier CollationName() :
{
    final SqlIdentifier name;
}
{
    <DEFAULT_> { return new SqlIdentifier("default", getPos()); }
|
    LOOKAHEAD({ wordAhead("PG_CATALOG") && getToken(2).kind == DOT && getToken(3).kind == DEFAULT_ })
    SimpleIdentifier() <DOT> <DEFAULT_> { return new SqlIdentifier("default", getPos()); }
|
    name = CompoundIdentifier() { return name; }
}

/** A reserved word as the name of a column of a query. */
JAVACODE SqlIdentifier ReservedLabel() {
    final Token word = getNextToken();
    return new SqlIdentifier(word.image.toLowerCase(Locale.ROOT), getPos());
}

/** value ISNULL, value NOTNULL. */
void NullTest(List<Object> list, ExprContext exprContext, Span s) :
{
    final SqlOperator op;
}
{
    ( <ISNULL> { op = SqlStdOperatorTable.IS_NULL; } | <NOTNULL> { op = SqlStdOperatorTable.IS_NOT_NULL; } )
    {
        checkNonQueryExpression(exprContext);
        list.add(new SqlParserUtil.ToTreeListItem(op, getPos()));
    }
}

/** SEARCH {DEPTH | BREADTH} FIRST BY columns SET column. */
void SearchClause(RecursionTrace trace) :
{
    final boolean depth;
    final SqlNodeList columns;
    final SqlIdentifier order;
}
{
    <SEARCH> ( <DEPTH> { depth = true; } | <BREADTH> { depth = false; } ) <FIRST> <BY>
    columns = NameList()
    <SET> order = SimpleIdentifier() { trace.search(depth, columns, order); }
}

/** CYCLE columns SET mark [TO value DEFAULT value] USING path. */
void CycleClause(RecursionTrace trace) :
{
    final SqlNodeList columns;
    final SqlIdentifier mark;
    SqlNode found = null;
    SqlNode otherwise = null;
    final SqlIdentifier path;
}
{
    <CYCLE> columns = NameList()
    <SET> mark = SimpleIdentifier()
    [ <TO> found = Literal() <DEFAULT_> otherwise = Literal() ]
    <USING> path = SimpleIdentifier() { trace.cycle(columns, mark, found, otherwise, path); }
}

/** [NOT] [NFC | NFD | NFKC | NFKD] NORMALIZED behind IS. */
SqlPostfixOperator NormalForm() :
{
    boolean negated = false;
    String form = "NFC";
}
{
    [ <NOT> { negated = true; } ]
    [ LOOKAHEAD({ getToken(1).kind != NORMALIZED }) SimpleIdentifier() { form = getToken(0).image.toUpperCase(Locale.ROOT); } ]
    <NORMALIZED>
    { return new NormalFormTest(form, negated); }
}

/** [1, 2], [3, 4]: the elements of an array of arrays. */
SqlNodeList InnerArrays() :
{
    final List<SqlNode> arrays = new ArrayList<SqlNode>();
    SqlNode array;
}
{
    array = InnerArray() { arrays.add(array); }
    ( <COMMA> array = InnerArray() { arrays.add(array); } )*
    { return new SqlNodeList(arrays, SqlParserPos.sum(arrays)); }
}

SqlNode InnerArray() :
{
    final Span s;
    final SqlNodeList elements;
}
{
    <LBRACKET> { s = span(); }
    ( elements = InnerArrays() | elements = ExpressionCommaList(span(), ExprContext.ACCEPT_SUB_QUERY) )
    <RBRACKET>
    { return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(s.end(this), elements.getList()); }
}

/** FILTER (WHERE condition) and OVER behind an aggregate with a syntax of its own. */
SqlNode AggregatedRows(SqlNode call) :
{
    final SqlNode condition, window;
    final Span s;
}
{
    [
        <FILTER> { s = span(); } <LPAREN> <WHERE>
        condition = Expression(ExprContext.ACCEPT_SUB_QUERY)
        <RPAREN> { call = SqlStdOperatorTable.FILTER.createCall(s.end(this), call, condition); }
    ]
    [
        <OVER>
        ( window = SimpleIdentifier() | window = WindowSpecification() )
        { call = SqlStdOperatorTable.OVER.createCall(getPos(), call, window); }
    ]
    { return call; }
}

/** INTERVAL '1 day 2 hours'. */
SqlNode IntervalInWords() :
{
    final Span s;
    final String text;
}
{
    <INTERVAL> { s = span(); }
    text = SimpleStringLiteral()
    { return IntervalLiterals.of(s.end(this), text); }
}

/** What the brackets behind an array hold: a position; or first:last, which is a list of two, each with its default. */
SqlNode Subscript() :
{
    final Span s;
    SqlNode first = null;
    SqlNode last = null;
}
{
    { s = span(); }
    (
        <COLON> [ last = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
    |
        first = Expression(ExprContext.ACCEPT_SUB_QUERY)
        (
            <COLON> [ last = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
        |
            { return first; }
        )
    )
    { return ArraySlice.bounds(s.end(this), first, last); }
}

/** uuid '...', varchar(3) '...' and others: a cast of the text. */
SqlNode TypedText() :
{
    final Span s;
    final SqlTypeNameSpec type;
    final SqlNode text;
}
{
    type = TypeName() { s = Span.of(type.getParserPos()); }
    text = StringLiteral()
    {
        MomentTexts.check(s.end(this), type, text);
        return TypeNames.typed(s.end(this), type, text);
    }
}

/** A function that returns records, with its columns: [AS] [alias] (name type, ...). */
SqlNode RecordColumns(SqlNode table) :
{
    final Span s;
    SqlIdentifier alias = null;
    SqlIdentifier name;
    SqlDataTypeSpec type;
    final List<RecordColumns.Column> columns = new ArrayList<RecordColumns.Column>();
}
{
    { s = Span.of(table); }
    [ <AS> ]
    [ alias = SimpleIdentifier() ]
    <LPAREN>
    name = SimpleIdentifier() type = DataType() { columns.add(new RecordColumns.Column(name, type)); }
    ( <COMMA> name = SimpleIdentifier() type = DataType() { columns.add(new RecordColumns.Column(name, type)); } )*
    <RPAREN>
    { return RecordColumns.of(table, alias, columns, s.end(this)); }
}

/** INTERVAL, INTERVAL DAY TO SECOND, ... as the type of a column or cast. */
SqlTypeNameSpec IntervalTypeName() :
{
    final Span s;
    final SqlIntervalQualifier qualifier;
    final int digits;
}
{
    <INTERVAL> { s = span(); }
    (
        LOOKAHEAD(1) qualifier = IntervalQualifier()
        { return new IntervalTypeNameSpec(qualifier, s.end(this)); }
    |
        digits = PrecisionOpt()
        { return IntervalTypeNameSpec.plain(digits, s.end(this)); }
    )
}

/** PostgreSQL writes CURRENT_SCHEMA as a function, too. */
SqlNode CurrentSchemaCall() :
{
    final SqlIdentifier name;
}
{
    <CURRENT_SCHEMA> { name = new SqlIdentifier(unquotedIdentifier(), getPos()); } <LPAREN> <RPAREN>
    { return name; }
}

/** ORDER BY e USING operator. */
SqlNode OrderedUsing(SqlNode e) :
{
}
{
    <USING>
    (
        <LT> { return e; }
    |
        <GT> { return SqlStdOperatorTable.DESC.createCall(getPos(), e); }
    |
        ( <LE> | <GE> | <EQ> | <NE> | <NE2> )
        {
            throw ParseError.of("42809", ParseError.Place.of(getPos()),
                "the operator " + getToken(0).image + " orders nothing", "write USING < or USING >");
        }
    )
}

/** The number of rows of LIMIT, OFFSET or FETCH. */
SqlNode RowCount() :
{
    final SqlNode count;
}
{
    (
        LOOKAHEAD({ getToken(1).kind == MINUS && getToken(2).kind == UNSIGNED_INTEGER_LITERAL })
        count = UnsignedNumericLiteralOrParam()
    |
        count = Expression(ExprContext.ACCEPT_SUB_QUERY)
    )
    { return count; }
}

/** VARIADIC array. */
SqlNode VariadicArgument() :
{
    final Span s;
    final SqlNode array;
}
{
    SimpleIdentifier() { s = span(); }
    array = Expression(ExprContext.ACCEPT_SUB_QUERY)
    { return Variadic.INSTANCE.createCall(s.end(this), array); }
}

/** ROWS FROM (function, ...). */
SqlNode RowsFrom() :
{
    final Span s;
    final List<SqlNode> functions = new ArrayList<SqlNode>();
    SqlNode function;
}
{
    <ROWS> { s = span(); } <FROM> <LPAREN>
    function = TableRef() { functions.add(function); }
    ( <COMMA> function = TableRef() { functions.add(function); } )*
    <RPAREN>
    { return RowsFrom.of(s.end(this), functions); }
}

/** An expression that ends before IN. */
SqlNode ExpressionBeforeIn() :
{
    final List<Object> list = new ArrayList<Object>();
    final Span s = span();
    SqlOperator op;
    SqlNode subscript;
}
{
    AddExpression2b(list, ExprContext.ACCEPT_SUB_QUERY)
    (
        ColonCast(list, ExprContext.ACCEPT_SUB_QUERY, s)
    |
        FunctionOperation(list, ExprContext.ACCEPT_SUB_QUERY, s)
    |
        <LBRACKET> subscript = Subscript() <RBRACKET> {
            op = subscription(list, subscript);
            list.add(new SqlParserUtil.ToTreeListItem(op, getPos()));
            list.add(subscript);
        }
    |
        <CONCAT> { list.add(new SqlParserUtil.ToTreeListItem(FunctionOperator.JOINED, getPos())); }
        AddExpression2b(list, ExprContext.ACCEPT_SUB_QUERY)
    )*
    { return Chains.toTree(list); }
}
