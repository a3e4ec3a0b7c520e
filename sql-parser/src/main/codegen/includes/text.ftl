<#-- Search by words: CREATE FULLTEXT INDEX, and MATCH with AGAINST. -->

/** CREATE FULLTEXT INDEX [IF NOT EXISTS] [name] ON table (column, ...) [WITH (...)] [WHERE condition]. */
Statement CreateTextIndexStatement(Span s) :
{
    final boolean ifNotExists;
    SqlIdentifier name = null;
    final SqlIdentifier table;
    final SqlNodeList columns;
    SqlNodeList options = null;
    SqlNode where = null;
}
{
    <FULLTEXT> <INDEX> ifNotExists = IfNotExists()
    [ name = SimpleIdentifier() ]
    <ON> table = CompoundIdentifier()
    columns = ParenthesizedSimpleIdentifierList()
    [ <WITH> options = OptionList() ]
    [ where = Where() ]
    { return new CreateTextIndex(s.end(this), name, table, ifNotExists, columns, options, where); }
}

/**
 * MATCH (column, ...) AGAINST (query [IN NATURAL LANGUAGE MODE | IN BOOLEAN MODE] [WITH TYPOS]
 * [WITH SYNONYMS text]).
 */
SqlNode MatchCall() :
{
    final Span s;
    final List<SqlNode> operands = new ArrayList<SqlNode>();
    SqlIdentifier column;
    final SqlNode query;
    MatchFunction function = MatchFunction.NATURAL;
    boolean typos = false;
    SqlNode synonyms = null;
}
{
    <MATCH> { s = span(); }
    <LPAREN> column = CompoundIdentifier() { operands.add(column); }
    ( <COMMA> column = CompoundIdentifier() { operands.add(column); } )*
    <RPAREN>
    { requireWord("AGAINST"); } SimpleIdentifier()
    <LPAREN> query = MatchQuery()
    [
        <IN>
        (
            <BOOLEAN> { function = MatchFunction.BOOLEAN; }
        |
            <NATURAL> <LANGUAGE>
        )
        { requireWord("MODE"); } SimpleIdentifier()
    ]
    (
        <WITH> { requireMatchOption(typos, synonyms != null); }
        (
            LOOKAHEAD({ wordAhead("TYPOS") }) SimpleIdentifier() { typos = true; }
        |
            SimpleIdentifier() synonyms = MatchQuery()
        )
    )*
    <RPAREN>
    {
        operands.add(0, query);
        operands.add(1, SqlLiteral.createBoolean(typos, s.pos()));
        operands.add(2, synonyms == null ? SqlLiteral.createCharString("", s.pos()) : synonyms);
        return function.createCall(s.end(this), operands);
    }
}

JAVACODE void requireMatchOption(boolean hasTypos, boolean hasSynonyms) {
    if (wordAhead("QUERY")) {
        throw ParseError.unsupported(getPos(), "WITH QUERY EXPANSION is not supported",
            "add words of the best rows to the query");
    }
    if (!(wordAhead("TYPOS") && !hasTypos) && !(wordAhead("SYNONYMS") && !hasSynonyms)) {
        throw ParseError.syntax(getPos(), "TYPOS or SYNONYMS must follow, each once",
            "write AGAINST (query WITH TYPOS WITH SYNONYMS 'car, automobile; nyc, new york')");
    }
}

/** An expression before IN: texts may be put together, any other operator needs parentheses. */
SqlNode MatchQuery() :
{
    final List<Object> parts = new ArrayList<Object>();
}
{
    AddExpression2b(parts, ExprContext.ACCEPT_SUB_QUERY)
    (
        <CONCAT> { parts.add(new SqlParserUtil.ToTreeListItem(FunctionOperator.JOINED, getPos())); }
        AddExpression2b(parts, ExprContext.ACCEPT_SUB_QUERY)
    )*
    { return SqlParserUtil.toTree(parts); }
}

JAVACODE void requireWord(String word) {
    if (!wordAhead(word)) {
        throw ParseError.syntax(getPos(), word + " is missing", "write MATCH (column) AGAINST (query IN BOOLEAN MODE)");
    }
}
