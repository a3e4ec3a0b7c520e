<#-- COPY. -->

Statement CopyTableStatement() :
{
    final Span s;
    final SqlNode source;
    SqlNodeList columns = null;
    boolean from;
    final SqlNode file;
    final SqlNodeList options;
    SqlNode condition = null;
}
{
    <COPY> { s = span(); }
    (
        <LPAREN>
        ( LOOKAHEAD({ modificationAhead(1) }) source = ModificationStatement() | source = QueryOnly() )
        <RPAREN>
        <TO> { from = false; }
    |
        source = CompoundIdentifier()
        [ columns = ParenthesizedSimpleIdentifierList() ]
        ( <FROM> { from = true; } | <TO> { from = false; } )
    )
    file = CopiedFile(from)
    options = CopyOptions()
    [ <WHERE> condition = Expression(ExprContext.ACCEPT_NON_QUERY) ]
    { return new CopyStatement(s.end(this), source, columns, from, file, options).withCondition(condition); }
}

/** Null for STDIN, whose rows follow the statement. */
SqlNode CopiedFile(boolean from) :
{
    final SqlNode file;
}
{
    file = StringLiteral() { return file; }
|
    file = DynamicParam() { return file; }
|
    LOOKAHEAD({ wordAhead("STDIN") || wordAhead("STDOUT") })
    SimpleIdentifier() { return null; }
|
    LOOKAHEAD({ wordAhead("PROGRAM") })
    SimpleIdentifier()
    { throw ParseError.unsupported(getPos(), "COPY runs no programs",
        from ? "let the program write a file, or use FROM STDIN" : "write a file and give that to the program"); }
}

/** [WITH] (option, ...), or the options of older dumps: [WITH] CSV HEADER DELIMITER AS ';'. */
SqlNodeList CopyOptions() :
{
    final List<SqlNode> list = new ArrayList<SqlNode>();
}
{
    [ <WITH> ]
    [
        <LPAREN>
        AddCopyOption(list) ( <COMMA> AddCopyOption(list) )*
        <RPAREN>
    |
        (
            LOOKAHEAD({ getToken(1).kind == NULL || getToken(1).kind != SEMICOLON && getToken(1).kind != EOF
                && getToken(1).kind != WHERE })
            AddCopyWord(list)
        )+
    ]
    { return list.isEmpty() ? SqlNodeList.EMPTY : new SqlNodeList(list, SqlParserPos.sum(list)); }
}

/** name | name [=] value; a value may be a list: (a, b). */
void AddCopyOption(List<SqlNode> list) :
{
    final SqlIdentifier name;
    SqlNode value = null;
}
{
    name = OptionName()
    [
        [ <EQ> ]
        (
            <STAR> { value = SqlIdentifier.star(getPos()); }
        |
            <BINARY> { value = new SqlIdentifier("binary", getPos()); }
        |
            value = ColumnNames()
        |
            value = FileOptionValue()
        )
    ]
    { list.add(new OptionEntry(Span.of(name).end(this), name, value)); }
}

SqlNode ColumnNames() :
{
    final SqlNodeList names;
}
{
    names = ParenthesizedSimpleIdentifierList()
    { return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(names); }
}

/** An option of older dumps: CSV, HEADER, DELIMITER [AS] ';', FORCE {QUOTE | [NOT] NULL} a, b. */
void AddCopyWord(List<SqlNode> list) :
{
    final SqlIdentifier name;
    SqlNode value = null;
    String forced;
    final List<SqlNode> columns = new ArrayList<SqlNode>();
    final Span s;
}
{
    LOOKAHEAD({ wordAhead("FORCE") })
    SimpleIdentifier() { s = span(); }
    (
        <NOT> <NULL> { forced = "force_not_null"; }
    |
        <NULL> { forced = "force_null"; }
    |
        SimpleIdentifier() { forced = "force_quote"; }
    )
    (
        <STAR> { value = SqlIdentifier.star(getPos()); }
    |
        name = SimpleIdentifier() { columns.add(name); }
        ( <COMMA> value = SimpleIdentifier() { columns.add(value); } )*
        { value = SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(s.end(this), columns); }
    )
    { list.add(new OptionEntry(s.end(this), new SqlIdentifier(forced, s.pos()), value)); }
|
    ( name = OptionName() | <BINARY> { name = new SqlIdentifier("binary", getPos()); } )
    [ [ <AS> ] value = StringLiteral() ]
    {
        final SqlParserPos place = name.getParserPosition();
        final String word = name.getSimple().toLowerCase(Locale.ROOT);
        list.add(value == null && (word.equals("csv") || word.equals("text") || word.equals("binary"))
            ? new OptionEntry(place, new SqlIdentifier("format", place), name)
            : new OptionEntry(Span.of(name).end(this), name, value));
    }
}
