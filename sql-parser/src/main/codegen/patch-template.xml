<?xml version="1.0" encoding="UTF-8"?>
<!--
  Copies Calcite's grammar template and changes what has no extension point. Each patch names its reason; one that
  finds nothing to replace stops the build, so that a new Calcite is looked at before it is used.
-->
<project name="patch-template" default="patch">
  <target name="patch">
    <macrodef name="change-template">
      <attribute name="why"/>
      <element name="change" implicit="true"/>
      <sequential>
        <echo level="verbose" message="@{why}"/>
        <replace file="${codegen.directory}/templates/Parser.jj" encoding="UTF-8" failOnNoReplacements="true">
          <change/>
        </replace>
      </sequential>
    </macrodef>
    <macrodef name="remove-from-template">
      <attribute name="why"/>
      <attribute name="pattern"/>
      <sequential>
        <local name="template"/>
        <loadfile property="template" srcFile="${codegen.directory}/templates/Parser.jj" encoding="UTF-8"/>
        <fail message="Nothing to remove: @{why}">
          <condition><not><matches string="${template}" pattern="@{pattern}" singleline="true"/></not></condition>
        </fail>
        <replaceregexp file="${codegen.directory}/templates/Parser.jj" encoding="UTF-8" flags="gs" match="@{pattern}" replace=""/>
      </sequential>
    </macrodef>
    <delete dir="${codegen.directory}"/>
    <mkdir dir="${codegen.directory}/templates"/>
    <copy file="${template.directory}/templates/Parser.jj" todir="${codegen.directory}/templates"/>
    <copy file="${template.directory}/default_config.fmpp" todir="${codegen.directory}"/>
    <copy file="${source.directory}/config.fmpp" todir="${codegen.directory}"/>
    <copy todir="${codegen.directory}/includes"><fileset dir="${source.directory}/includes"/></copy>
    <fixcrlf file="${codegen.directory}/templates/Parser.jj" eol="lf" encoding="UTF-8"/>


    <change-template why="Hand-written helpers of the grammar live in a base class.">
      <replacetoken><![CDATA[ extends SqlAbstractParserImpl]]></replacetoken>
      <replacevalue><![CDATA[ extends GrammarSupport]]></replacevalue>
    </change-template>

    <change-template why="Replaced by our own production of the same name.">
      <replacetoken><![CDATA[SqlNode SqlStmt() :]]></replacetoken>
      <replacevalue><![CDATA[SqlNode StockSqlStmt() :]]></replacevalue>
    </change-template>

    <change-template why="Replaced by our own production of the same name.">
      <replacetoken><![CDATA[void FetchClause(SqlNode[] offsetFetch) :]]></replacetoken>
      <replacevalue><![CDATA[void StockFetchClause(SqlNode[] offsetFetch) :]]></replacevalue>
    </change-template>

    <change-template why="Behind a unit in quotes stands a value, also where its column is called day or month.">
      <replacetoken><![CDATA[DATE '2008-09-08')".
    (
        LOOKAHEAD(2)]]></replacetoken>
      <replacevalue><![CDATA[DATE '2008-09-08')".
    (
        LOOKAHEAD(2, TimeUnit() <RPAREN>, { !(args.get(0) instanceof org.apache.calcite.sql.SqlCharStringLiteral) })]]></replacevalue>
    </change-template>

    <change-template why="Text from web pages and word processors has other blanks: no-break, narrow, wide ones, and those without width.">
      <replacetoken><![CDATA[SKIP :
{
    " "
]]></replacetoken>
      <replacevalue><![CDATA[SKIP :
{
    " "
|   < [ "\u00a0", "\u1680", "\u2000"-"\u200b", "\u2028", "\u2029", "\u202f", "\u205f", "\u2060", "\u3000", "\ufeff" ] >
]]></replacevalue>
    </change-template>

    <change-template why="CASE and NEXT VALUE may stand in ROW, where a star may stand too.">
      <replacetoken><![CDATA[LOOKAHEAD({ allowRowValueStar() })]]></replacetoken>
      <replacevalue><![CDATA[LOOKAHEAD({ allowRowValueStar() && getToken(1).kind == STAR })]]></replacevalue>
    </change-template>

    <change-template why="A subquery in parentheses is a value wherever an expression is one.">
      <replacetoken><![CDATA[ExprContext.ACCEPT_NON_QUERY)]]></replacetoken>
      <replacevalue><![CDATA[ExprContext.ACCEPT_SUB_QUERY)]]></replacevalue>
    </change-template>

    <change-template why="GRAPH_TABLE, JSON_TABLE and files are table factors; LATERAL may stand before any function.">
      <replacetoken><![CDATA[    (
        LOOKAHEAD(2)
        tableName = CompoundTableIdentifier() { s = span(); }
        (]]></replacetoken>
      <replacevalue><![CDATA[    (
        LOOKAHEAD( [ <LATERAL> ] <GRAPH_TABLE> <LPAREN> )
        [ <LATERAL> { lateral = true; } ]
        tableRef = GraphTable()
        [ LOOKAHEAD(2) tableRef = SystemTime(tableRef) ]
        tableRef = addLateral(tableRef, lateral)
    |
        LOOKAHEAD({ getToken(1).kind == ROWS && getToken(2).kind == FROM })
        tableRef = RowsFrom()
    |
        LOOKAHEAD({ tableFunctionAhead("XMLTABLE") })
        [ <LATERAL> ] tableRef = XmlTableReference()
    |
        LOOKAHEAD({ tableFunctionAhead("JSON_TABLE") })
        [ <LATERAL> ] tableRef = JsonTableReference()
    |
        LOOKAHEAD({ getToken(1).kind == QUOTED_STRING })
        tableRef = FileName()
    |
        LOOKAHEAD({ sessionValueAhead() })
        tableName = ContextVariable() [ LOOKAHEAD(2) <LPAREN> <RPAREN> ]
        { tableRef = valueAsTable(tableName); }
    |
        LOOKAHEAD({ lateralFunctionAhead() })
        <LATERAL> tableName = CompoundTableIdentifier()
        tableRef = ImplicitTableFunctionCallArgs(tableName)
    |
        LOOKAHEAD(2, { getToken(1).kind != UNNEST || getToken(2).kind != LPAREN })
        tableName = TableWithHeirs() { s = span(); }
        (]]></replacevalue>
    </change-template>

    <change-template why="Behind AS every word is a name, as in PostgreSQL.">
      <replacetoken><![CDATA[    e = SelectExpression()
    (
        [ <AS>]]></replacetoken>
      <replacevalue><![CDATA[    e = SelectExpression()
    (
        LOOKAHEAD({ reservedLabelAhead() })
        <AS> id = ReservedLabel()
        { list.add(SqlStdOperatorTable.AS.createCall(span().end(e), e, id)); }
    |
        [ <AS>]]></replacevalue>
    </change-template>

    <change-template why="No EXTEND clause, no MATCH_RECOGNIZE; FOR TIER before the alias.">
      <replacetoken><![CDATA[            [ tableRef = ExtendTable(tableRef) ]
            tableRef = Over(tableRef)
            [ tableRef = Snapshot(tableRef) ]
            [
              LOOKAHEAD(3)
              tableRef = MatchRecognize(tableRef)
            ]
]]></replacetoken>
      <replacevalue><![CDATA[            [ LOOKAHEAD(1) <STAR> ]
            tableRef = Over(tableRef)
            [ LOOKAHEAD(2) tableRef = SystemTime(tableRef) ]
            [ LOOKAHEAD(2) tableRef = TierRestriction(tableRef) ]
]]></replacevalue>
    </change-template>

    <change-template why="No MATCH_RECOGNIZE after a derived table.">
      <replacetoken><![CDATA[        tableRef = addLateral(tableRef, lateral)
        [
          LOOKAHEAD(3)
          tableRef = MatchRecognize(tableRef)
        ]
]]></replacetoken>
      <replacevalue><![CDATA[        tableRef = addLateral(tableRef, lateral)
]]></replacevalue>
    </change-template>

    <change-template why="A word that begins the next clause is no table alias; functions that return records have columns with types.">
      <replacetoken><![CDATA[    [
        [ <AS> ] alias = SimpleIdentifier()
        (
            columnAliasList = ParenthesizedSimpleIdentifierList()]]></replacetoken>
      <replacevalue><![CDATA[    [
        LOOKAHEAD({ getToken(1).kind == WITH && getToken(2).kind == ORDINALITY })
        <WITH> <ORDINALITY> { tableRef = numberedRows(tableRef, getPos()); }
    ]
    [
        LOOKAHEAD({ recordColumnsAhead() })
        tableRef = RecordColumns(tableRef)
    |
        LOOKAHEAD(2, { !tableClauseAhead() })
        [ <AS> ] alias = SimpleIdentifier()
        (
            columnAliasList = ParenthesizedSimpleIdentifierList()]]></replacevalue>
    </change-template>

    <change-template why="FOR TIER after the alias.">
      <replacetoken><![CDATA[    [ tableRef = Tablesample(tableRef) ]
    { return tableRef; }]]></replacetoken>
      <replacevalue><![CDATA[    [ LOOKAHEAD(2) tableRef = SystemTime(tableRef) ]
    [ LOOKAHEAD(2) tableRef = TierRestriction(tableRef) ]
    [ tableRef = Tablesample(tableRef) ]
    { return tableRef; }]]></replacevalue>
    </change-template>

    <change-template why="AS OF SYSTEM TIME behind all tables.">
      <replacetoken><![CDATA[        <FROM> fromClause = FromClause()
        ( where = Where()]]></replacetoken>
      <replacevalue><![CDATA[        <FROM> fromClause = TimedFromClause()
        ( where = Where()]]></replacevalue>
    </change-template>

    <change-template why="WHERE without FROM keeps or drops the one row.">
      <replacetoken><![CDATA[        E() {
            fromClause = null;
            where = null;
]]></replacetoken>
      <replacevalue><![CDATA[        ( where = Where() | { where = null; } ) {
            fromClause = null;
]]></replacevalue>
    </change-template>

    <change-template why="LIMIT takes an expression, and LIMIT NULL is LIMIT ALL.">
      <replacetoken><![CDATA[        offsetFetch[1] = UnsignedNumericLiteralOrParam()
    |
        <ALL>
    )]]></replacetoken>
      <replacevalue><![CDATA[        <ALL>
    |
        LOOKAHEAD({ getToken(1).kind == NULL && !"::".equals(getToken(2).image) }) <NULL>
    |
        offsetFetch[1] = RowCount()
    )]]></replacevalue>
    </change-template>

    <change-template why="A negative number of rows is an error of its own.">
      <replacetoken><![CDATA[        e = UnsignedNumericLiteral()
    |
        e = DynamicParam()
    )
    { return e; }]]></replacetoken>
      <replacevalue><![CDATA[        e = UnsignedNumericLiteral()
    |
        e = DynamicParam()
    |
        LOOKAHEAD({ numberedParameterAhead() }) e = SimpleIdentifier()
    |
        LOOKAHEAD({ getToken(0).kind == OFFSET && getToken(1).kind == MINUS
            && getToken(2).kind == UNSIGNED_INTEGER_LITERAL })
        <MINUS> e = UnsignedNumericLiteral() {
            throw ParseError.of("2201X", ParseError.Place.of(getPos()),
                "the number of rows to skip is negative: -" + e, "OFFSET takes 0 or more");
        }
    |
        LOOKAHEAD({ getToken(1).kind == MINUS && getToken(2).kind == UNSIGNED_INTEGER_LITERAL })
        <MINUS> e = UnsignedNumericLiteral() {
            throw ParseError.of("2201W", ParseError.Place.of(getPos()),
                "the number of rows is negative: -" + e, "LIMIT and FETCH take 0 or more");
        }
    )
    { return e; }]]></replacevalue>
    </change-template>

    <change-template why="Frames that count groups of peers: a variable for them.">
      <replacetoken><![CDATA[    final SqlNode lowerBound, upperBound;
]]></replacetoken>
      <replacevalue><![CDATA[    final SqlNode lowerBound, upperBound;
    boolean groups = false;
]]></replacevalue>
    </change-template>

    <change-template why="Frames that count groups of peers: the keyword.">
      <replacetoken><![CDATA[            <RANGE> { isRows = SqlLiteral.createBoolean(false, getPos()); }
]]></replacetoken>
      <replacevalue><![CDATA[            <RANGE> { isRows = SqlLiteral.createBoolean(false, getPos()); }
        |
            <GROUPS> { isRows = SqlLiteral.createBoolean(true, getPos()); groups = true; }
]]></replacevalue>
    </change-template>

    <change-template why="Frames that count groups of peers: the node.">
      <replacetoken><![CDATA[        return SqlWindow.create(null, id, partitionList, orderList,
            isRows, lowerBound, upperBound, allowPartial, exclude, s.end(this));
]]></replacetoken>
      <replacevalue><![CDATA[        final SqlWindow window = SqlWindow.create(null, id, partitionList, orderList,
            isRows, lowerBound, upperBound, allowPartial, exclude, s.end(this));
        return groups ? new GroupsWindow(window) : window;
]]></replacevalue>
    </change-template>

    <change-template why="The arguments of a function in FROM may be lists and options.">
      <replacetoken><![CDATA[        AddArg0(tableFuncArgs, ExprContext.ACCEPT_CURSOR)
        (
            <COMMA> {
                // a comma-list can't appear where only a query is expected
                checkNonQueryExpression(ExprContext.ACCEPT_CURSOR);
            }
            AddArg(tableFuncArgs, ExprContext.ACCEPT_CURSOR)
        )*
]]></replacetoken>
      <replacevalue><![CDATA[        (
            LOOKAHEAD({ optionAhead() }) AddOptionArgument(tableFuncArgs)
        |
            AddArg0(tableFuncArgs, ExprContext.ACCEPT_CURSOR)
        )
        (
            <COMMA>
            (
                LOOKAHEAD({ optionAhead() }) AddOptionArgument(tableFuncArgs)
            |
                AddArg(tableFuncArgs, ExprContext.ACCEPT_CURSOR)
            )
        )*
]]></replacevalue>
    </change-template>

    <change-template why="STREAM is a name.">
      <replacetoken><![CDATA[    (
        <STREAM> {
            keywords.add(SqlSelectKeyword.STREAM.symbol(getPos()));
        }
    )?
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="MEASURE is a name.">
      <replacetoken><![CDATA[            [ <MEASURE> {
                    e = SqlInternalOperators.MEASURE.createCall(
                        e.getParserPosition(), e);
                }
            ]
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="VALUE is a name, no synonym of VALUES.">
      <replacetoken><![CDATA[    |
        <VALUE>
        {
            s = span();
            if (!this.conformance.isValueAllowed()) {
                throw SqlUtil.newContextException(getPos(), RESOURCE.valueNotAllowed());
            }
        }
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="VALUES begins a query only before a row; TABLE t and FROM t are SELECT * FROM t.">
      <replacetoken><![CDATA[    e = TableConstructor() { return e; }
|
    e = ExplicitTable(getPos()) { return e; }]]></replacetoken>
      <replacevalue><![CDATA[    LOOKAHEAD({ getToken(1).kind == VALUES && rowAhead(2) })
    e = TableConstructor() { return e; }
|
    LOOKAHEAD({ getToken(1).kind == FROM })
    e = FromFirst() { return e; }
|
    e = ExplicitTable(getPos()) { return wholeTable(e); }]]></replacevalue>
    </change-template>

    <change-template why="ROLLUP and CUBE are names unless a parenthesis follows.">
      <replacetoken><![CDATA[|   <ROLLUP> { s = span(); }]]></replacetoken>
      <replacevalue><![CDATA[|   LOOKAHEAD(2) <ROLLUP> { s = span(); }]]></replacevalue>
    </change-template>

    <change-template why="ROLLUP and CUBE are names unless a parenthesis follows.">
      <replacetoken><![CDATA[|   <CUBE> { s = span(); }]]></replacetoken>
      <replacevalue><![CDATA[|   LOOKAHEAD(2) <CUBE> { s = span(); }]]></replacevalue>
    </change-template>

    <change-template why="Words that begin a part of a window are not its base.">
      <replacetoken><![CDATA[    <LPAREN> { s = span(); }
    (
        id = SimpleIdentifier()
    |   { id = null; }
    )
    (
        <PARTITION> { s1 = span(); }]]></replacetoken>
      <replacevalue><![CDATA[    <LPAREN> { s = span(); }
    (
        LOOKAHEAD(1, { !windowPartAhead() })
        id = SimpleIdentifier()
    |   { id = null; }
    )
    (
        <PARTITION> { s1 = span(); }]]></replacevalue>
    </change-template>

    <change-template why="EXISTS is a name unless a parenthesis follows.">
      <replacetoken><![CDATA[|   <EXISTS> { return SqlStdOperatorTable.EXISTS; }]]></replacetoken>
      <replacevalue><![CDATA[|   LOOKAHEAD(1, { getToken(2).kind == LPAREN }) <EXISTS> { return SqlStdOperatorTable.EXISTS; }]]></replacevalue>
    </change-template>

    <change-template why="Columns skip the search through all kinds of expressions. ROW before a parenthesis is a row, no function.">
      <replacetoken><![CDATA[    LOOKAHEAD(2)
    e = AtomicRowExpression()
    {
        checkNonQueryExpression(exprContext);]]></replacetoken>
      <replacevalue><![CDATA[    LOOKAHEAD({ columnAhead() })
    e = ExpressionName()
    {
        checkNonQueryExpression(exprContext);
        return e;
    }
|
    LOOKAHEAD(2, { getToken(1).kind != ROW || getToken(2).kind != LPAREN })
    e = AtomicRowExpression()
    {
        checkNonQueryExpression(exprContext);]]></replacevalue>
    </change-template>

    <change-template why="(a - b) DAY is an interval; after any other parenthesis a unit is an alias.">
      <replacetoken><![CDATA[    list1 = ParenthesizedQueryOrCommaList(exprContext) {
        try {
            if (rowSpan != null) {]]></replacetoken>
      <replacevalue><![CDATA[    list1 = ParenthesizedQueryOrCommaList(exprContext) {
        differenceParsed = list1.size() == 1 && list1.get(0).getKind() == SqlKind.MINUS;
        try {
            if (rowSpan != null) {]]></replacevalue>
    </change-template>

    <change-template why="(a - b) DAY is an interval; after any other parenthesis a unit is an alias.">
      <replacetoken><![CDATA[    [
        LOOKAHEAD(2)
        /* TODO:]]></replacetoken>
      <replacevalue><![CDATA[    [
        LOOKAHEAD(2, { differenceParsed })
        /* TODO:]]></replacevalue>
    </change-template>

    <change-template why="NEXT VALUE FOR before names; vector literals; an INTERVAL needs its unit.">
      <replacetoken><![CDATA[    (
        LOOKAHEAD(2)
        e = LiteralOrIntervalExpression()
    |
        e = DynamicParam()
    |
        LOOKAHEAD(2)
        e = BuiltinFunctionCall()]]></replacetoken>
      <replacevalue><![CDATA[    (
        LOOKAHEAD( ( <NEXT> | <CURRENT> ) <VALUE> <FOR> )
        e = SequenceExpression()
    |
        LOOKAHEAD(2)
        e = VectorLiteral()
    |
        LOOKAHEAD({ intervalTextAhead() })
        e = IntervalInWords()
    |
        LOOKAHEAD({ typedTextAhead() })
        e = TypedText()
    |
        LOOKAHEAD({ xmlCallAhead() })
        e = XmlCall()
    |
        LOOKAHEAD(4)
        e = LiteralOrIntervalExpression()
    |
        e = ExpressionParameter()
    |
        LOOKAHEAD(2)
        e = BuiltinFunctionCall()]]></replacevalue>
    </change-template>

    <change-template why="The caller may replace a name in an expression, as a routine does its variables.">
      <replacetoken><![CDATA[        e = ContextVariable()
    |
        e = CompoundIdentifier()]]></replacetoken>
      <replacevalue><![CDATA[        e = ContextVariable()
    |
        e = ExpressionName()]]></replacevalue>
    </change-template>

    <change-template why="SPECIFIC is a name.">
      <replacetoken><![CDATA[LOOKAHEAD( [<SPECIFIC>] FunctionName() <LPAREN>)]]></replacetoken>
      <replacevalue><![CDATA[LOOKAHEAD( FunctionName() <LPAREN>)]]></replacevalue>
    </change-template>

    <change-template why="SPECIFIC is a name.">
      <replacetoken><![CDATA[    (
        <SPECIFIC> {
            funcType = SqlFunctionCategory.USER_DEFINED_SPECIFIC_FUNCTION;
        }
    |
        { funcType = SqlFunctionCategory.USER_DEFINED_FUNCTION; }
    )
    qualifiedName = FunctionName() {]]></replacetoken>
      <replacevalue><![CDATA[    { funcType = SqlFunctionCategory.USER_DEFINED_FUNCTION; }
    qualifiedName = FunctionName() {]]></replacevalue>
    </change-template>

    <change-template why="SPECIFIC is a name.">
      <replacetoken><![CDATA[    [
        <SPECIFIC>
        {
            funcType = SqlFunctionCategory.USER_DEFINED_TABLE_SPECIFIC_FUNCTION;
        }
    ]
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="UNKNOWN is a name, but for IS UNKNOWN.">
      <replacetoken><![CDATA[|
    <UNKNOWN> { return SqlLiteral.createUnknown(getPos()); }
|
    <NULL> { return SqlLiteral]]></replacetoken>
      <replacevalue><![CDATA[|
    <NULL> { return SqlLiteral]]></replacevalue>
    </change-template>

    <change-template why="|| binds less tightly than + and -, as in PostgreSQL.">
      <replacetoken><![CDATA[|   <CONCAT> { return SqlStdOperatorTable.CONCAT; }]]></replacetoken>
      <replacevalue><![CDATA[|   <CONCAT> { return FunctionOperator.JOINED; }]]></replacevalue>
    </change-template>

    <change-template why="^ is the power, as in PostgreSQL; # is the exclusive or.">
      <replacetoken><![CDATA[|   <CARET> { return SqlStdOperatorTable.BITXOR_OPERATOR; }]]></replacetoken>
      <replacevalue><![CDATA[|   <CARET> { return FunctionOperator.POWER; }]]></replacevalue>
    </change-template>

    <change-template why="ORDER BY after an argument that is no query belongs to the call; no argument is a partitioned table.">
      <replacetoken><![CDATA[    e = OrderedQueryOrExpr(exprContext)
    e = PartitionedByAndOrderBy(e)
]]></replacetoken>
      <replacevalue><![CDATA[    e = QueryOrExpr(exprContext) { if (e.isA(SqlKind.QUERY)) e = OrderByLimitOpt(e); }
]]></replacevalue>
    </change-template>

    <change-template why="ORDER BY within the arguments of any aggregate.">
      <replacetoken><![CDATA[        AddArg(list, exprContext)
    )*
    <RPAREN>
    {
        return list;
    }]]></replacetoken>
      <replacevalue><![CDATA[        AddArg(list, exprContext)
    )*
    [ order = OrderBy(true) { list.add(order); } ]
    <RPAREN>
    {
        return list;
    }]]></replacevalue>
    </change-template>

    <change-template why="ORDER BY within the arguments of any aggregate.">
      <replacetoken><![CDATA[    final SqlLiteral qualifier;
    final List<SqlNode> list = new ArrayList<SqlNode>();
}]]></replacetoken>
      <replacevalue><![CDATA[    final SqlLiteral qualifier;
    final SqlNodeList order;
    final List<SqlNode> list = new ArrayList<SqlNode>();
}]]></replacevalue>
    </change-template>

    <change-template why="FILTER and OVER behind JSON_OBJECTAGG.">
      <replacetoken><![CDATA[        node = JsonObjectAggFunctionCall() { return node; }]]></replacetoken>
      <replacevalue><![CDATA[        node = JsonObjectAggFunctionCall() { return AggregatedRows(node); }]]></replacevalue>
    </change-template>

    <change-template why="FILTER and OVER behind JSON_ARRAYAGG.">
      <replacetoken><![CDATA[        node = JsonArrayAggFunctionCall() { return node; }]]></replacetoken>
      <replacevalue><![CDATA[        node = JsonArrayAggFunctionCall() { return AggregatedRows(node); }]]></replacevalue>
    </change-template>

    <change-template why="The functions of MATCH_RECOGNIZE are names.">
      <replacetoken><![CDATA[        node = MatchRecognizeFunctionCall() { return node; }
    |
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="MINUS is a name; EXCEPT is the set operator.">
      <replacetoken><![CDATA[        (
            <EXCEPT>
        |
            <SET_MINUS> {
                if (!this.conformance.isMinusAllowed()) {
                    throw SqlUtil.newContextException(getPos(), RESOURCE.minusNotAllowed());
                }
            }
        )
]]></replacetoken>
      <replacevalue><![CDATA[        <EXCEPT>
]]></replacevalue>
    </change-template>

    <change-template why="Period predicates other than OVERLAPS are names.">
      <replacetoken><![CDATA[|   <CONTAINS> { return SqlStdOperatorTable.CONTAINS; }
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="The precedence of the bitwise AND depends on the dialect.">
      <replacetoken><![CDATA[return SqlStdOperatorTable.BITAND_OPERATOR;]]></replacetoken>
      <replacevalue><![CDATA[return io.phenixdb.parser.expression.BitwiseAnd.operator();]]></replacevalue>
    </change-template>
    <change-template why="Period predicates other than OVERLAPS are names.">
      <replacetoken><![CDATA[|   <EQUALS> { return SqlStdOperatorTable.PERIOD_EQUALS; }
|   <AMPERSAND> {]]></replacetoken>
      <replacevalue><![CDATA[|   <AMPERSAND> {]]></replacevalue>
    </change-template>

    <change-template why="Period predicates other than OVERLAPS are names.">
      <replacetoken><![CDATA[|   <PRECEDES> { return SqlStdOperatorTable.PRECEDES; }
|   <SUCCEEDS> { return SqlStdOperatorTable.SUCCEEDS; }
|   LOOKAHEAD(2) <IMMEDIATELY> <PRECEDES> { return SqlStdOperatorTable.IMMEDIATELY_PRECEDES; }
|   <IMMEDIATELY> <SUCCEEDS> { return SqlStdOperatorTable.IMMEDIATELY_SUCCEEDS; }
|   op = BinaryMultisetOperator() { return op; }]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="a[2:3] is a part of an array.">
      <replacetoken><![CDATA[                | { itemOp = SqlStdOperatorTable.ITEM; } e = Expression(ExprContext.ACCEPT_SUB_QUERY)
]]></replacetoken>
      <replacevalue><![CDATA[                | e = Subscript() { itemOp = subscription(list, e); }
]]></replacevalue>
    </change-template>

    <change-template why="CAST completes the dimension of a vector literal.">
      <replacetoken><![CDATA[        [ <FORMAT> format = StringLiteral() { args.add(format); } ]
        <RPAREN> {
            return f.createCall(s.end(this), args);]]></replacetoken>
      <replacevalue><![CDATA[        [ <FORMAT> format = StringLiteral() { args.add(format); } ]
        <RPAREN> {
            return VectorLiterals.cast(f, s.end(this), args);]]></replacevalue>
    </change-template>

    <change-template why="JDBC functions are looked up in upper case.">
      <replacetoken><![CDATA[        return new SqlJdbcFunctionCall(name).createCall]]></replacetoken>
      <replacevalue><![CDATA[        return new SqlJdbcFunctionCall(name.toUpperCase(Locale.ROOT)).createCall]]></replacevalue>
    </change-template>

    <change-template why="A CASE in the operand of another is not copied.">
      <replacetoken><![CDATA[return SqlCase.createSwitched(]]></replacetoken>
      <replacevalue><![CDATA[return SimpleCase.of(]]></replacevalue>
    </change-template>

    <change-template why="Long chains become balanced trees.">
      <replacetoken><![CDATA[SqlParserUtil.toTree(list)]]></replacetoken>
      <replacevalue><![CDATA[Chains.toTree(list)]]></replacevalue>
    </change-template>

    <change-template why="In FROM, a set operation of queries in parentheses may have an order and a limit.">
      <replacetoken><![CDATA[        ( AddSetOpQuery(list, exprContext) )*
        { return Chains.toTree(list); }
    )]]></replacetoken>
      <replacevalue><![CDATA[        ( AddSetOpQuery(list, exprContext) )*
        {
            e = Chains.toTree(list);
            return e.isA(SqlKind.QUERY) ? OrderByLimitOpt(e) : e;
        }
    )]]></replacevalue>
    </change-template>

    <change-template why="COLLATION_ID swallows a.b$c and makes the lexer quadratic.">
      <replacetoken><![CDATA[    < COLLATION_ID:
    (<LETTER>|<DIGIT>)+ (<LETTER>|<DIGIT>|":"|"."|"-"|"_")*
    "$"
    (<LETTER>|"_")+
    ("$" (<LETTER>|<DIGIT>|"_")+)?
    >
|
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="COLLATION_ID swallows a.b$c and makes the lexer quadratic.">
      <replacetoken><![CDATA[<COLLATE> <COLLATION_ID>]]></replacetoken>
      <replacevalue><![CDATA[<COLLATE> <IDENTIFIER>]]></replacevalue>
    </change-template>

    <change-template why="A span that grows with each WHEN makes long CASEs quadratic.">
      <replacetoken><![CDATA[        <WHEN> { whenSpan.add(this); }
        e = ExpressionCommaList(s, ExprContext.ACCEPT_SUB_QUERY) {]]></replacetoken>
      <replacevalue><![CDATA[        <WHEN> { whenSpan.add(this); }
        e = ExpressionCommaList(span(), ExprContext.ACCEPT_SUB_QUERY) {]]></replacevalue>
    </change-template>

    <change-template why="One look at a table spares hundreds of comparisons for each token that is no name.">
      <replacetoken><![CDATA[        id = NonReservedKeyWord() {
            pos = getPos();]]></replacetoken>
      <replacevalue><![CDATA[        LOOKAHEAD({ nonReservedWordAhead() })
        id = NonReservedKeyWord() {
            pos = getPos();]]></replacevalue>
    </change-template>

    <change-template why="ASOF JOIN without its conditions is refused here.">
      <replacetoken><![CDATA[        <USING> { using = JoinConditionType.USING.symbol(getPos()); }
        list =]]></replacetoken>
      <replacevalue><![CDATA[        <USING> { using = JoinConditionType.USING.symbol(getPos()); requireNoAsof(joinType); }
        list =]]></replacevalue>
    </change-template>

    <change-template why="ASOF JOIN without its conditions is refused here.">
      <replacetoken><![CDATA[    |
        {
            return new SqlJoin(joinType.getParserPosition(),
                e,
                natural,
                joinType,
                e2,
                JoinConditionType.NONE.symbol(joinType.getParserPosition()),
                null);
        }]]></replacetoken>
      <replacevalue><![CDATA[    |
        {
            requireNoAsof(joinType);
            return unconditional(e, natural, joinType, e2);
        }]]></replacevalue>
    </change-template>

    <change-template why="Two slashes are no comment.">
      <replacetoken><![CDATA[("//"|"--")(~]]></replacetoken>
      <replacevalue><![CDATA[("--")(~]]></replacevalue>
    </change-template>

    <change-template why="INT[] is an array type.">
      <replacetoken><![CDATA[    (
        typeName = CollectionsTypeName(typeName)
    )*
    {
        return new SqlDataTypeSpec(typeName]]></replacetoken>
      <replacevalue><![CDATA[    (
        LOOKAHEAD(1)
        typeName = CollectionsTypeName(typeName)
    |
        LOOKAHEAD({ arrayBracketsAhead() })
        <LBRACKET> [ <UNSIGNED_INTEGER_LITERAL> ] <RBRACKET> {
            typeName = new SqlCollectionTypeNameSpec(typeName, SqlTypeName.ARRAY, getPos());
        }
    )*
    {
        return new SqlDataTypeSpec(typeName]]></replacevalue>
    </change-template>

    <change-template why="No lambda expressions: -> is an operator of JSON.">
      <replacetoken><![CDATA[    |
        LOOKAHEAD((SimpleIdentifierOrList() | <LPAREN> <RPAREN>) <LAMBDA>)
        e = LambdaExpression()
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="SELECT DISTINCT ON.">
      <replacetoken><![CDATA[    final Span s;
}
{
    <SELECT> { s = span(); }]]></replacetoken>
      <replacevalue><![CDATA[    final Span s;
    SqlNodeList distinctOn = null;
}
{
    <SELECT> { s = span(); }]]></replacevalue>
    </change-template>

    <change-template why="SELECT DISTINCT ON.">
      <replacetoken><![CDATA[    (
        keyword = AllOrDistinct() { keywords.add(keyword); }
    )?
    {
        keywordList]]></replacetoken>
      <replacevalue><![CDATA[    (
        LOOKAHEAD({ getToken(1).kind == DISTINCT && getToken(2).kind == ON })
        <DISTINCT> <ON> distinctOn = ParenthesizedQueryOrCommaList(ExprContext.ACCEPT_SUB_QUERY)
    |
        keyword = AllOrDistinct() { keywords.add(keyword); }
    )?
    {
        keywordList]]></replacevalue>
    </change-template>

    <change-template why="SELECT DISTINCT ON.">
      <replacetoken><![CDATA[fromClause, where, groupBy, having, windowDecls, qualify,
            null, null, null, new]]></replacetoken>
      <replacevalue><![CDATA[fromClause, where, groupBy, having, windowDecls,
            DistinctOn.qualified(distinctOn, qualify),
            null, null, null, new]]></replacevalue>
    </change-template>

    <change-template why="WITH t AS [NOT] MATERIALIZED.">
      <replacetoken><![CDATA[    <AS>
    definition = ParenthesizedExpression(ExprContext.ACCEPT_QUERY)]]></replacetoken>
      <replacevalue><![CDATA[    <AS>
    { final boolean materialized = getToken(1).kind == MATERIALIZED; }
    [ LOOKAHEAD(1) [ <NOT> ] <MATERIALIZED> ]
    (
        LOOKAHEAD({ modificationAhead(2) })
        <LPAREN> definition = ModificationStatement() <RPAREN> { modificationsInWith.add(definition); }
    |
        definition = ParenthesizedExpression(ExprContext.ACCEPT_QUERY)
    )]]></replacevalue>
    </change-template>

    <change-template why="A subquery may lock its rows.">
      <replacetoken><![CDATA[    e = ExprOrJoinOrOrderedQuery(exprContext)
    <RPAREN>]]></replacetoken>
      <replacevalue><![CDATA[    e = ExprOrJoinOrOrderedQuery(exprContext)
    e = LockingClauses(e)
    <RPAREN>]]></replacevalue>
    </change-template>

    <change-template why="A subquery may lock its rows.">
      <replacetoken><![CDATA[e = OrderedQueryOrExpr(firstExprContext) { list.add(e); }]]></replacetoken>
      <replacevalue><![CDATA[e = OrderedQueryOrExpr(firstExprContext) e = LockingClauses(e) { list.add(e); }]]></replacevalue>
    </change-template>

    <change-template why="Dumps hold millions of rows of literals, which need not pass the grammar of expressions.">
      <replacetoken><![CDATA[        // TODO jvs 8-Feb-2004: extra parentheses are accepted here as a hack]]></replacetoken>
      <replacevalue><![CDATA[        LOOKAHEAD({ getToken(1).kind == LPAREN && literalItemAhead(2) })
        valueList = RowBeginningWithLiteral() { s = Span.of(); }
    |
        // Extra parentheses are accepted here as a hack]]></replacevalue>
    </change-template>

    <change-template why="GROUP BY ALL: by every item of the select list that is no aggregate.">
      <replacetoken><![CDATA[    |   <ALL> { distinct = false; }
    |   { distinct = false; }
    )
    list = GroupingElementList() {]]></replacetoken>
      <replacevalue><![CDATA[    |   LOOKAHEAD({ allAloneAhead() }) <ALL> { return SqlNodeList.of(new AllItems(getPos())); }
    |   <ALL> { distinct = false; }
    |   { distinct = false; }
    )
    list = GroupingElementList() {]]></replacevalue>
    </change-template>

    <change-template why="ORDER BY ALL: by every item of the select list.">
      <replacetoken><![CDATA[    e = Expression(ExprContext.ACCEPT_SUB_QUERY)
    (
        [ <AS>]]></replacetoken>
      <replacevalue><![CDATA[    ( <ALL> { e = new AllItems(getPos()); } | e = Expression(ExprContext.ACCEPT_SUB_QUERY) )
    (
        [ <AS>]]></replacevalue>
    </change-template>

    <change-template why="A join without its condition yet takes those behind it: a JOIN b JOIN c ON .. ON ..">
      <replacetoken><![CDATA[    e2 = TableRef1(ExprContext.ACCEPT_QUERY_OR_JOIN)
    (
        [ <MATCH_CONDITION>]]></replacetoken>
      <replacevalue><![CDATA[    e2 = TableRef1(ExprContext.ACCEPT_QUERY_OR_JOIN) { conditionDue = needsCondition(natural, joinType); }
    (
        LOOKAHEAD({ conditionDue && joinAhead() })
        e2 = JoinTable(e2) { conditionDue = true; }
    )*
    (
        LOOKAHEAD({ !conditionDue })
        { return unconditional(e, natural, joinType, e2); }
    |
        [ <MATCH_CONDITION>]]></replacevalue>
    </change-template>

    <change-template why="JOIN ... USING (columns) AS alias names the merged columns.">
      <replacetoken><![CDATA[        list = ParenthesizedSimpleIdentifierList() {
            return new SqlJoin(joinType.getParserPosition(),
                e,
                natural,
                joinType,
                e2,
                using,
                new SqlNodeList(list, Span.of(using).end(this)));
        }]]></replacetoken>
      <replacevalue><![CDATA[        list = ParenthesizedSimpleIdentifierList() {
            e2 = new SqlJoin(joinType.getParserPosition(),
                e,
                natural,
                joinType,
                e2,
                using,
                new SqlNodeList(list, Span.of(using).end(this)));
        }
        [ LOOKAHEAD({ getToken(1).kind == AS && getToken(2).kind != OF }) <AS> alias = SimpleIdentifier() { e2 = MergedAlias.INSTANCE.createCall(getPos(), e2, alias); } ]
        { return e2; }]]></replacevalue>
    </change-template>

    <change-template why="JOIN ... USING (columns) AS alias names the merged columns.">
      <replacetoken><![CDATA[    SqlNode e2, condition, matchCondition = null;]]></replacetoken>
      <replacevalue><![CDATA[    SqlNode e2, condition, matchCondition = null;
    final SqlIdentifier alias;]]></replacevalue>
    </change-template>

    <change-template why="An alias of a join in parentheses hides the names inside.">
      <replacetoken><![CDATA[            // Standard SQL (and Postgres) allow applying "AS alias" to a JOIN,
            // e.g. "FROM (a CROSS JOIN b) AS c". The new alias obscures the
            // internal aliases, and columns cannot be referenced if they are
            // not unique. TODO: Support this behavior; see
            // [CALCITE-5168] Allow AS after parenthesized JOIN
            checkNotJoin(tableRef);]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="JOIN ... USING (columns) AS alias may stand in parentheses.">
      <replacetoken><![CDATA[        exprContext.throwIfNotCompatible(e);
        return e;]]></replacetoken>
      <replacevalue><![CDATA[        exprContext.throwIfNotCompatible(MergedAlias.join(e));
        return e;]]></replacevalue>
    </change-template>

    <change-template why="SELECT ... INTO table.">
      <replacetoken><![CDATA[    { by = null; }
</#if>
]]></replacetoken>
      <replacevalue><![CDATA[    { by = null; }
</#if>
    [ LOOKAHEAD({ getToken(1).kind == INTO }) <INTO> selectInto = IntoTable(s.pos()) ]
]]></replacevalue>
    </change-template>

    <change-template why="ORDER BY ... USING an operator.">
      <replacetoken><![CDATA[            e = SqlStdOperatorTable.DESC.createCall(getPos(), e);
        }
    )?]]></replacetoken>
      <replacevalue><![CDATA[            e = SqlStdOperatorTable.DESC.createCall(getPos(), e);
        }
    |   e = OrderedUsing(e)
    )?]]></replacevalue>
    </change-template>

    <change-template why="Moments may be written shorter: 2026-01-31 10:00.">
      <replacetoken><![CDATA[createUnknown("DATE", p,]]></replacetoken>
      <replacevalue><![CDATA[createUnknown("DATE", MomentTexts.completed(p),]]></replacevalue>
    </change-template>

    <change-template why="Moments may be written shorter: 2026-01-31 10:00.">
      <replacetoken><![CDATA[createUnknown("TIME", p,]]></replacetoken>
      <replacevalue><![CDATA[createUnknown("TIME", MomentTexts.completed(p),]]></replacevalue>
    </change-template>

    <change-template why="Moments may be written shorter: 2026-01-31 10:00.">
      <replacetoken><![CDATA[createUnknown("TIMESTAMP", p,]]></replacetoken>
      <replacevalue><![CDATA[createUnknown("TIMESTAMP", MomentTexts.timestamp(p),]]></replacevalue>
    </change-template>

    <change-template why="An interval with a qualifier may have other fields, as in PostgreSQL.">
      <replacetoken><![CDATA[SqlParserUtil.parseIntervalLiteral(]]></replacetoken>
      <replacevalue><![CDATA[IntervalLiterals.qualified(]]></replacevalue>
    </change-template>

    <change-template why="DATE_TRUNC takes a time zone as its third argument.">
      <replacetoken><![CDATA[    <RPAREN> {
        return SqlLibraryOperators.DATE_TRUNC.createCall(]]></replacetoken>
      <replacevalue><![CDATA[    [ <COMMA> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY) ]
    <RPAREN> {
        return SqlLibraryOperators.DATE_TRUNC.createCall(]]></replacevalue>
    </change-template>

    <change-template why="Names that stand for a type of ours.">
      <replacetoken><![CDATA[        typeName = CompoundIdentifier() {
            typeNameSpec = new SqlUserDefinedTypeNameSpec(typeName, s.end(this));
        }]]></replacetoken>
      <replacevalue><![CDATA[        typeNameSpec = NamedType()]]></replacevalue>
    </change-template>


    <change-template why="Signs that stand for functions.">
      <replacetoken><![CDATA[SqlPrefixOperator PrefixRowOperator() :
{}
{
    <PLUS>]]></replacetoken>
      <replacevalue><![CDATA[SqlPrefixOperator PrefixRowOperator() :
{}
{
    <TILDE> { return PrefixFunction.BIT_NOT; }
|   <VERTICAL_BAR> <SLASH> { return PrefixFunction.SQUARE_ROOT; }
|   <CONCAT> <SLASH> { return PrefixFunction.CUBE_ROOT; }
|   <AT_SIGN> { return PrefixFunction.ABSOLUTE; }
|   <NEGATE> <NEGATE> { return PrefixFunction.QUERY_NOT; }
|   <PLUS>]]></replacevalue>
    </change-template>

    <change-template why="LIKE ANY and its kin.">
      <replacetoken><![CDATA[                list2 = Expression2(ExprContext.ACCEPT_SUB_QUERY) {
                    list.add(new SqlParserUtil.ToTreeListItem(op, s.pos()));
                    list.addAll(list2);
                }
]]></replacetoken>
      <replacevalue><![CDATA[                (
                    ( <ANY> | <SOME> | <ALL> ) { op = QuantifiedPattern.of(op, getToken(0).kind == ALL); }
                    nodeList = ParenthesizedQueryOrCommaList(ExprContext.ACCEPT_NONCURSOR) {
                        list.add(new SqlParserUtil.ToTreeListItem(op, s.pos()));
                        list.add(nodeList);
                    }
                |
                    list2 = Expression2(ExprContext.ACCEPT_SUB_QUERY) {
                        list.add(new SqlParserUtil.ToTreeListItem(op, s.pos()));
                        list.addAll(list2);
                    }
                )
]]></replacevalue>
    </change-template>

    <change-template why="ARRAY[[1, 2], [3, 4]].">
      <replacetoken><![CDATA[            args = ExpressionCommaList(s, ExprContext.ACCEPT_SUB_QUERY)
        |
            { args = SqlNodeList.EMPTY; }
        )
        <RBRACKET>
        {
            return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR]]></replacetoken>
      <replacevalue><![CDATA[            args = InnerArrays()
        |
            args = ExpressionCommaList(s, ExprContext.ACCEPT_SUB_QUERY)
        |
            { args = SqlNodeList.EMPTY; }
        )
        <RBRACKET>
        {
            return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR]]></replacevalue>
    </change-template>

    <change-template why="Texts with escapes are texts as all others.">
      <replacetoken><![CDATA[            unicodeEscapeChar = BACKSLASH;
            charSet = "UTF16";
]]></replacetoken>
      <replacevalue><![CDATA[            unicodeEscapeChar = BACKSLASH;
]]></replacevalue>
    </change-template>

    <change-template why="Texts with escapes are texts as all others.">
      <replacetoken><![CDATA[return SqlLiteral.createCharString(p, "UTF16", getPos());]]></replacetoken>
      <replacevalue><![CDATA[return SqlLiteral.createCharString(p, getPos());]]></replacevalue>
    </change-template>

    <change-template why="Unicode escapes have four or six digits, and surrogates come in pairs.">
      <replacetoken><![CDATA[lit.unescapeUnicode(unicodeEscapeChar)]]></replacetoken>
      <replacevalue><![CDATA[EscapedLiterals.unicode(lit, unicodeEscapeChar)]]></replacevalue>
    </change-template>

    <change-template why="Unicode escapes have four or six digits, and surrogates come in pairs.">
      <replacetoken><![CDATA[((SqlLiteral) rands[i]).unescapeUnicode(]]></replacetoken>
      <replacevalue><![CDATA[EscapedLiterals.unicode((SqlLiteral) rands[i],]]></replacevalue>
    </change-template>

    <change-template why="Unicode escapes have four or six digits, and surrogates come in pairs.">
      <replacetoken><![CDATA[SqlParserUtil.parseCString(getToken(0).image)]]></replacetoken>
      <replacevalue><![CDATA[EscapedLiterals.backslashes(getToken(0).image, getPos())]]></replacevalue>
    </change-template>

    <change-template why="name := value is the older spelling of a named argument.">
      <replacetoken><![CDATA[< NAMED_ARGUMENT_ASSIGNMENT: "=>" >]]></replacetoken>
      <replacevalue><![CDATA[< NAMED_ARGUMENT_ASSIGNMENT: "=>" >
|   < COLON_EQUALS: ":=" >]]></replacevalue>
    </change-template>

    <change-template why="name := value is the older spelling of a named argument.">
      <replacetoken><![CDATA[name = SimpleIdentifier() <NAMED_ARGUMENT_ASSIGNMENT>]]></replacetoken>
      <replacevalue><![CDATA[name = SimpleIdentifier() ( <NAMED_ARGUMENT_ASSIGNMENT> | <COLON_EQUALS> )]]></replacevalue>
    </change-template>

    <change-template why="SUBSTRING(text SIMILAR pattern ESCAPE character).">
      <replacetoken><![CDATA[        <SUBSTRING> { s = span(); }
        <LPAREN>
        AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
]]></replacetoken>
      <replacevalue><![CDATA[        <SUBSTRING> { s = span(); }
        <LPAREN>
        AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
        [
            <SIMILAR> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
            <ESCAPE> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
            <RPAREN> { return FunctionOperator.call("substring_similar", s.end(this), args); }
        ]
]]></replacevalue>
    </change-template>

    <change-template why="IS [NOT] [NFC] NORMALIZED.">
      <replacetoken><![CDATA[SqlPostfixOperator PostfixRowOperator() :
{}
{
    <IS>
    (]]></replacetoken>
      <replacevalue><![CDATA[SqlPostfixOperator PostfixRowOperator() :
{
    SqlPostfixOperator test;
}
{
    <IS>
    (
        LOOKAHEAD({ normalizedAhead() })
        test = NormalForm() { return test; }
    |]]></replacevalue>
    </change-template>

    <change-template why="SEARCH and CYCLE behind a recursive query.">
      <replacetoken><![CDATA[    final SqlNodeList columnList;
    final SqlNode definition;
}
{
    id = SimpleIdentifier()
    ( columnList = ParenthesizedSimpleIdentifierList() | { columnList = null; } )
    <AS>]]></replacetoken>
      <replacevalue><![CDATA[    SqlNodeList columnList;
    final SqlNode definition;
    final RecursionTrace trace = new RecursionTrace();
}
{
    id = SimpleIdentifier()
    ( columnList = ParenthesizedSimpleIdentifierList() | { columnList = null; } )
    <AS>]]></replacevalue>
    </change-template>

    <change-template why="SEARCH and CYCLE behind a recursive query.">
      <replacetoken><![CDATA[    { list.add(new SqlWithItem(id.getParserPosition(), id, columnList, definition, recursive)); }]]></replacetoken>
      <replacevalue><![CDATA[    [ LOOKAHEAD({ getToken(1).kind == SEARCH }) SearchClause(trace) ]
    [ LOOKAHEAD({ getToken(1).kind == CYCLE }) CycleClause(trace) ]
    {
        columnList = trace.apply(id, columnList, definition);
        list.add(materialized
            ? new io.phenixdb.parser.query.MaterializedWithItem(id.getParserPosition(), id, columnList, definition, recursive)
            : new SqlWithItem(id.getParserPosition(), id, columnList, definition, recursive));
    }]]></replacevalue>
    </change-template>

    <change-template why="VALUES (ROW(1, 2)) has one column, as in PostgreSQL.">
      <replacetoken><![CDATA[        LOOKAHEAD(3)
        <LPAREN> { s = span(); }
        <ROW>
        valueList = ParenthesizedQueryOrCommaListWithDefault(ExprContext.ACCEPT_NONCURSOR)
        <RPAREN> { s.add(this); }
    |
]]></replacetoken>
      <replacevalue><![CDATA[]]></replacevalue>
    </change-template>

    <change-template why="A star before a comparison compares the binary forms of rows.">
      <replacetoken><![CDATA[<STAR> { return SqlStdOperatorTable.MULTIPLY; }]]></replacetoken>
      <replacevalue><![CDATA[<STAR>
    [ LOOKAHEAD(1) ( <EQ> | <NE> | <LT> | <LE> | <GT> | <GE> ) { return FunctionOperator.ofType("*" + token.image); } ]
    { return SqlStdOperatorTable.MULTIPLY; }]]></replacevalue>
    </change-template>

    <change-template why="The select list may be empty, as in EXISTS (SELECT FROM t).">
      <replacetoken><![CDATA[    AddSelectItem(selectList)
    ( <COMMA> AddSelectItem(selectList) )*
<#if]]></replacetoken>
      <replacevalue><![CDATA[    (
        LOOKAHEAD({ keywords.isEmpty() && distinctOn == null && emptySelectListAhead() }) E()
    |
        AddSelectItem(selectList)
        ( <COMMA> AddSelectItem(selectList) )*
    )
<#if]]></replacevalue>
    </change-template>

    <change-template why="The select list may be empty, as in EXISTS (SELECT FROM t).">
      <replacetoken><![CDATA[new SqlNodeList(selectList, Span.of(selectList).pos()),
            fromClause]]></replacetoken>
      <replacevalue><![CDATA[new SqlNodeList(selectList, selectList.isEmpty() ? s.pos() : Span.of(selectList).pos()),
            fromClause]]></replacevalue>
    </change-template>

    <change-template why="OFFSET takes an expression.">
      <replacetoken><![CDATA[offsetFetch[0] = UnsignedNumericLiteralOrParam()
    [ <ROW> | <ROWS> ]]]></replacetoken>
      <replacevalue><![CDATA[offsetFetch[0] = RowCount()
    [ <ROW> | <ROWS> ]]]></replacevalue>
    </change-template>

    <change-template why="OFFSET may follow FETCH.">
      <replacetoken><![CDATA[    |
        FetchClause(offsetFetch)
    ]
    {
        if (orderBy]]></replacetoken>
      <replacevalue><![CDATA[    |
        FetchClause(offsetFetch)
        [ OffsetClause(s, offsetFetch) ]
    ]
    {
        if (orderBy]]></replacevalue>
    </change-template>

    <change-template why="A row may have no fields.">
      <replacetoken><![CDATA[    LOOKAHEAD(3)
    <ROW> {]]></replacetoken>
      <replacevalue><![CDATA[    LOOKAHEAD(3)
    <ROW> { s = span(); } <LPAREN> <RPAREN> { return SqlStdOperatorTable.ROW.createCall(s.end(this)); }
|
    LOOKAHEAD(3)
    <ROW> {]]></replacevalue>
    </change-template>

    <change-template why="VARIADIC before an argument.">
      <replacetoken><![CDATA[    (
        e = Default()
    |
]]></replacetoken>
      <replacevalue><![CDATA[    (
        LOOKAHEAD({ variadicAhead() })
        e = VariadicArgument()
    |
        e = Default()
    |
]]></replacevalue>
    </change-template>

    <change-template why="Whole numbers may have underscores, or be hexadecimal, octal or binary.">
      <replacetoken><![CDATA[< UNSIGNED_INTEGER_LITERAL: (["0"-"9"])+ >]]></replacetoken>
      <replacevalue><![CDATA[< UNSIGNED_INTEGER_LITERAL: (["0"-"9"])+ >
|
    < SPELLED_INTEGER_LITERAL: (["0"-"9"])+ ("_" (["0"-"9"])+)+
        | "0x" (("_")? <HEXDIGIT>)+ | "0o" (("_")? ["0"-"7"])+ | "0b" (("_")? ["0"-"1"])+ >
    {
        matchedToken.kind = UNSIGNED_INTEGER_LITERAL;
        matchedToken.image = IntegerSpellings.decimal(matchedToken.image);
    }]]></replacevalue>
    </change-template>

    <change-template why="SUBSTRING(text FOR length [FROM start]).">
      <replacetoken><![CDATA[        ( <FROM> | <COMMA>)
        AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
        [
            (<FOR> | <COMMA>)]]></replacetoken>
      <replacevalue><![CDATA[        [
            <FOR> AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
            ( <FROM> e = Expression(ExprContext.ACCEPT_SUB_QUERY) | { e = SqlLiteral.createExactNumeric("1", getPos()); } )
            <RPAREN> { args.add(1, e); return SqlStdOperatorTable.SUBSTRING.createCall(s.end(this), args); }
        ]
        ( <FROM> | <COMMA>)
        AddExpression(args, ExprContext.ACCEPT_SUB_QUERY)
        [
            (<FOR> | <COMMA>)]]></replacevalue>
    </change-template>

    <change-template why="TRIM(FROM text) and TRIM(text, characters).">
      <replacetoken><![CDATA[            (
                e = Expression(ExprContext.ACCEPT_SUB_QUERY)
                [
                    <FROM> { trimChars = e; fromPos = getPos(); }
                    e = Expression(ExprContext.ACCEPT_SUB_QUERY)
                ]
            )
        )
]]></replacetoken>
      <replacevalue><![CDATA[            (
                [ <FROM> ] e = Expression(ExprContext.ACCEPT_SUB_QUERY)
                [
                    <FROM> { trimChars = e; fromPos = getPos(); }
                    e = Expression(ExprContext.ACCEPT_SUB_QUERY)
                ]
            )
        )
        [ LOOKAHEAD({ trimChars == null && getToken(1).kind == COMMA }) <COMMA> trimChars = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
]]></replacevalue>
    </change-template>

    <change-template why="JSON_OBJECT(array) of PostgreSQL.">
      <replacetoken><![CDATA[    e = JsonName() {
        list.add(e);
    }
    (
        <VALUE>]]></replacetoken>
      <replacevalue><![CDATA[    e = JsonName() {
        list.add(e);
        if (getToken(1).kind == RPAREN && !kvMode) return list;
    }
    (
        <VALUE>]]></replacevalue>
    </change-template>

    <change-template why="JSON_OBJECT(array) of PostgreSQL.">
      <replacetoken><![CDATA[        final List<SqlNode> args = new ArrayList();
        args.addAll(Arrays.asList(otherArgs));
        args.addAll(nvArgs);
]]></replacetoken>
      <replacevalue><![CDATA[        if (nvArgs.size() % 2 == 1) return objectOfArray(nvArgs, span.end(this));
        final List<SqlNode> args = new ArrayList();
        args.addAll(Arrays.asList(otherArgs));
        args.addAll(nvArgs);
]]></replacevalue>
    </change-template>

    <change-template why="(row).* has all fields.">
      <replacetoken><![CDATA[    final SqlLiteral quantifier;
}
{
    p = SimpleIdentifier()
    (
        LOOKAHEAD( <LPAREN> ) { s = span(); }]]></replacetoken>
      <replacevalue><![CDATA[    final SqlLiteral quantifier;
}
{
    <STAR> { return SqlIdentifier.star(getPos()); }
|
    p = SimpleIdentifier()
    (
        LOOKAHEAD( <LPAREN> ) { s = span(); }]]></replacevalue>
    </change-template>
    <change-template why="After a dot every word is a name, as in PostgreSQL.">
      <replacetoken><![CDATA[    UNICODE_INPUT = true;]]></replacetoken>
      <replacevalue><![CDATA[    UNICODE_INPUT = true;
    COMMON_TOKEN_ACTION = true;]]></replacevalue>
    </change-template>
    <change-template why="After a dot every word is a name, as in PostgreSQL.">
      <replacetoken><![CDATA[TOKEN_MGR_DECLS : {]]></replacetoken>
      <replacevalue><![CDATA[TOKEN_MGR_DECLS : {
    private boolean afterDot;

    void CommonTokenAction(Token next) {
      if (afterDot && next.kind != IDENTIFIER
          && Identifiers.RESERVED_WORDS.contains(next.image.toUpperCase(Locale.ROOT))) {
        next.kind = IDENTIFIER;
      }
      afterDot = next.kind == DOT;
    }
]]></replacevalue>
    </change-template>
    <change-template why="The first argument of POSITION may have operators.">
      <replacetoken><![CDATA[e = AtomicRowExpression() { args.add(e); }
        <IN>]]></replacetoken>
      <replacevalue><![CDATA[e = ExpressionBeforeIn() { args.add(e); }
        <IN>]]></replacevalue>
    </change-template>
    <change-template why="A number that ends with a point is no integer. An exponent says so in the text of a tree too.">
      <replacetoken><![CDATA[    <DECIMAL_NUMERIC_LITERAL> {
        return SqlLiteral.createExactNumeric(token.image, getPos());]]></replacetoken>
      <replacevalue><![CDATA[    <DECIMAL_NUMERIC_LITERAL> {
        return token.image.endsWith(".")
            ? SqlLiteral.createApproxNumeric(token.image + "E0", getPos())
            : SqlLiteral.createExactNumeric(token.image, getPos());]]></replacevalue>
    </change-template>
    <change-template why="Decimal numbers may have underscores between their digits.">
      <replacetoken><![CDATA[    | "."(["0"-"9"])+
    >]]></replacetoken>
      <replacevalue><![CDATA[    | "."(["0"-"9"])+
    >
|
    < #GROUPED_DIGITS: (["0"-"9"])+ ("_" (["0"-"9"])+)* >
|
    < GROUPED_DECIMAL_LITERAL: <GROUPED_DIGITS> "." (<GROUPED_DIGITS>)? | "." <GROUPED_DIGITS> > {
        matchedToken.kind = DECIMAL_NUMERIC_LITERAL;
        matchedToken.image = matchedToken.image.replace("_", "");
    }]]></replacevalue>
    </change-template>

    <change-template why="ARRAY before a parenthesis takes a query.">
      <replacetoken><![CDATA[return SqlLibraryOperators.ARRAY.createCall(s.end(this), args.getList());]]></replacetoken>
      <replacevalue><![CDATA[throw ParseError.of("42601", ParseError.Place.of(s.end(this)),
                    "ARRAY takes a query in parentheses", "write ARRAY[...] for a list of values");]]></replacevalue>
    </change-template>

    <!-- The syntax of other systems. -->
    <remove-from-template why="No PIVOT or UNPIVOT."
        pattern="\[\s+LOOKAHEAD\(2\)\s+tableRef = (?:Pivot|Unpivot)\(tableRef\)\s+\]"/>
    <remove-from-template why="No REPLACE after a star."
        pattern="replaceList = StarReplaceList\(\) \{.*?replaceList\);\s+\}\s+\|"/>
    <remove-from-template why="No RLIKE."
        pattern="\|\s+&lt;RLIKE&gt; \{ op = [\w.]+; \}"/>
    <remove-from-template why="No WITHIN DISTINCT."
        pattern="\[\s+LOOKAHEAD\(2\)[^\n]*\s+call = withinDistinct\(call\)\s+\]"/>
    <remove-from-template why="No multisets."
        pattern="\|\s+e = MultisetConstructor\(\)"/>
    <remove-from-template why="No predicates of multisets, and no UNIQUE before a query."
        pattern="\|[^|\n]*\{ return SqlStdOperatorTable\.(?:MEMBER_OF|(?:NOT_)?SUBMULTISET_OF|IS_(?:NOT_)?EMPTY|IS_NOT_A_SET|UNIQUE); \}"/>
    <remove-from-template why="No IS A SET."
        pattern="&lt;A&gt; &lt;SET&gt; \{ return SqlStdOperatorTable\.IS_A_SET; \}\s+\|"/>
    <remove-from-template why="No types ROW(...) and MAP."
        pattern="\|\s+(?:typeNameSpec = RowTypeName|LOOKAHEAD\(2\)\s+typeNameSpec = MapTypeName)\(\)"/>
    <remove-from-template why="No MAP(...). MAP[...] is the value of an option of a file."
        pattern="\(\s+// empty map function call.*?\}\s+\}\s+\|"/>
    <remove-from-template why="Functions of BigQuery are names."
        pattern="node = (?:ContainsSubstr|DatetimeTrunc|TimestampTrunc|TimeTrunc)FunctionCall\(\) \{ return node; \}\s+\|"/>
    <remove-from-template why="Functions of BigQuery are names, in JDBC escapes too."
        pattern="LOOKAHEAD\(1\)\s+call = (?:ContainsSubstr|TimestampTrunc|TimeTrunc)FunctionCall\(\) \{[^}]*\}\s+\|"/>
    <remove-from-template why="TUMBLE, HOP and SESSION stand in FROM, not in GROUP BY."
        pattern="\|\s+node = GroupByWindowingCall\(\) \{ return node; \}"/>
  </target>

  <target name="keep">
    <copy todir="${grammar.directory}">
      <fileset dir="${new.directory}">
        <different targetdir="${grammar.directory}" ignoreFileTimes="true"/>
      </fileset>
    </copy>
  </target>

  <!-- On a second run over a text with an error the parser notes each token that it tried in vain (GrammarSupport). -->
  <target name="record-needed">
    <condition property="recorded">
      <resourcecontains resource="${parser.file}" substring="missed("/>
    </condition>
  </target>

  <target name="record" depends="record-needed" unless="recorded">
    <replace file="${parser.file}" encoding="UTF-8" failOnNoReplacements="true">
      <replacetoken><![CDATA[    if (jj_scanpos.kind != kind) return true;]]></replacetoken>
      <replacevalue><![CDATA[    if (jj_scanpos.kind != kind) { missed(jj_scanpos, kind); return true; }]]></replacevalue>
    </replace>
    <replace file="${parser.file}" encoding="UTF-8" failOnNoReplacements="true">
      <replacetoken><![CDATA[    token = oldToken;
    jj_kind = kind;]]></replacetoken>
      <replacevalue><![CDATA[    missed(token, kind);
    token = oldToken;
    jj_kind = kind;]]></replacevalue>
    </replace>
    <!-- Each parser has an exception that ends a lookahead. It needs no stack trace. -->
    <replace file="${parser.file}" encoding="UTF-8" failOnNoReplacements="true">
      <replacetoken><![CDATA[LookaheadSuccess extends java.lang.Error { }]]></replacetoken>
      <replacevalue><![CDATA[LookaheadSuccess extends java.lang.Error { LookaheadSuccess() { super(null, null, false, false); } }]]></replacevalue>
    </replace>
    <!-- That replaces JavaCC's own record of lookaheads, which every parse would pay for. -->
    <replaceregexp file="${parser.file}" encoding="UTF-8" match="new JJCalls\[\d+\]" replace="new JJCalls[0]"/>
    <replaceregexp file="${parser.file}" encoding="UTF-8" flags="g" match="finally \{ jj_save\(\d+, xla\); \}|jj_rescan_token\(\);" replace=""/>
  </target>
</project>
