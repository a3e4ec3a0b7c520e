<#-- Files as tables, and queries that begin with FROM. -->

/** 'file.csv' where a table may stand. */
SqlNode FileName() :
{
    final SqlNode file;
}
{
    file = StringLiteral() { return FileCall.of(file); }
}

/**
 * An argument of a function in FROM that is no expression: ['a', 'b'], or types = {'a': 'INT'}.
 * An option such as delimiter = ';' is parsed as a comparison.
 */
void AddOptionArgument(List<SqlNode> arguments) :
{
    final SqlIdentifier name;
    final SqlNode value;
}
{
    LOOKAHEAD({ optionListAhead(1) })
    value = FileOptionValue() { arguments.add(value); }
|
    name = OptionName() ( <EQ> | <NAMED_ARGUMENT_ASSIGNMENT> ) value = FileOptionValue()
    {
        arguments.add(SqlStdOperatorTable.ARGUMENT_ASSIGNMENT.createCall(
            Span.of(name).end(this), value, name));
    }
}

/** A literal, ['a', 'b'], or {'a': 'b'}, which is MAP['a', 'b']. */
SqlNode FileOptionValue() :
{
    final SqlNode value;
    final List<SqlNode> list = new ArrayList<SqlNode>();
    final Span s;
}
{
    (
        [ <ARRAY> ] <LBRACKET> { s = span(); }
        [ AddListValue(list) ( <COMMA> AddListValue(list) )* ]
        <RBRACKET>
    |
        <LBRACE> { s = span(); }
        AddOptionValue(list) <COLON> AddOptionValue(list)
        ( <COMMA> AddOptionValue(list) <COLON> AddOptionValue(list) )*
        <RBRACE>
        { return SqlStdOperatorTable.MAP_VALUE_CONSTRUCTOR.createCall(s.end(this), list); }
    |
        value = DynamicParam() { return value; }
    |
        value = OptionValue() { return value; }
    )
    { return SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(s.end(this), list); }
}

void AddListValue(List<SqlNode> list) :
{
    final SqlNode value;
}
{
    value = OptionValue() { list.add(value); }
}

/** FROM t [SELECT ...] [WHERE ...] [GROUP BY ...] [HAVING ...]; without SELECT all columns. */
SqlNode FromFirst() :
{
    final Span s;
    final List<SqlLiteral> keywords = new ArrayList<SqlLiteral>();
    SqlLiteral keyword;
    final List<SqlNode> items = new ArrayList<SqlNode>();
    final SqlNode from;
    SqlNode where = null;
    SqlNodeList groupBy = null;
    SqlNode having = null;
}
{
    <FROM> { s = span(); } from = FromClause()
    [
        <SELECT> [ keyword = AllOrDistinct() { keywords.add(keyword); } ]
        AddSelectItem(items) ( <COMMA> AddSelectItem(items) )*
    ]
    [ where = Where() ]
    [ groupBy = GroupBy() ]
    [ having = Having() ]
    { return selectFrom(s.end(this), keywords, items, from, where, groupBy, having); }
}
